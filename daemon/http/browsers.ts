// Browsers: the cookies they show, the sessions and screens these belong to, and the proof that a page of this box sent the request.
import { timingSafeEqual } from "node:crypto";
import type { FastifyReply, FastifyRequest } from "fastify";
import { signInMs } from "../domain/identity-provider.ts";
import { type BrowserSession, isOfNow, isOver, isPresent, seenEveryMs, type User } from "../domain/user.ts";
import { shownWith } from "../accounting.ts";
import type { RouteAudience } from "./route.ts";
import type { Principal } from "./principal.ts";
import type { UserId } from "../domain/ids.ts";
import type { Core } from "../core.ts";

/** `sign-in`: kept while its owner signs in at a service outside the box. */
type Cookie = "session" | "kiosk" | "sign-in";

/** Browser of a request, and the cookies it is to keep. */
export interface Browser {
  readonly address: string;
  /** Origin of the page, as the browser writes it; undefined: over the box's own socket. */
  readonly origin: string | undefined;
  /** User-Agent. */
  readonly agent: string;
  /** Shows this token with every request from now on; no script of a page can read it. */
  remember(what: Cookie, token: string): void;
  /** Token that the browser showed with this request. */
  shown(what: Cookie): string | undefined;
  forget(what: Cookie): void;
}

/** Part of a request that identifies a browser, also as it opens a socket. */
export type BrowserRequest = Pick<FastifyRequest, "headers" | "protocol" | "ip">;

/** The parts of the sign-in feature by which the server judges a session. */
export interface SessionChecks {
  readonly secondFactors: { isOn(user: UserId): boolean };
  /** True if the settings require a second factor of people with a role. */
  readonly asksSecondFactor: boolean;
  /** Records that a session was used from a network address. */
  readonly present: { seen(address: string, session: BrowserSession): void };
  /** Tells whether the user of a session typed their password in the last minutes. */
  readonly proofs: { isRecent(session: BrowserSession): boolean };
}

/** Header by which a page of the box shows that it is one. */
export const pageHeader = "quoin-csrf";
/** Longer than a token, shorter than what makes hashing it an attack. */
const longestToken = 128;
/** A screen stays bound until it is unbound; browsers keep no cookie longer than some 400 days. */
const kioskDays = 400;

/** Principal of these cookies, for a route of this kind: one browser may be a screen and a signed-in user at once. */
export function whoShows(deps: Core & SessionChecks, request: BrowserRequest, who: RouteAudience): Principal {
  if (who === "kiosk") {
    const screen = shown(deps, request, "kiosk", (id) => deps.accounting.query({ name: "screen", id }));
    return screen ? { kind: "kiosk", terminal: screen.terminal } : { kind: "anonymous" };
  }
  const session = shown(deps, request, "session", (id) => deps.accounting.query({ name: "session", id }));
  if (!session || isOver(session, deps.clock.now()) || (session.onlyAt ?? deps.box) !== deps.box)
    return { kind: "anonymous" };
  const found = deps.accounting.query({ name: "user", id: session.user });
  if (!found || !isPresent(found, deps.clock.now()) || !isOfNow(session, found)) return { kind: "anonymous" };
  // Without the second factor that the settings ask for a role is worth nothing.
  const user = needsSecondFactor(deps, found) ? { ...found, roles: [] } : found;
  if (Math.abs(deps.clock.now() - session.seenAt) >= seenEveryMs) see(deps, session.id);
  deps.present.seen(addressOf(request), session);
  return { kind: "person", user, session };
}

/** Says whether a user with a role has yet to set up the second factor that the settings ask for. */
export const needsSecondFactor = (
  { secondFactors, asksSecondFactor }: Pick<SessionChecks, "secondFactors" | "asksSecondFactor">,
  { id, roles = [] }: User,
): boolean => asksSecondFactor && roles.length > 0 && !secondFactors.isOn(id);

/** Address in the form that the print listeners use, so that both mean the same device; "" over the box's own socket. */
export const addressOf = ({ ip }: { readonly ip: string | undefined }): string =>
  (ip ?? "").replace(/^::ffff:(?=\d+\.)/, "");

function shown<T>(
  deps: Core,
  request: BrowserRequest,
  cookie: Cookie,
  find: (id: string) => T | undefined,
): T | undefined {
  const token = cookieOf(request, cookie);
  return token === undefined ? undefined : find(deps.secrets.tokenHash(token));
}

/** Adds the browser's token to its requests: an observer has no other proof of the user who sends them. */
export function askingWith(deps: Core, request: BrowserRequest): Core {
  const token = cookieOf(request, "session");
  return token === undefined ? deps : { ...deps, accounting: shownWith(deps.accounting, token) };
}

/** Records the visit without delaying the request: if it fails, the next request tries again. */
function see(deps: Core, id: string): void {
  const by = { kind: "box", name: "api" } as const;
  deps.accounting
    .execute({ name: "see-session", by, hash: id })
    .catch((error) => deps.log.debug("a session was not marked as seen", { error }));
}

/**
 * Says whether a page of this box sent the request: it alone knows the session's own token (and a form of another site cannot send a header
 * at all). Reading needs none.
 */
export function isOwnPage(deps: Core, request: FastifyRequest, principal: Principal): boolean {
  if (principal.kind !== "person" && principal.kind !== "kiosk") return true;
  if (request.method === "GET") return true;
  const given = request.headers[pageHeader];
  if (typeof given !== "string") return false;
  if (principal.kind === "kiosk") return true;
  const wanted = Buffer.from(csrfOf(deps, principal.session.id));
  const got = Buffer.from(given);
  return wanted.length === got.length && timingSafeEqual(wanted, got);
}

/** Follows from the session, so that it need not be kept; says nothing of the token. */
export const csrfOf = (deps: Core, session: string): string => deps.secrets.tokenHash(`csrf ${session}`);

/** Over TLS the name itself forbids that another port or path of the host sets it. */
export const cookieName = (cookie: Cookie, overTls: boolean): string =>
  `${overTls ? "__Host-" : ""}quoin-${cookie}`;

const nameOf = (request: BrowserRequest, cookie: Cookie): string =>
  cookieName(cookie, request.protocol === "https");

function cookieOf(request: BrowserRequest, cookie: Cookie): string | undefined {
  const name = nameOf(request, cookie);
  for (const part of (request.headers.cookie ?? "").split(";")) {
    const [key, value] = part.trim().split("=", 2);
    if (key === name && value !== undefined && value !== "" && value.length <= longestToken) return value;
  }
  return undefined;
}

/** The browser behind a request: its address, origin and agent, and the means to read, set and delete its cookies. */
export function browserOf(request: FastifyRequest, reply: FastifyReply): Browser {
  const set = (cookie: Cookie, value: string, seconds: number | undefined): void => {
    const flags = ["Path=/", "HttpOnly", "SameSite=Strict"];
    if (request.protocol === "https") flags.push("Secure");
    if (seconds !== undefined) flags.push(`Max-Age=${seconds}`);
    void reply.header("set-cookie", [`${nameOf(request, cookie)}=${value}`, ...flags].join("; "));
  };
  return {
    address: addressOf(request),
    origin:
      request.socket.remoteAddress === undefined
        ? undefined
        : `${request.protocol}://${request.headers.host}`,
    agent: request.headers["user-agent"] ?? "",
    // The box ends a session itself; the cookie outlives the window, as people expect on their own phone.
    remember: (cookie, token) =>
      set(cookie, token, cookie === "sign-in" ? signInMs / 1000 : kioskDays * 24 * 60 * 60),
    shown: (cookie) => cookieOf(request, cookie),
    forget: (cookie) => set(cookie, "", 0),
  };
}
