// Asks the library system about a patron, and updates the patron's account from its answer.

import type { Accounting } from "#accounting.ts";
import { type Config, parseLibraryUrl, sipFieldPattern } from "#config/index.ts";
import type { Core } from "#core.ts";
import { ConnectionError, type ConnectionFailure } from "#domain/boxes/connection-failure.ts";
import { dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import type { SourceName, UserId } from "#domain/ids.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { joinDigitGroups, patronOf } from "#domain/people/patron.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { TrialCard } from "#features/diagnosis/index.ts";
import { deriveUserId } from "#features/directories/index.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { Fault } from "#runtime/faults.ts";
import { holdsFacts, isBarcode, isSamePatron, type PatronFacts } from "./rules/patron-facts.ts";
import { type Charset, listOtherCharsets } from "./sip-charsets.ts";
import { type ConnectionParts, type Conversation, isMisunderstood, talkToLibrary } from "./sip-connection.ts";
import { LibraryError, type PatronAnswer, parsePatronAnswer, patronRequest } from "./sip-messages.ts";

export interface PatronQuestion {
  readonly barcode: string;
  /**
   * Absent to ask only whether a patron who has an account may still print. For a number that is only among a
   * patron's cards, the answer is then "patron-needs-pin" if the library knows it.
   */
  readonly pin?: string;
  /** Set if this PIN has signed the patron in before. */
  readonly isRemembered?: boolean;
}

/** "unknown" is about the barcode, and "wrong" about the PIN. */
export type PatronVerdict = User | Refusal | "wrong" | "unknown" | "away";
export type LibraryProblem = ConnectionFailure | LibraryError["problem"] | "cut-off";

/** Without a problem and a card, the system accepts the box and no patron was tried. */
export interface LibraryTrial {
  readonly problem?: LibraryProblem | undefined;
  readonly card?: PatronAnswer | "wrong" | "unknown" | "any-pin";
  readonly hasChecksums?: boolean;
}

export interface Library {
  check(question: PatronQuestion): Promise<PatronVerdict>;
  /** Signs the box in, and then the card's holder, who gets no account by that. */
  test(card?: TrialCard): Promise<LibraryTrial>;
  /** Says why this box's last conversation with the system failed, if it did. */
  lastProblem(): LibraryProblem | undefined;
}

interface LibraryParts extends ConnectionParts, Pick<Core, "log" | "random" | "zone"> {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly newId: () => string;
  readonly secrets: Pick<Secrets, "mac" | "cardIndexes">;
  readonly config: Pick<Config, "library">;
}

/** A silent system is skipped for this long, so that not every sign-in waits for its timeout. */
export const librarySilenceMs = 30_000;
const maxNameLength = 200;
const maxGroupLength = 64;

const canSend = ({ barcode, pin }: PatronQuestion): boolean =>
  isBarcode(barcode) && (pin === undefined || (pin.trim() !== "" && sipFieldPattern.test(pin)));

export class LibrarySystem implements Library {
  readonly #parts: LibraryParts;
  #failure:
    | { readonly problem: LibraryProblem; readonly settings: string; readonly skipUntil: number }
    | undefined;
  /** How the next conversation begins. */
  #hasChecksums = true;

  constructor(parts: LibraryParts) {
    this.#parts = parts;
  }

  lastProblem(): LibraryProblem | undefined {
    return this.#failure?.settings === JSON.stringify(this.#parts.config.library)
      ? this.#failure.problem
      : undefined;
  }

  async test(typed?: TrialCard): Promise<LibraryTrial> {
    const card = typed && { ...typed, barcode: joinDigitGroups(typed.barcode) };
    if (card && !canSend(card)) return { card: "wrong" };
    const trial = await this.#talk(async ({ send, status, hasChecksums }) => {
      if (card) return { card: await this.#ask(send, card), hasChecksums };
      if (status.startsWith("98N")) throw new LibraryError("offline");
      // FOLIO has no status for an account without a location code, and knows its patrons all the same.
      if (!status.startsWith("98") && this.#parts.config.library.user === "")
        throw new LibraryError("garbled");
      return {};
    });
    return trial === "away" ? { problem: this.lastProblem() } : trial;
  }

  async check(question: PatronQuestion): Promise<PatronVerdict> {
    const { accounting, clock } = this.#parts;
    const user = accounting.query({ name: "user-by-login", login: question.barcode });
    const isAboutCard = question.pin === undefined && !patronOf(user);
    const card = this.#findPatronsCard(question.barcode);
    if (!canSend(question) || (isAboutCard && card === undefined)) return "wrong";
    if (this.lastProblem() && clock.monotonic() < (this.#failure?.skipUntil ?? 0)) return "away";
    const answer = await this.#talk(({ send }) => this.#ask(send, question, user));
    if (answer === "any-pin") return refuse("patron-without-pin");
    if (typeof answer === "string") return answer;
    if (isAboutCard) return (answer.isKnown ?? answer.name !== "") ? refuse("patron-needs-pin") : "unknown";
    // Sierra and Polaris set flags for a missing PIN as for a block. The last known standing then holds.
    const isUnclear = answer.isPinRight === false && answer.blocks.includes("Barred");
    return isUnclear && !answer.blocks.includes("Expired")
      ? "away"
      : this.#admit(user, this.#toFacts(answer), card);
  }

  /** Returns the index under which a barcode is among the cards of a patron. */
  #findPatronsCard(barcode: string): string | undefined {
    const { accounting, secrets } = this.#parts;
    return secrets
      .cardIndexes(barcode)
      .find((index) => patronOf(accounting.query({ name: "user-by-card", indexes: [index] })));
  }

  async #talk<T>(talk: (conversation: Conversation) => Promise<T>): Promise<T | "away"> {
    const { config, clock, log } = this.#parts;
    const server = parseLibraryUrl(config.library.url);
    if (!server) return "away";
    const settings = JSON.stringify(config.library);
    const access = { ...config.library, ...server, hasChecksums: this.#hasChecksums };
    try {
      return await talkToLibrary(this.#parts, access, async (conversation) => {
        const outcome = await talk(conversation);
        this.#failure = undefined;
        this.#hasChecksums = conversation.hasChecksums;
        return outcome;
      });
    } catch (error) {
      if (!(error instanceof ConnectionError || error instanceof LibraryError)) throw error;
      const problem = error instanceof LibraryError ? error.problem : error.failure;
      const isSilent = typeof problem !== "string" && problem.problem === "silent";
      // A system may also ignore a request that it cannot read.
      if (isSilent) this.#hasChecksums = !access.hasChecksums;
      this.#failure = { problem, settings, skipUntil: isSilent ? clock.monotonic() + librarySilenceMs : 0 };
      log.warn("the library system could not be asked", { problem: error.message });
      return "away";
    }
  }

  async #ask(
    send: Conversation["send"],
    { barcode, pin, isRemembered }: PatronQuestion,
    user?: User,
  ): Promise<PatronAnswer | "wrong" | "unknown" | "any-pin"> {
    const { config, random } = this.#parts;
    const today = this.#today();
    const askWith = async (secret: string | undefined, charset?: Charset): Promise<PatronAnswer> => {
      const request = patronRequest(today, config.library.institution, barcode, secret);
      return parsePatronAnswer(await send(request, charset), today, user?.name);
    };
    let answer = await askWith(pin);
    for (const charset of listOtherCharsets(pin ?? "", answer.charset)) {
      if (answer.isPinRight) break;
      answer = await askWith(pin, charset).catch((error: unknown) => {
        if (isMisunderstood(error)) return answer;
        throw error;
      });
    }
    // Some systems call a patron unknown whose PIN is wrong.
    if (answer.isKnown === false)
      return pin !== undefined && answer.isPinRight === false ? "wrong" : "unknown";
    if (answer.barcode.toLowerCase() !== barcode.toLowerCase()) {
      // Koha also finds patrons by their user name, and answers with the barcode. That is no fault of the system.
      if (!user && /\D/.test(barcode)) return "unknown";
      throw new LibraryError("other-patron");
    }
    if (pin === undefined) return answer;
    if (answer.isPinRight === undefined) {
      if (config.library.cardAlone && answer.isKnown) return answer;
      throw new LibraryError("pin-unchecked");
    }
    if (!answer.isPinRight) return "wrong";
    if (isRemembered) return answer;
    // Some systems call any PIN right. Others count failed attempts, so this is tried only once for each PIN.
    const madeUp = await askWith(Array.from(random.bytes(10), (byte) => byte % 10).join(""));
    return madeUp.isPinRight ? "any-pin" : answer;
  }

  #toFacts(answer: PatronAnswer): PatronFacts {
    const {
      config: { library },
      secrets,
    } = this.#parts;
    const isBlocked = answer.blocks.some((block) => library[`stop${block}`]);
    const issuer = secrets.mac(`library ${parseLibraryUrl(library.url)?.host} ${library.institution}`);
    const subject = deriveUserId(issuer as SourceName, secrets.mac(`patron ${answer.number}`));
    // Lists and commands separate groups by these signs.
    const category = answer.category
      .replaceAll(/[\s,;|=]+/g, " ")
      .slice(0, maxGroupLength)
      .trim();
    return {
      displayName: answer.name.slice(0, maxNameLength),
      patron: {
        barcode: answer.barcode,
        ...(category ? { category } : {}),
        ...(answer.number ? { number: { issuer, subject } } : {}),
        ...(isBlocked ? { blocked: true } : {}),
      },
    };
  }

  /** A blocked patron gets no account. One who has an account keeps it, with the block. */
  async #admit(
    user: User | undefined,
    facts: PatronFacts,
    card: string | undefined,
  ): Promise<User | Refusal> {
    const { accounting } = this.#parts;
    const blocked = facts.patron.blocked && refuse("patron-blocked");
    if (!user) {
      const closed = accounting.query({ name: "closed-users", login: facts.patron.barcode });
      if (closed.some((each) => isSamePatron(each, facts))) return refuse("account-closed");
      return blocked ?? this.#record(facts, card);
    }
    if (!patronOf(user) || !isSamePatron(user, facts)) return refuse("patron-taken");
    // A lost card among the further logins must not take the account back from the card that replaced it.
    if (blocked && normalizeLogin(facts.patron.barcode) !== user.login) return blocked;
    if (holdsFacts(user, facts) && !user.cards.some((each) => each === card)) return blocked ?? user;
    // While nothing can be stored, the patron goes on with the account as it is.
    const recorded = await this.#record(facts, card).catch((error: unknown) => {
      if (error instanceof Fault) return user;
      throw error;
    });
    return blocked ?? (isRefusal(recorded) && recorded.refused === "box-cut-off" ? user : recorded);
  }

  #record(facts: PatronFacts, card: string | undefined): Promise<User | Refusal> {
    const { accounting, newId } = this.#parts;
    const by = { kind: "box", name: "sign-in" } as const;
    return accounting.execute({
      name: "record-patron",
      by,
      user: newId() as UserId,
      ...facts,
      ...defined({ card }),
    });
  }

  #today(): string {
    return dateAt(this.#parts.clock.now(), this.#parts.zone).replaceAll("-", "");
  }
}
