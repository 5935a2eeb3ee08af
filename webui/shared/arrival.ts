// Return from a sign-in service: what follows the page's address, and the page that was wanted before.
import type { Key } from "../../daemon/words/index.ts";

/** Address of the page that a person wanted, while they are at the service. */
const wantedKey = "quoin-wanted-page";

/** Sentences for what a service's answer may be refused for. */
const refusals: Readonly<Record<string, Key>> = {
  "sign-in-over": "refused.sign-in-over",
  "provider-off": "refused.provider-off",
  "provider-silent": "refused.provider-silent",
  "provider-refused": "refused.provider-refused",
  "public-name-needed": "refused.public-name-needed",
};

export interface Arrival {
  /** Shows that this browser brought the service's answer. Absent: refused. */
  readonly proof?: string;
  readonly refusal?: Key;
}

/** Reads an arrival and takes it out of the address: a reload is not another one. undefined: the page was opened in another way. */
export function takeArrival(): Arrival | undefined {
  const [, outcome, proof] = /^#sign-in=([\w-]+)(?:&proof=([\w-]+))?$/.exec(location.hash) ?? [];
  if (outcome === undefined) return undefined;
  history.replaceState(null, "", location.pathname + location.search);
  return proof === undefined ? { refusal: refusals[outcome] ?? "refused.provider-refused" } : { proof };
}

/** Remembers the current page, to return to it after a sign-in service. */
export const keepWanted = (): void => sessionStorage.setItem(wantedKey, location.pathname + location.search);

/** Gives the page the address that was wanted: the service sends everybody back to the first one. */
export function restoreWanted(): void {
  const wanted = sessionStorage.getItem(wantedKey) ?? "";
  sessionStorage.removeItem(wantedKey);
  const isSameFace = wanted.startsWith("/admin") === location.pathname.startsWith("/admin");
  if (/^\/(?!\/)/.test(wanted) && isSameFace) history.replaceState(null, "", wanted);
}
