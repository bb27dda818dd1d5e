var i=t=>Object.entries(t).flatMap(([e,a])=>[a].flat().map(f=>`${e}=${f}`)).join("\0");export{i as a};
