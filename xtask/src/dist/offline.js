// Tells the service worker of VERSION which files this page has used, so that they are kept for offline use.

/** Waits until the first run is drawn, so that the service worker's downloads do not compete with it for bandwidth. */
async function firstRunDrawn() {
  const poster = document.getElementById("poster");
  if (!poster?.parentNode) return;
  const { parentNode } = poster;
  await new Promise((resolve) => {
    new MutationObserver(() => poster.isConnected || resolve(null)).observe(parentNode, { childList: true });
  });
}

async function report() {
  await firstRunDrawn();
  const registration = await navigator.serviceWorker.register(new URL("sw.js", import.meta.url));
  // A browser under test automation may block service workers by returning no registration.
  if (!registration) return;
  // The worker sees later requests itself, but not those made before it took over.
  // An answer loads a picture only when it comes into view, which may be after the connection is lost.
  const used = [location.href, ...[...document.images].map(({ src }) => src)];
  const tell = () => registration.active?.postMessage(used);
  new PerformanceObserver((list) => {
    used.push(...list.getEntries().map(({ name }) => name));
    tell();
  }).observe({ type: "resource", buffered: true });
  navigator.serviceWorker.addEventListener("controllerchange", tell);
}

// A frame is part of somebody else's page. Without a worker, as in a sandbox, nothing is kept.
if (parent === window) report().catch(() => {});
