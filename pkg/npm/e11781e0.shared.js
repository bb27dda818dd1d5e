var r=n=>typeof n=="string"?n:n.english;function t(n,s){let e=n.answerInPhrases(!0);try{return s()}finally{n.answerInPhrases(e)}}export{r as a,t as b};
