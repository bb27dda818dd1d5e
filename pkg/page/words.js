import{a}from"./shared-why-words.js";import"./shared-course-editor-explore-narrator-why-words.js";import"./main.js";import"./shared.js";export{a as say};
