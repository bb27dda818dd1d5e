// Messages for when nothing can be fetched any more, in English.

export default {
  "page.lost": "a download failed",
  "page.updated": "there is a new version, so reload the page",
  "page.loading": "Loading…",
  "error.lost": "A download failed",
  "error.lostWhat":
    "The playground could not fetch what it needs for this: the network or the server is down, or a new version is being put up. Nothing is lost.",
  "error.updated": "There is a new version",
  "error.updatedWhat": "The playground has been updated. Reload the page to go on.",
  "error.reload": "Reload the page",
  "error.again": "Try again",
};
