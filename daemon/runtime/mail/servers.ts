// Sends mail through the configured mail servers, failing over from one to the next.
import type { Config } from "../../../config/index.ts";
import type { Letterhead } from "../../domain/boxes/establishment.ts";
import { minuteMs } from "../../domain/time-units.ts";
import type { Clock } from "../clock.ts";
import { AccountHealth, type AccountState } from "./account-health.ts";
import { listMailServers, type MailServer, type MailTokens, type ServerNumber } from "./mail-accounts.ts";
import { isAboutConnection, type MailFailure } from "./mail-failure.ts";
import { checkMailServer, deliverMail, type Mail } from "./smtp.ts";

export interface ServerParts {
  /** Settings, read at each use. */
  readonly config: Pick<Config, "mail">;
  readonly tokens: MailTokens;
  /** Returns the establishment's name and logo. They are added at delivery, so no queued mail stores them. */
  readonly readLetterhead?: () => Letterhead | undefined;
  readonly clock: Pick<Clock, "monotonic">;
}

export type ServerState = AccountState & Pick<MailServer, "number" | "server">;

/** A server that failed is tried last for this long, so that not every mail waits for its timeout. */
const avoidedMs = 5 * minuteMs;
/** Long enough for a wrong password not to lock the account. */
const recheckAfterMs = 10 * minuteMs;

/** Sender of mail through the configured servers; it remembers the last failure of each. */
export class MailServers {
  readonly #parts: ServerParts;
  readonly #health: Readonly<Record<ServerNumber, AccountHealth>>;

  constructor(parts: ServerParts) {
    const { clock } = parts;
    this.#parts = parts;
    this.#health = { 1: new AccountHealth(clock), 2: new AccountHealth(clock), 3: new AccountHealth(clock) };
  }

  /**
   * Lists the mail servers in the order of the settings. A server that failed is listed with its last answer.
   */
  list(): readonly ServerState[] {
    return listMailServers(this.#parts.config.mail).map((each) => ({
      number: each.number,
      server: each.server,
      ...this.#stateOf(each),
    }));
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
      const failure = await deliverMail(server, this.#parts.tokens, mail, id, this.#parts.readLetterhead?.());
      // A permanent refusal concerns only this mail, so it does not mark the server as failing.
      this.#health[server.number].record(server, failure?.isFinal ? undefined : failure);
      if (!failure) return undefined;
      failures.push(failure);
    }
    const [first] = failures;
    if (first === undefined) return { problem: "not-set-up", told: "", isFinal: false };
    return { ...first, isFinal: failures.every(({ isFinal }) => isFinal) };
  }

  /** Signs in again at the servers that failed a while ago, so that a repair is noticed without any mail. */
  async recheck(): Promise<void> {
    for (const server of listMailServers(this.#parts.config.mail)) {
      const { failure, idleMs = 0 } = this.#stateOf(server);
      if (failure && isAboutConnection(failure) && idleMs >= recheckAfterMs)
        this.#health[server.number].record(server, await checkMailServer(server, this.#parts.tokens));
    }
  }

  #stateOf(server: MailServer): AccountState {
    return this.#health[server.number].stateOf(server);
  }

  #serversInTryOrder(): readonly MailServer[] {
    const isAvoided = (server: MailServer): boolean => {
      const { failure, idleMs = 0 } = this.#stateOf(server);
      return failure !== undefined && idleMs < avoidedMs;
    };
    const servers = listMailServers(this.#parts.config.mail);
    return [...servers.filter((each) => !isAvoided(each)), ...servers.filter(isAvoided)];
  }
}
