// Pairs this screen with its terminal: once with the token in the URL, and afterwards with an HttpOnly
// cookie.
import { queryOptions } from "@tanstack/react-query";
import { callApi, Problem, setCsrfToken } from "#shared/api.ts";
import { derivedKey } from "#shared/queries.ts";
import type { KioskView } from "../screens.ts";

/** Remove the token from the address bar before rendering, so that nobody can read it off the screen. */
let token = location.hash.slice(1);
if (token !== "") history.replaceState(null, "", location.pathname);
// Any CSRF token works here, because a page from another origin cannot send the CSRF header at all.
setCsrfToken("kiosk");

/** Polling interval for the terminal's settings. Printer states arrive on the live stream instead. */
const refreshMs = 5_000;
/** Keep polling slowly when unpaired, because the screen may be paired again. */
const unboundPollMs = 10_000;

/** HTTP statuses that mean unpaired: an unknown token, no cookie, or a deleted terminal. */
const unboundStatuses: ReadonlySet<number> = new Set([401, 403, 404]);
/** Says whether an error means that this screen is not paired with a terminal. */
export const isUnbound = (error: unknown): boolean =>
  error instanceof Problem && unboundStatuses.has(error.status);

/** The code of a short address, with its hyphen. */
const shortCodeLength = 9;

/** Polls this screen's terminal. The first request redeems the token from the URL, if there is one. */
export const bindingQuery = queryOptions({
  queryKey: derivedKey("GET /api/v1/kiosk"),
  queryFn: async (): Promise<KioskView> => {
    if (token === "") return callApi("GET /api/v1/kiosk");
    const view = await callApi("POST /api/v1/kiosk", { body: { token } }).catch((error: unknown) => {
      // A refused code never becomes right, and each try counts. This screen may be the one that used it.
      if (!isUnbound(error) || token.length > shortCodeLength) throw error;
      return undefined;
    });
    token = "";
    return view ?? callApi("GET /api/v1/kiosk");
  },
  refetchInterval: ({ state }) => (isUnbound(state.error) ? unboundPollMs : refreshMs),
  refetchIntervalInBackground: true,
  // Ignore the browser's offline state: a screen attached to the box needs no network.
  networkMode: "always",
});
