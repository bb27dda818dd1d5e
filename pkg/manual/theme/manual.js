// mdBook turns the page on an arrow key. Inside a figure, the keys belong to the figure.
document.querySelector("main")?.addEventListener("keydown", (event) => {
  if (event.target instanceof Element && event.target.matches("consensus-playground")) event.stopPropagation();
});

document.querySelector(".right-buttons")?.append(
  Object.assign(document.createElement("a"), {
    href: document.querySelector("link[rel=home]")?.getAttribute("href"),
    textContent: "Open the playground",
  }),
);
