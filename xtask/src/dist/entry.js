// A script that third-party pages load from this fixed address. It imports the script of the site's current version.

const round = Number(new URL(import.meta.url).searchParams.get("again")) + 1;
const there = await import("../../VERSION/pkg/embed/FILE").catch(async (error) => {
  // The version is still being uploaded, or a cached copy of this script names a replaced one. So wait, and fetch this
  // script again.
  if (round > 8) throw error;
  await new Promise((resolve) => setTimeout(resolve, 250 * 2 ** round));
  return import(`./FILE?again=${round}`);
});
