// Short links, for callers that show a link at once and cannot wait for the frozen runs that it names.

import { shortenLink } from "../../pkg/consensus_playground.js";
import { callCore, callCoreAsync } from "./engine.js";

let last = { link: "", short: "" };

/**
 * The short form of a link. Until the files for that form have arrived, the result is `link`, which opens the same run.
 * @param {string} link
 * @param {() => void} onFetched called when asking again gives the short form
 */
export function shortLink(link, onFetched) {
  if (link === "" || link === last.link) return link && last.short;
  const shorten = () => shortenLink(link);
  try {
    last = { link, short: callCore(shorten) };
    return last.short;
  } catch {
    callCoreAsync(shorten).then(
      () => onFetched(),
      () => {},
    );
    return link;
  }
}
