// Remembers in a cookie that somebody signed out in this browser. The provider's own session may have outlived
// that, so the next sign-in at each service has to be a new authentication.
import type { Core } from "#core.ts";
import { isOwnDevice, isSessionExpired, isSessionOfCurrentStay } from "#domain/access/session-lifetime.ts";
import type { ProviderName } from "#domain/ids.ts";
import type { Browser } from "#http/cookies-and-csrf.ts";

type Parts = Pick<Core, "secrets" | "clock" | "accounting">;

/** The cookie holds the time, then a mark for each service that has authenticated somebody since. */
const markOf = ({ secrets }: Parts, service: ProviderName): string => secrets.tokenHash(service).slice(0, 8);
const maxMarks = 10;

export function rememberSignOut({ clock }: Parts, browser: Browser): void {
  browser.remember("signed-out", String(clock.now()));
}

/** Returns the time of this browser's last sign-out, unless the service has authenticated somebody since. */
export function findSignOut(parts: Parts, browser: Browser, service: ProviderName): number | undefined {
  const [time = "", ...marks] = browser.shown("signed-out")?.split(".") ?? [];
  if (!/^\d+$/.test(time) || marks.includes(markOf(parts, service))) return undefined;
  return Math.min(Number(time), parts.clock.now());
}

export function rememberAuthentication(parts: Parts, browser: Browser, service: ProviderName): void {
  if (findSignOut(parts, browser, service) === undefined) return;
  const [time, ...marks] = browser.shown("signed-out")?.split(".") ?? [];
  browser.remember("signed-out", [time, ...[...marks, markOf(parts, service)].slice(-maxMarks)].join("."));
}

/**
 * Says whether the service has to authenticate anew. A session that was ended from elsewhere, such as from its
 * owner's phone, counts as a sign-out too, and so does one that was left unused on a shared device.
 */
export function needsNewAuthentication(parts: Parts, browser: Browser, service: ProviderName): boolean {
  const { accounting, secrets, clock } = parts;
  const token = browser.shown("session");
  const session = token && accounting.query({ name: "session", id: secrets.tokenHash(token) });
  const user = session && accounting.query({ name: "user", id: session.user });
  const isAbandoned = session && !isOwnDevice(session) && isSessionExpired(session, clock.now());
  if (token === undefined || (session && user && isSessionOfCurrentStay(session, user) && !isAbandoned))
    return findSignOut(parts, browser, service) !== undefined;
  browser.forget("session");
  rememberSignOut(parts, browser);
  return true;
}
