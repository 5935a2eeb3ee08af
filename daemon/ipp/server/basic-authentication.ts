// Checks HTTP Basic credentials received over TLS. A password check takes a third of a second, so a
// successful one is cached per connection for a while.
import type { Socket } from "node:net";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { decodeText } from "#runtime/text.ts";
import type { PrintService } from "./print-service-interface.ts";

/**
 * How long a successful sign-in is cached. A user whose account has just been closed can therefore keep
 * printing over an open connection for at most this long.
 */
const cacheTtlMs = 60_000;

interface CachedSignIn {
  readonly authorization: string;
  readonly user: User;
  readonly until: number;
}

export class SignIns {
  readonly #service: Pick<PrintService, "signIn">;
  readonly #clock: Clock;
  readonly #cache = new WeakMap<Socket, CachedSignIn>();

  constructor(service: Pick<PrintService, "signIn">, clock: Clock) {
    this.#service = service;
    this.#clock = clock;
  }

  /** Returns the user for an Authorization header, or undefined if the credentials are wrong. */
  async userOf(socket: Socket, authorization: string, address: string): Promise<User | undefined> {
    const cached = this.#cache.get(socket);
    if (cached?.authorization === authorization && cached.until > this.#clock.monotonic()) return cached.user;
    const credentials = parseBasicAuth(authorization);
    if (credentials === undefined) return undefined;
    const user = await this.#service.signIn(credentials.login, credentials.password, address);
    if (isRefusal(user)) return undefined;
    this.#cache.set(socket, { authorization, user, until: this.#clock.monotonic() + cacheTtlMs });
    return user;
  }
}

/**
 * Parses a Basic Authorization header (RFC 7617). Accepts Latin-1, which some clients use for accents.
 * Rejects an empty login or password.
 */
function parseBasicAuth(
  authorization: string,
): { readonly login: string; readonly password: string } | undefined {
  const encoded = /^Basic +([A-Za-z0-9+/]{1,1024}={0,2})$/i.exec(authorization)?.[1];
  if (encoded === undefined) return undefined;
  const text = decodeText(Buffer.from(encoded, "base64"));
  const colonAt = text.indexOf(":");
  return colonAt < 1 || colonAt === text.length - 1
    ? undefined
    : { login: text.slice(0, colonAt), password: text.slice(colonAt + 1) };
}
