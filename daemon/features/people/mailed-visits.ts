// Visits that begin with a mail. Such a visit's session holds a keyed hash of the sender's address in place of a
// network address, and is deleted when the visit ends. The link in the answer opens a further session for a browser.

import { type AttemptParts, countOfUnknown, SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Config } from "#config/index.ts";
import { countOf, mailsPerVisitor } from "#domain/access/sign-in-lockout.ts";
import type { UserId } from "#domain/ids.ts";
import { mailboxOf } from "#domain/people/mailbox.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { mailedAddressPrefix } from "#domain/people/visit.ts";
import type { Refusal } from "#domain/refusal.ts";
import { minuteMs } from "#domain/time-units.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { Mailer } from "#runtime/mail/outgoing-mail-queue.ts";
import { type Random, uuidv7 } from "#runtime/random.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import type { Visits } from "./visits.ts";

interface MailedVisitsParts extends AttemptParts {
  readonly secrets: Pick<Secrets, "mac" | "bucket" | "tokenHash">;
  readonly config: Pick<Config, "mailToPrint" | "language">;
  readonly mailer: Pick<Mailer, "isSetUp">;
  readonly random: Random;
}

/** A mail does not join a visit that would end before its sender could come. */
const minRemainingMs = 30 * minuteMs;

export class MailedVisits {
  readonly #parts: MailedVisitsParts;
  readonly #visits: Visits;
  readonly #tries: SignInAttempts;
  readonly #enqueue = createSerialQueue();

  constructor(parts: MailedVisitsParts, visits: Visits) {
    this.#parts = parts;
    this.#visits = visits;
    this.#tries = new SignInAttempts(parts);
  }

  /** Says whether visitors may mail documents. Without outgoing mail their code could not reach them. */
  get isOpen(): boolean {
    const { config, mailer } = this.#parts;
    return config.mailToPrint.visitors && this.#visits.isOpen && mailer.isSetUp;
  }

  /** Counts a proven sender's mail. Refuses it if that mailbox, or all visitors together, sent too many. */
  admit(sender: string): Promise<Refusal | undefined> {
    const { secrets, box } = this.#parts;
    const ofMailbox = { ...countOfUnknown(secrets, `visit ${mailboxOf(sender)}`), limit: mailsPerVisitor };
    return this.#tries.admit([ofMailbox, countOf("visitors-mails", box)], { way: "mail" });
  }

  /** Returns a proven sender's open visit, or begins one. Mails that arrive together get the same visit. */
  findOrBegin(sender: string): Promise<User | Refusal> {
    const { accounting, secrets, clock, random, config } = this.#parts;
    const address = `${mailedAddressPrefix}${secrets.mac(`visit of ${sender}`)}`;
    return this.#enqueue(async () => {
      const open = accounting
        .query({ name: "sessions-at", address })
        .map(({ user }) => accounting.query({ name: "user", id: user }))
        .find((user) => user && isUserActive(user, clock.now() + minRemainingMs));
      if (open) return open;
      const id = uuidv7(clock.now(), random) as UserId;
      const hash = secrets.tokenHash(this.linkOf(id));
      return this.#visits.beginAdmitted({ id, hash, address, agent: "", language: config.language });
    });
  }

  /** Returns the token of a visit's link. It is derived, so that every answer can repeat it. */
  linkOf(visitor: UserId): string {
    return this.#parts.secrets.mac(`visit link ${visitor}`);
  }

  /** Finds the open visit that a link leads to. The token of any other session leads to none. */
  findByLink(link: string): User | undefined {
    const { accounting, secrets, clock } = this.#parts;
    const session = accounting.query({ name: "session", id: secrets.tokenHash(link) });
    if (!session || link !== this.linkOf(session.user)) return undefined;
    const user = accounting.query({ name: "user", id: session.user });
    return user && isUserActive(user, clock.now()) ? user : undefined;
  }
}
