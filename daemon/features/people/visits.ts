// A visit lets a person print without an account. If the settings allow visits, anyone can start one, so
// starting them is rate-limited per network address and per box.

import { createHash } from "node:crypto";
import { type AttemptParts, listAddressCounts, SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Config } from "#config/index.ts";
import type { Core } from "#core.ts";
import { actorOfUser } from "#domain/access/actor.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import { listSitesOfBox } from "#domain/boxes/cut-plan.ts";
import { defined } from "#domain/defined.ts";
import type { QueueName, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { maxVisitHours, maxVisits, visitDigits } from "#domain/people/visit.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { isRefusal, isRefusedAs, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { Fault } from "#runtime/faults.ts";
import { newSalt, type Random, uuidv7 } from "#runtime/random.ts";
import { type Language, say } from "#words/index.ts";
import { randomDigits } from "./sign-in-code-generator.ts";

interface VisitsParts extends AttemptParts {
  readonly secrets: Pick<Secrets, "codeIndex" | "codeIndexes" | "mac">;
  /**
   * The settings for printing without an account. They are read at each use rather than copied at startup.
   */
  readonly config: Pick<Config, "visits" | "language">;
  readonly random: Random;
}

/**
 * The browser of someone who starts to print without an account. `hash` is the hash of its new session token.
 */
export interface Visitor {
  readonly id?: UserId;
  readonly hash: string;
  readonly address: string;
  readonly agent: string;
  readonly ownDevice?: boolean;
  readonly language: Language;
}

/**
 * The most attempts to find a visitor code that nobody has yet. At most 9 possible codes in 10,000 are in
 * use, so this many failed attempts indicate a bug.
 */
const maxAttempts = 20;
const maxCodeDigits = visitDigits(maxVisits, maxVisitHours);
/** The first digits of a code are derived by themselves, as every release derives them. */
const headDigits = 7;
const loginDigits = 8;

/**
 * Finds a visitor (a person who prints without an account) by the code that they were given for their
 * documents. A regular user's sign-in code is deliberately not matched.
 */
export function findVisitorByCode({ accounting, secrets }: Core, code: string): User | undefined {
  const user = accounting.query({
    name: "user-by-code",
    indexes: [secrets.codeIndex(code.replace(/\s/g, ""))],
  });
  return user?.visit === undefined ? undefined : user;
}

export class Visits {
  readonly #parts: VisitsParts;
  readonly #tries: SignInAttempts;

  constructor(parts: VisitsParts) {
    this.#parts = parts;
    this.#tries = new SignInAttempts(parts);
  }

  /** Says whether the settings allow people to print without an account. */
  get isOpen(): boolean {
    return this.#parts.config.visits.open;
  }

  /** The queue that visitors' documents go to. */
  get queue(): Queue | undefined {
    const { accounting, config } = this.#parts;
    const name = config.visits.queue;
    return accounting.query(
      name === "" ? { name: "default-queue" } : { name: "queue", queue: name as QueueName },
    );
  }

  async begin(visitor: Visitor): Promise<User | Refusal> {
    const { box } = this.#parts;
    if (!this.isOpen) return refuse("visits-off");
    // Every request counts against the rate limit, whether or not it succeeds.
    const { address } = visitor;
    const counts = [...listAddressCounts(this.#parts, "visits-of-address", address), countOf("visits", box)];
    const refusal = await this.#tries.admit(counts, { way: "web", address });
    return refusal ?? this.beginAdmitted(visitor);
  }

  /** Begins a visit that the settings allow and that has passed its rate limit. */
  beginAdmitted(visitor: Visitor): Promise<User | Refusal> {
    const { config } = this.#parts;
    return this.#open(visitor, config.visits.group || undefined, config.visits.keepHours);
  }

  /**
   * Creates the temporary visitor account for someone who buys a card at a terminal. Its session belongs to
   * no browser.
   */
  beginAtTerminal(language: Language): Promise<User | Refusal> {
    return this.#open({ hash: newSalt(this.#parts.random), address: "", agent: "", language });
  }

  /** Begins the visit of someone who photocopies, under the id to which their coins are credited. */
  beginAtCopier(id: UserId, language: Language): Promise<User | Refusal> {
    const { random, config } = this.#parts;
    const visitor = { id, hash: newSalt(random), address: "", agent: "", language };
    return this.#open(visitor, config.visits.group || undefined);
  }

  async #open(
    { id, hash, address, agent, ownDevice, language }: Visitor,
    group?: string,
    hours = 1,
  ): Promise<User | Refusal> {
    const { accounting, secrets, clock, random, config, box } = this.#parts;
    const sites = listSitesOfBox(
      accounting.query({ name: "units", kind: "site" }).map(({ unit }) => unit),
      box,
    );
    const user = id ?? (uuidv7(clock.now(), random) as UserId);
    const login = `visit-${randomDigits(random, loginDigits)}`;
    const identity = {
      by: actorOfUser("user", { id: user, login }),
      user,
      login,
      displayName: say(config.language, "visit.name"),
      language,
    } as const;
    for (let attempt = 0, digits = visitDigits(0); attempt < maxAttempts; attempt++) {
      const index = secrets.codeIndex(this.#deriveCode(user, attempt).slice(0, digits));
      const session = { hash, address, agent: agent.slice(0, maxUserAgentLength), ...defined({ ownDevice }) };
      const outcome = await accounting.execute({
        name: "begin-visit",
        ...identity,
        ...defined({ group, site: sites.length === 1 ? sites[0] : undefined }),
        ...(group !== undefined && config.visits.offered ? { offered: true } : {}),
        ...(hours > 1 ? { hours } : {}),
        index,
        digits,
        session,
      });
      if (!isRefusedAs(outcome, "code-refused")) return outcome;
      digits = outcome.with.digits;
    }
    throw new Fault("overloaded", "no free code was drawn", { retry: "now" });
  }

  /**
   * Recovers the code that was given to a visitor. The code itself is not stored, only a lookup hash of it.
   * So this derives the possible codes again from the site's secret, and picks the one that matches the hash.
   */
  codeOf({ id, code }: Pick<User, "id" | "code">): string | undefined {
    if (code === undefined) return undefined;
    for (let attempt = 0; attempt < maxAttempts; attempt++)
      for (let digits = visitDigits(0); digits <= maxCodeDigits; digits++) {
        const candidate = this.#deriveCode(id, attempt).slice(0, digits);
        if (this.#parts.secrets.codeIndexes(candidate).includes(code)) return candidate;
      }
    return undefined;
  }

  /** Says whether an ended visit had this code. Less than one code in a million took more than two attempts. */
  hadCode({ id, closed }: Pick<User, "id" | "closed">, code: string): boolean {
    return (
      closed &&
      code.length >= visitDigits(0) &&
      [0, 1].some((attempt) => this.#deriveCode(id, attempt).startsWith(code))
    );
  }

  /** Refuses a code that is not this visit's, be it open or ended. Wrong codes count like wrong vouchers. */
  async checkCode(id: UserId, code: string, address: string): Promise<Refusal | undefined> {
    const outcome = await this.#tries.attempt(
      [countOf("vouchers", id)],
      { way: "web", address },
      () => this.hadCode({ id, closed: true }, code.replace(/\s/g, "")) || undefined,
    );
    if (!isRefusal(outcome)) return undefined;
    return outcome.refused === "sign-in-failed" ? notFound("visit", code) : outcome;
  }

  #deriveCode(user: UserId, attempt: number): string {
    const hash = createHash("sha256")
      .update(this.#parts.secrets.mac(`visit ${user} ${attempt}`))
      .digest();
    const digitsAt = (offset: number, length: number): string =>
      String(hash.readBigUInt64BE(offset) % 10n ** BigInt(length)).padStart(length, "0");
    return digitsAt(0, headDigits) + digitsAt(8, maxCodeDigits - headDigits);
  }
}

const maxUserAgentLength = 200;
