// Messages for when nothing can be fetched any more, in English.

export default {
  "page.lost": "no connection",
  "error.lost": "No connection",
  "error.lostWhat":
    "The playground could not fetch what it needs for this: there is no network, or a new version is being put up. Nothing is lost.",
  "error.again": "Try again",
};
