// Gives the page of a scenario or a lesson the playground's own address, before any other script reads the address. So
// a run that is changed later is never shared under this page's title.

{
  const query = new URLSearchParams(document.currentScript?.dataset.query);
  for (const [name, value] of new URLSearchParams(location.search)) query.set(name, value);
  const address = new URL(`?${String(query).replaceAll("%2F", "/")}${location.hash}`, document.baseURI);
  try {
    history.replaceState(null, "", address);
    document.querySelector("base")?.remove();
  } catch {
    // A sandboxed page may not rewrite its address, so it navigates instead.
    location.replace(address);
  }
}
