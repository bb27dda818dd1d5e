var e={"ending.label":"这次运行的要点","ending.shows":"这次运行展示了","ending.remedy":"解决办法：","ending.isRemedy":"这次运行展示的就是解决办法。","ending.watch":"观看解决后的运行","ending.read":"阅读完整解答"};export{e as default};
