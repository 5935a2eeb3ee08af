// Asks the library system about a patron, and brings the patron's account up to date with its answer.
import { type Config, parseLibraryUrl, sipFieldPattern } from "../../../../config/index.ts";
import type { Accounting } from "../../../accounting.ts";
import type { Core } from "../../../core.ts";
import { ConnectionError, type ConnectionFailure } from "../../../domain/boxes/connection-failure.ts";
import { dateAt } from "../../../domain/calendar.ts";
import type { SourceName, UserId } from "../../../domain/ids.ts";
import {
  holdsFacts,
  isBarcode,
  isSamePatron,
  type PatronFacts,
  patronOf,
} from "../../../domain/people/patron.ts";
import type { User } from "../../../domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { Secrets } from "../../../runtime/secrets.ts";
import type { CloudAccountParts } from "../providers/cloud-accounts.ts";
import { type ConnectionParts, type SendRequest, talkToLibrary } from "./sip-connection.ts";
import {
  LibraryError,
  type PatronAnswer,
  parsePatronAnswer,
  patronRequest,
  statusRequest,
} from "./sip-messages.ts";

export interface PatronQuestion {
  readonly barcode: string;
  /** Absent to ask only whether a patron who has an account may still print. */
  readonly pin?: string;
  /** Set if this PIN has signed the patron in before. */
  readonly isRemembered?: boolean;
}

/** "unknown" is about the barcode, and "wrong" about the PIN. */
export type PatronVerdict = User | Refusal | "wrong" | "unknown" | "away";
export type LibraryProblem = ConnectionFailure | LibraryError["problem"] | "cut-off";

export interface Library {
  check(question: PatronQuestion): Promise<PatronVerdict>;
  /** Signs the box in and asks for the system's status. */
  test(): Promise<LibraryProblem | undefined>;
  /** Says why this box's last conversation with the system failed, if it did. */
  lastProblem(): LibraryProblem | undefined;
}

interface LibraryParts
  extends ConnectionParts,
    Pick<Core, "log" | "random" | "zone">,
    Pick<CloudAccountParts, "deriveUserId"> {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly newId: () => string;
  readonly secrets: Pick<Secrets, "mac">;
  readonly config: Pick<Config, "library">;
}

/** A silent system is skipped for this long, so that not every sign-in waits for its timeout. */
export const librarySilenceMs = 30_000;
const maxNameLength = 200;
const maxGroupLength = 64;

export class LibrarySystem implements Library {
  readonly #parts: LibraryParts;
  #failure:
    | { readonly problem: LibraryProblem; readonly settings: string; readonly skipUntil: number }
    | undefined;

  constructor(parts: LibraryParts) {
    this.#parts = parts;
  }

  lastProblem(): LibraryProblem | undefined {
    return this.#failure?.settings === JSON.stringify(this.#parts.config.library)
      ? this.#failure.problem
      : undefined;
  }

  async test(): Promise<LibraryProblem | undefined> {
    await this.#talk(async (send) => {
      const status = await send(statusRequest);
      if (!status.startsWith("98Y")) throw new LibraryError(status.startsWith("98N") ? "offline" : "garbled");
    });
    return this.lastProblem();
  }

  async check(question: PatronQuestion): Promise<PatronVerdict> {
    const { accounting, clock } = this.#parts;
    const { barcode, pin } = question;
    const user = accounting.query({ name: "user-by-login", login: barcode });
    const isAskable = pin === undefined ? patronOf(user) : pin.trim() !== "" && sipFieldPattern.test(pin);
    if (!isBarcode(barcode) || !isAskable) return "wrong";
    if (this.lastProblem() && clock.monotonic() < (this.#failure?.skipUntil ?? 0)) return "away";
    const answer = await this.#talk((send) => this.#ask(send, question, user));
    return typeof answer === "string" || isRefusal(answer)
      ? answer
      : this.#admit(user, this.#toFacts(answer));
  }

  async #talk<T>(talk: (send: SendRequest) => Promise<T>): Promise<T | "away"> {
    const { config, clock, log } = this.#parts;
    const server = parseLibraryUrl(config.library.url);
    if (!server) return "away";
    const settings = JSON.stringify(config.library);
    try {
      const outcome = await talkToLibrary(this.#parts, { ...config.library, ...server }, talk);
      this.#failure = undefined;
      return outcome;
    } catch (error) {
      if (!(error instanceof ConnectionError || error instanceof LibraryError)) throw error;
      const problem = error instanceof LibraryError ? error.problem : error.failure;
      const isSilent = typeof problem !== "string" && problem.problem === "silent";
      this.#failure = { problem, settings, skipUntil: isSilent ? clock.monotonic() + librarySilenceMs : 0 };
      log.warn("the library system could not be asked", { problem: error.message });
      return "away";
    }
  }

  async #ask(
    send: SendRequest,
    { barcode, pin, isRemembered }: PatronQuestion,
    user: User | undefined,
  ): Promise<PatronAnswer | Refusal | "wrong" | "unknown"> {
    const { config, random } = this.#parts;
    const askWith = async (secret: string | undefined): Promise<PatronAnswer> =>
      parsePatronAnswer(
        await send(patronRequest(this.#today(), config.library.institution, barcode, secret)),
      );
    const answer = await askWith(pin);
    if (!answer.isKnown) return "unknown";
    if (answer.barcode.toLowerCase() !== barcode.toLowerCase()) {
      // Koha also finds patrons by their user name, and answers with the barcode. That is no fault of the system.
      if (!user && /\D/.test(barcode)) return "unknown";
      throw new LibraryError("other-patron");
    }
    if (pin === undefined) return answer;
    if (answer.isPinRight === undefined) throw new LibraryError("pin-unchecked");
    if (!answer.isPinRight) return "wrong";
    if (isRemembered) return answer;
    // Some systems call any PIN right. Others count wrong tries, so this is tried only once for each PIN.
    const madeUp = await askWith(Array.from(random.bytes(10), (byte) => byte % 10).join(""));
    return madeUp.isPinRight ? refuse("patron-without-pin") : answer;
  }

  #toFacts(answer: PatronAnswer): PatronFacts {
    const {
      config: { library },
      secrets,
      deriveUserId,
    } = this.#parts;
    const isBlocked =
      (library.stopLost && answer.isLost) ||
      (library.stopBarred && answer.isBarred) ||
      (library.stopOverdue && answer.isOverdue) ||
      (library.stopOwing && answer.isOwing) ||
      (library.stopExpired && answer.expires !== undefined && answer.expires < this.#today());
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
  async #admit(user: User | undefined, facts: PatronFacts): Promise<User | Refusal> {
    const { accounting } = this.#parts;
    const blocked = facts.patron.blocked && refuse("patron-blocked");
    if (!user) {
      const closed = accounting.query({ name: "closed-users", login: facts.patron.barcode });
      if (closed.some((each) => isSamePatron(each, facts))) return refuse("account-closed");
      return blocked ?? this.#record(facts);
    }
    if (!patronOf(user) || !isSamePatron(user, facts)) return refuse("patron-taken");
    if (holdsFacts(user, facts)) return blocked ?? user;
    // While nothing can be stored, the patron goes on with the account as it is.
    const recorded = await this.#record(facts).catch((error: unknown) => {
      if (error instanceof Fault) return user;
      throw error;
    });
    return blocked ?? (isRefusal(recorded) && recorded.refused === "box-cut-off" ? user : recorded);
  }

  #record(facts: PatronFacts): Promise<User | Refusal> {
    const { accounting, newId } = this.#parts;
    const by = { kind: "box", name: "sign-in" } as const;
    return accounting.execute({ name: "record-patron", by, user: newId() as UserId, ...facts });
  }

  #today(): string {
    return dateAt(this.#parts.clock.now(), this.#parts.zone).replaceAll("-", "");
  }
}
