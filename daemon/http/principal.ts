// Identifies callers: the owner of the box's own socket, the holder of the token, a browser that signed in, a bound screen, or anyone.
import { createHash, timingSafeEqual } from "node:crypto";
import { chmod, mkdir, open, readFile } from "node:fs/promises";
import { join } from "node:path";
import { actorOfKey, type ApiKey, isKeyOver, keyPrefix } from "../domain/api-key.ts";
import type { TerminalName } from "../domain/ids.ts";
import type { Actor } from "../domain/ledger.ts";
import { hasPermission, type Permission, scopesHave } from "../domain/permissions.ts";
import {
  afterWrongTry,
  type BrowserSession,
  isAdministrator,
  type Lock,
  lockedUntil,
  seenEveryMs,
  type TryLimit,
  type User,
} from "../domain/user.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Random } from "../runtime/random.ts";
import type { RouteAudience } from "./route.ts";
import type { Core } from "../core.ts";

export type Principal =
  | { readonly kind: "owner" }
  | { readonly kind: "operator" }
  /** A program with a key of its own. `reads`: this request changes nothing. */
  | { readonly kind: "key"; readonly key: ApiKey; readonly token: string; readonly reads: boolean }
  | { readonly kind: "person"; readonly user: User; readonly session: BrowserSession }
  | { readonly kind: "kiosk"; readonly terminal: TerminalName }
  | { readonly kind: "anonymous" };

const actorNames = { owner: "cli", operator: "api", kiosk: "kiosk", anonymous: "anonymous" } as const;

/** Author of an act: users act for themselves as users, and for others as operators. */
export function actorOf(principal: Principal, who: RouteAudience): Actor {
  if (principal.kind === "person")
    return { kind: who === "person" ? "user" : "operator", name: principal.user.login };
  if (principal.kind === "key") return { kind: "operator", name: actorOfKey(principal.key.name) };
  return { kind: "operator", name: actorNames[principal.kind] };
}

/**
 * Says whether a caller may use a route. The socket's owner is no particular user: acts of users and screens for themselves are not the
 * owner's to do. `permission`: that which a signed-in operator needs; absent: only administrators may.
 */
export function may(principal: Principal, who: RouteAudience, permission?: Permission): boolean {
  switch (who) {
    case "anyone":
      return true;
    case "person":
    case "kiosk":
      return principal.kind === who;
    case "operator":
      if (principal.kind === "person")
        return permission === undefined
          ? isAdministrator(principal.user)
          : hasPermission(principal.user, permission);
      if (principal.kind === "key") {
        const { key, reads } = principal;
        return permission === undefined
          ? key.scopes.includes("administrator")
          : scopesHave(key.scopes, permission, reads);
      }
      return principal.kind === "owner" || principal.kind === "operator";
    case "owner":
      return principal.kind === "owner";
  }
}

/** 256 bits cannot be guessed; the limit of tries only keeps the log readable and a broken script from hammering. */
const tokenBytes = 32;

export const wrongTokens: TryLimit = { most: 20, withinMs: 15 * 60_000 };

/** Addresses remembered at once; beyond it the longest quiet one is forgotten. */
const mostAddresses = 1000;

/** Reads the token of this box, making it at the first start. */
export async function loadToken(data: string, random: Random): Promise<string> {
  const directory = join(data, "secrets");
  const file = join(directory, "api-token");
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const found = await readFile(file, "utf8").then(
    (text) => text.trim(),
    () => "",
  );
  if (found.length >= tokenBytes) {
    await chmod(file, 0o600);
    return found;
  }
  const token = Buffer.from(random.bytes(tokenBytes)).toString("base64url");
  await using handle = await open(file, "w", 0o600);
  await handle.writeFile(`${token}\n`);
  await handle.sync();
  return token;
}

/** Compares tokens in constant time and counts wrong ones by address. */
export class TokenVerifier {
  readonly #digest: Buffer;
  readonly #clock: Clock;
  readonly #wrong = new Map<string, Lock>();
  readonly #keyOf: (token: string) => ApiKey | undefined;

  /** `keyOf`: the API key with this token, where it is in force. */
  constructor(token: string, clock: Clock, keyOf: (token: string) => ApiKey | undefined = () => undefined) {
    this.#digest = digest(token);
    this.#keyOf = keyOf;
    this.#clock = clock;
  }

  /** `until`: this address has been wrong too often and must wait. */
  authenticate(
    authorization: string | undefined,
    address: string,
    reads = true,
  ): Principal | { readonly until: number } {
    const until = lockedUntil(this.#wrong.get(address), wrongTokens, this.#clock.now());
    if (until !== undefined) return { until };
    const shown = /^Bearer +([\x21-\x7e]{1,256})$/i.exec(authorization ?? "")?.[1];
    if (shown === undefined) return { kind: "anonymous" };
    if (timingSafeEqual(digest(shown), this.#digest)) return { kind: "operator" };
    const key = shown.startsWith(keyPrefix) ? this.#keyOf(shown) : undefined;
    if (key) return { kind: "key", key, token: shown, reads };
    this.#remember(address);
    return { kind: "anonymous" };
  }

  #remember(address: string): void {
    const lock = afterWrongTry(this.#wrong.get(address), wrongTokens, this.#clock.now());
    this.#wrong.delete(address);
    this.#wrong.set(address, lock);
    const oldest = this.#wrong.keys().next().value;
    if (this.#wrong.size > mostAddresses && oldest !== undefined) this.#wrong.delete(oldest);
  }
}

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();

/** Key with this token, where it is in force. Its use is recorded once an hour, without delaying the request. */
export function keyWith({ accounting, secrets, clock, log }: Core, token: string): ApiKey | undefined {
  const hash = secrets.tokenHash(token);
  const key = accounting.query({ name: "api-keys" }).find((each) => each.hash === hash);
  if (!key || isKeyOver(key, clock.now())) return undefined;
  if (clock.now() - (key.seenAt ?? 0) >= seenEveryMs)
    accounting
      .execute({ name: "see-api-key", by: { kind: "box", name: "api" }, key: key.name })
      .catch((error) => log.debug("the use of an API key was not recorded", { error }));
  return key;
}
