export default {
  title: "Notes on consensus",
  url: "https://docs.example",
  baseUrl: "/",
  scripts: [{ src: "https://playground.example/pkg/embed/auto.js", type: "module" }],
  plugins: [["@docusaurus/plugin-content-docs", { routeBasePath: "/" }]],
  themes: ["@docusaurus/theme-classic"],
};
