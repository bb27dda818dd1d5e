// Repairs the page's own address after a chat or mail program has changed it.

import { repairedAddress } from "../../pkg/consensus_playground.js";
import { isPlainAddress, pageSettings } from "../lib/query.js";
import { callCoreAsync } from "./engine.js";

/** Replaces the address by its repaired form. The core must have started. */
export async function repairAddress() {
  if (isPlainAddress()) return;
  const [{ href, pathname }, settings] = [location, pageSettings()];
  try {
    const repaired = await callCoreAsync(() => repairedAddress(href));
    if (location.href !== href) return;
    history.replaceState(history.state, "", pathname + repaired);
    // The language and theme were applied before the core started, so a repair that changes them needs a reload.
    if (pageSettings() !== settings) location.reload();
  } catch {
    // Offline or in a sandbox the address stays unrepaired; the code that parses it reports any damage.
  }
}
