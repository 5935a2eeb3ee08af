// Checks names and passwords of HTTP Basic over TLS. A password costs a third of a second to check, so a connection that repeats it is
// believed for a while.
import type { Socket } from "node:net";
import { isRefusal } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { Clock } from "../../runtime/clock.ts";
import { decodeText } from "../../runtime/text.ts";
import type { PrintService } from "./print-service.ts";

/** Time for which a password is believed: a user who is closed prints no longer than this on an open connection. */
const believedMs = 60_000;

interface CachedSignIn {
  readonly authorization: string;
  readonly user: User;
  readonly until: number;
}

export class SignIns {
  readonly #service: Pick<PrintService, "signIn">;
  readonly #clock: Clock;
  readonly #believed = new WeakMap<Socket, CachedSignIn>();

  constructor(service: Pick<PrintService, "signIn">, clock: Clock) {
    this.#service = service;
    this.#clock = clock;
  }

  /** undefined: not who they say. */
  async userOf(socket: Socket, authorization: string, address: string): Promise<User | undefined> {
    const believed = this.#believed.get(socket);
    if (believed?.authorization === authorization && believed.until > this.#clock.monotonic())
      return believed.user;
    const said = credentials(authorization);
    if (said === undefined) return undefined;
    const user = await this.#service.signIn(said.login, said.password, address);
    if (isRefusal(user)) return undefined;
    this.#believed.set(socket, { authorization, user, until: this.#clock.monotonic() + believedMs });
    return user;
  }
}

/** RFC 7617. Some clients send accents in Latin-1. Empty passwords do not exist. */
function credentials(
  authorization: string,
): { readonly login: string; readonly password: string } | undefined {
  const encoded = /^Basic +([A-Za-z0-9+/]{1,1024}={0,2})$/i.exec(authorization)?.[1];
  if (encoded === undefined) return undefined;
  const text = decodeText(Buffer.from(encoded, "base64"));
  const at = text.indexOf(":");
  return at < 1 || at === text.length - 1
    ? undefined
    : { login: text.slice(0, at), password: text.slice(at + 1) };
}
