import{a}from"./shared.840ad10b.js";import"./shared.f7b17855.js";import"./main.js";export{a as SavedTimelines};
