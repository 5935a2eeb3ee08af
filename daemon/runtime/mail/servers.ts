// Sends mail through the configured mail servers, failing over from one to the next.
import type { Config } from "../../../config/index.ts";
import type { Clock } from "../clock.ts";
import { deliverMail, type Mail, type MailFailure, type MailServer } from "./smtp.ts";

/** Number of a mail server in the settings, from 1. */
export type ServerNumber = 1 | 2 | 3;

export interface NumberedServer extends MailServer {
  readonly number: ServerNumber;
}

/** A server that failed is tried last for this long, so that not every mail waits for its timeout. */
const avoidedMs = 5 * 60_000;

/** Lists the mail servers that have an address and a sender, each with its number in the settings. */
export const listMailServers = (mail: Config["mail"]): readonly NumberedServer[] =>
  [mail, mail.second, mail.third].flatMap(
    ({ server, port, encryption, user, password, sender = mail.sender }, i) =>
      server === undefined || sender === undefined
        ? []
        : [{ number: (i + 1) as ServerNumber, server, port, encryption, user, password, sender }],
  );

/** Sender of mail through the configured servers; it remembers the last failure of each. */
export class MailServers {
  readonly #config: Pick<Config, "mail">;
  readonly #clock: Pick<Clock, "monotonic">;
  /** The last failure of each server, cleared when it accepts a mail again. `at` is monotonic time. */
  readonly #failures = new Map<ServerNumber, { readonly at: number; readonly failure: MailFailure }>();

  constructor(config: Pick<Config, "mail">, clock: Pick<Clock, "monotonic">) {
    this.#config = config;
    this.#clock = clock;
  }

  /**
   * Lists the mail servers in the order of the settings. A server that failed is listed with its last answer.
   */
  list(): readonly {
    readonly number: ServerNumber;
    readonly server: string;
    readonly failure?: MailFailure;
  }[] {
    return listMailServers(this.#config.mail).map(({ number, server }) => {
      const failed = this.#failures.get(number);
      return { number, server, ...(failed ? { failure: failed.failure } : {}) };
    });
  }

  /**
   * Tries the mail servers in turn, and returns undefined once one accepts the mail. A failure is final only
   * if every server refused permanently, because one server can reject an address that another accepts.
   * `only` restricts the attempt to one server.
   */
  async deliver(mail: Mail, id: string, only?: ServerNumber): Promise<MailFailure | undefined> {
    const failures: MailFailure[] = [];
    for (const server of this.#serversInTryOrder().filter(
      ({ number }) => only === undefined || number === only,
    )) {
      const failure = await deliverMail(server, mail, id);
      if (!failure) {
        this.#failures.delete(server.number);
        return undefined;
      }
      failures.push(failure);
      // A permanent refusal concerns only this mail, so it does not mark the server as failing.
      if (!failure.isFinal) this.#failures.set(server.number, { at: this.#clock.monotonic(), failure });
    }
    const [first] = failures;
    if (first === undefined) return { problem: "not-set-up", told: "", isFinal: false };
    return { ...first, isFinal: failures.every(({ isFinal }) => isFinal) };
  }

  #serversInTryOrder(): readonly NumberedServer[] {
    const now = this.#clock.monotonic();
    const isAvoided = ({ number }: NumberedServer): boolean =>
      now - (this.#failures.get(number)?.at ?? -avoidedMs) < avoidedMs;
    const servers = listMailServers(this.#config.mail);
    return [...servers.filter((each) => !isAvoided(each)), ...servers.filter(isAvoided)];
  }
}
