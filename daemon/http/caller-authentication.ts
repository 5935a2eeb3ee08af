// Identifies the API's callers: the owner of the Unix socket, the holder of the box's token or an API key, a
// signed-in user, a kiosk, or an anonymous client.

import { createHash, timingSafeEqual } from "node:crypto";
import { chmod, mkdir, open, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Core } from "#core.ts";
import { actorOfKey, actorOfUser } from "#domain/access/actor.ts";
import { type ApiKey, isKeyExpired, keyPrefix } from "#domain/access/api-key.ts";
import { hasPermission, type Permission, scopesGrantPermission } from "#domain/access/role-permissions.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import { type Lock, lockedUntil, type TryLimit, withFailedAttempt } from "#domain/access/sign-in-lockout.ts";
import type { TerminalName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isAdministrator, type User } from "#domain/people/user.ts";
import { hourMs } from "#domain/time-units.ts";
import { addressGroupOf } from "#runtime/network/address-group.ts";
import type { Random } from "#runtime/random.ts";
import type { RouteAudience } from "./route.ts";

export type Principal =
  | { readonly kind: "owner" }
  | { readonly kind: "operator" }
  /** A program that presents an API key. `reads` is true if this request is read-only. */
  | { readonly kind: "key"; readonly key: ApiKey; readonly token: string; readonly reads: boolean }
  | { readonly kind: "person"; readonly user: User; readonly session: BrowserSession }
  | { readonly kind: "kiosk"; readonly terminal: TerminalName }
  | { readonly kind: "anonymous" };

const actorNames = { owner: "cli", operator: "api", kiosk: "kiosk", anonymous: "anonymous" } as const;

/**
 * Returns the actor to record for a request. A signed-in person is recorded as a `user` on self-service
 * routes, and as an `operator` on all other routes.
 */
export function actorOf(principal: Principal, audience: RouteAudience): Actor {
  if (principal.kind === "person")
    return actorOfUser(audience === "person" ? "user" : "operator", principal.user);
  if (principal.kind === "key") return { kind: "operator", name: actorOfKey(principal.key.name) };
  return { kind: "operator", name: actorNames[principal.kind] };
}

/**
 * Checks whether a caller may use a route. A caller on the Unix socket cannot use the routes meant for users
 * or kiosks. `permission` is what a signed-in operator needs. If `permission` is omitted, the operator must
 * be an administrator.
 */
export function mayUseRoute(principal: Principal, audience: RouteAudience, permission?: Permission): boolean {
  switch (audience) {
    case "anyone":
      return true;
    case "person":
    case "kiosk":
      return principal.kind === audience;
    case "operator":
      if (principal.kind === "person")
        return permission === undefined
          ? isAdministrator(principal.user)
          : hasPermission(principal.user, permission);
      if (principal.kind === "key") {
        const { key, reads } = principal;
        return permission === undefined
          ? key.scopes.includes("administrator")
          : scopesGrantPermission(key.scopes, permission, reads);
      }
      return principal.kind === "owner" || principal.kind === "operator";
    case "owner":
      return principal.kind === "owner";
  }
}

/**
 * A 256-bit token cannot be guessed. The limit on failed attempts only stops a broken script from flooding the
 * box and its log.
 */
const tokenBytes = 32;

export const wrongTokenLimit: TryLimit = { most: 20, withinMs: 15 * 60_000 };

/**
 * The most client addresses for which wrong tokens are counted. Beyond this limit, the address with the
 * oldest wrong attempt is forgotten.
 */
const maxTrackedAddresses = 1000;

/** Reads the box's API token, creating it at the first start. */
export async function loadToken(data: string, random: Random): Promise<string> {
  const directory = join(data, "secrets");
  const file = join(directory, "api-token");
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const existing = await readFile(file, "utf8").then(
    (text) => text.trim(),
    () => "",
  );
  if (existing.length >= tokenBytes) {
    await chmod(file, 0o600);
    return existing;
  }
  const token = Buffer.from(random.bytes(tokenBytes)).toString("base64url");
  await using handle = await open(file, "w", 0o600);
  await handle.writeFile(`${token}\n`);
  await handle.sync();
  return token;
}

export const readBearerToken = (authorization = ""): string | undefined =>
  /^Bearer +([\x21-\x7e]{1,256})$/i.exec(authorization)?.[1];

/** Records wrong tokens, and counts them by address. */
export class WrongTokens {
  readonly #parts: Pick<Core, "clock" | "recordSecurityEvent">;
  readonly #locks = new Map<string, Lock>();

  constructor(parts: Pick<Core, "clock" | "recordSecurityEvent">) {
    this.#parts = parts;
  }

  /** Returns when the address's lock ends, if it has sent too many. */
  count(address: string, proof: "api-key" | "token"): number | undefined {
    const now = this.#parts.clock.now();
    const group = addressGroupOf(address);
    const until = lockedUntil(this.#locks.get(group), wrongTokenLimit, now);
    const kind = until === undefined ? "wrong-try" : "try-while-locked";
    this.#parts.recordSecurityEvent({ kind, way: "web", proof, address, until });
    if (until !== undefined) return until;
    const lock = withFailedAttempt(this.#locks.get(group), wrongTokenLimit, now);
    this.#locks.delete(group);
    this.#locks.set(group, lock);
    const oldest = this.#locks.keys().next().value;
    if (this.#locks.size > maxTrackedAddresses && oldest !== undefined) this.#locks.delete(oldest);
    return undefined;
  }
}

/** Compares tokens in constant time and counts wrong ones by address. */
export class TokenVerifier {
  readonly #digest: Buffer;
  readonly #wrongTokens: WrongTokens;
  readonly #findKey: (token: string) => ApiKey | undefined;

  /** `findKey` returns the valid API key that has this token, if there is one. */
  constructor(
    token: string,
    parts: Pick<Core, "clock" | "recordSecurityEvent">,
    findKey: (token: string) => ApiKey | undefined = () => undefined,
  ) {
    this.#digest = digest(token);
    this.#findKey = findKey;
    this.#wrongTokens = new WrongTokens(parts);
  }

  /**
   * Identifies the caller from the Authorization header. Returns `until` for a wrong token from an address that
   * has sent too many. A right token, or none, is never held back, since others may share that address.
   */
  authenticate(
    authorization: string | undefined,
    address: string,
    reads = true,
  ): Principal | { readonly until: number } {
    const bearerToken = readBearerToken(authorization);
    if (bearerToken === undefined) return { kind: "anonymous" };
    if (timingSafeEqual(digest(bearerToken), this.#digest)) return { kind: "operator" };
    const isKey = bearerToken.startsWith(keyPrefix);
    const key = isKey ? this.#findKey(bearerToken) : undefined;
    if (key) return { kind: "key", key, token: bearerToken, reads };
    const until = this.#wrongTokens.count(address, isKey ? "api-key" : "token");
    return until === undefined ? { kind: "anonymous" } : { until };
  }
}

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();

/**
 * Finds the unexpired API key with this token. Records its use at most once an hour, without delaying the
 * request.
 */
export function findApiKey({ accounting, secrets, clock, log }: Core, token: string): ApiKey | undefined {
  const hash = secrets.tokenHash(token);
  const key = accounting.query({ name: "api-keys" }).find((each) => each.hash === hash);
  if (!key || isKeyExpired(key, clock.now())) return undefined;
  if (clock.now() - (key.seenAt ?? 0) >= hourMs)
    accounting
      .execute({ name: "see-api-key", by: { kind: "box", name: "api" }, key: key.name })
      .catch((error) => log.debug("the use of an API key was not recorded", { error }));
  return key;
}
