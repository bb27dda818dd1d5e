import{a}from"./shared.96e72aa2.js";import"./shared.f8bc16af.js";import"./main.js";export{a as say};
