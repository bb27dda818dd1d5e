// Keeps VERSION of the playground for times without a network, where the browser can.

try {
  // A frame is somebody else's page, which need not hold all of the playground.
  if (parent === window) navigator.serviceWorker?.register(new URL("sw.js", import.meta.url)).catch(() => {});
} catch {
  // A page that a sandboxed frame has opened may not.
}
