// Mail servers of the settings: a mail goes to the first, and to the next one where that fails.
import type { Config } from "../../../config/index.ts";
import type { Clock } from "../clock.ts";
import { deliver, type Mail, type MailFailure, type MailServer } from "./smtp.ts";

/** Number of a mail server in the settings, from 1. */
export type ServerNumber = 1 | 2 | 3;

export interface NumberedServer extends MailServer {
  readonly number: ServerNumber;
}

/** A server that failed is asked after the others for this time: each mail would wait for it again. */
const avoidedMs = 5 * 60_000;

/** Lists the mail servers that have an address and a sender, each with its number in the settings. */
export const mailServers = (mail: Config["mail"]): readonly NumberedServer[] =>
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
  /** Last failure of each server that took nothing since; `at` is monotonic. */
  readonly #failures = new Map<ServerNumber, { readonly at: number; readonly failure: MailFailure }>();

  constructor(config: Pick<Config, "mail">, clock: Pick<Clock, "monotonic">) {
    this.#config = config;
    this.#clock = clock;
  }

  /** Lists the servers in the order of the settings, each with its last answer where it failed. */
  list(): readonly {
    readonly number: ServerNumber;
    readonly server: string;
    readonly failure?: MailFailure;
  }[] {
    return mailServers(this.#config.mail).map(({ number, server }) => {
      const failed = this.#failures.get(number);
      return { number, server, ...(failed ? { failure: failed.failure } : {}) };
    });
  }

  /**
   * Hands a mail to the first server that takes it; undefined: one did. Another try is useless only where every server refused it for good:
   * one may refuse an address that the next one serves. `only`: this server and no other.
   */
  async deliver(mail: Mail, id: string, only?: ServerNumber): Promise<MailFailure | undefined> {
    const failures: MailFailure[] = [];
    for (const server of this.#inTurn().filter(({ number }) => only === undefined || number === only)) {
      const failure = await deliver(server, mail, id);
      if (!failure) {
        this.#failures.delete(server.number);
        return undefined;
      }
      failures.push(failure);
      // Servers that refuse one mail are well.
      if (!failure.isFinal) this.#failures.set(server.number, { at: this.#clock.monotonic(), failure });
    }
    const [first] = failures;
    if (first === undefined) return { problem: "not-set-up", told: "", isFinal: false };
    return { ...first, isFinal: failures.every(({ isFinal }) => isFinal) };
  }

  #inTurn(): readonly NumberedServer[] {
    const now = this.#clock.monotonic();
    const isAvoided = ({ number }: NumberedServer): boolean =>
      now - (this.#failures.get(number)?.at ?? -avoidedMs) < avoidedMs;
    const servers = mailServers(this.#config.mail);
    return [...servers.filter((each) => !isAvoided(each)), ...servers.filter(isAvoided)];
  }
}
