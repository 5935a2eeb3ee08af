// Visits of people without an account: anybody may begin one where the settings allow it, so their number is limited by address and by box.
import { createHash } from "node:crypto";
import type { Config } from "../../../config/index.ts";
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import type { BoxId, QueueName, UserId } from "../../domain/ids.ts";
import type { Queue } from "../../domain/printing.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { triesPerBox, triesPerReader, type User } from "../../domain/user.ts";
import { mostVisits, visitDigits } from "../../domain/visit.ts";
import type { Clock } from "../../runtime/clock.ts";
import { Fault } from "../../runtime/faults.ts";
import { newSalt, type Random, uuidv7 } from "../../runtime/random.ts";
import { type Language, say } from "../../words/index.ts";
import { drawDigits } from "./codes.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { SignInAttempts } from "../../sign-in-attempts.ts";

interface VisitsParts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "codeIndex" | "codeIndexes" | "mac">;
  /** Settings, read at each use. */
  readonly config: Pick<Config, "visits">;
  readonly clock: Clock;
  readonly random: Random;
  readonly box: BoxId;
}

/** Browser that begins a visit; `hash`: of the token that it shows from now on. */
export interface Visitor {
  readonly hash: string;
  readonly address: string;
  readonly agent: string;
  readonly language: Language;
}

/** Nine codes in ten thousand are taken at most: so many in vain are a bug. */
const mostDraws = 20;
const longestCode = visitDigits(mostVisits);
const loginDigits = 8;

export class Visits {
  readonly #parts: VisitsParts;
  readonly #tries: SignInAttempts;

  constructor(parts: VisitsParts) {
    this.#parts = parts;
    this.#tries = new SignInAttempts(parts.accounting, parts.clock, { kind: "box", name: parts.box });
  }

  /** Says whether people print without an account here. */
  get isOpen(): boolean {
    return this.#parts.config.visits.open;
  }

  /** Queue of their documents. */
  get queue(): Queue | undefined {
    const { accounting, config } = this.#parts;
    const name = config.visits.queue;
    return accounting.query(
      name === "" ? { name: "default-queue" } : { name: "queue", queue: name as QueueName },
    );
  }

  async begin(visitor: Visitor): Promise<User | Refusal> {
    const { config, box } = this.#parts;
    if (!this.isOpen) return refuse("visits-off");
    // Each counts, whatever comes of it.
    const counted = [
      { subject: `visit.${encodeURIComponent(visitor.address)}`, limit: triesPerReader },
      { subject: `visits.${box}`, limit: triesPerBox },
    ];
    const mayGoOn: Refusal = await this.#tries.attempt<never>(counted, () => undefined);
    if (mayGoOn.refused === "locked") return mayGoOn;
    return this.#open(visitor, config.visits.group || undefined);
  }

  /** Begins a visit at a terminal, for the buyer of a card there. No browser has its session. */
  beginAtTerminal(language: Language): Promise<User | Refusal> {
    return this.#open({ hash: newSalt(this.#parts.random), address: "", agent: "", language });
  }

  async #open({ hash, address, agent, language }: Visitor, group?: string): Promise<User | Refusal> {
    const { accounting, secrets, clock, random } = this.#parts;
    const user = uuidv7(clock.now(), random) as UserId;
    const login = `visit-${drawDigits(random, loginDigits)}`;
    const who = {
      by: { kind: "user", name: login },
      user,
      login,
      displayName: say(language, "visit.name"),
      language,
    } as const;
    for (let draw = 0, digits = visitDigits(0); draw < mostDraws; draw++) {
      const index = secrets.codeIndex(this.#draw(user, draw).slice(0, digits));
      const session = { hash, address, agent: agent.slice(0, longestAgent) };
      const begun = await accounting.execute({
        name: "begin-visit",
        ...who,
        ...defined({ group }),
        index,
        digits,
        session,
      });
      if (!isRefusal(begun) || begun.refused !== "code-refused") return begun;
      digits = Number(begun.with?.["digits"] ?? digits);
    }
    throw new Fault("overloaded", "no free code was drawn", { retry: "now" });
  }

  /** Code of a visit. No box keeps it: it follows from the site's secret, and the state knows which draw it was. */
  codeOf({ id, code }: Pick<User, "id" | "code">): string | undefined {
    if (code === undefined) return undefined;
    for (let draw = 0; draw < mostDraws; draw++)
      for (let digits = visitDigits(0); digits <= longestCode; digits++) {
        const drawn = this.#draw(id, draw).slice(0, digits);
        if (this.#parts.secrets.codeIndexes(drawn).includes(code)) return drawn;
      }
    return undefined;
  }

  #draw(user: UserId, draw: number): string {
    const hash = createHash("sha256")
      .update(this.#parts.secrets.mac(`visit ${user} ${draw}`))
      .digest();
    return String(hash.readBigUInt64BE() % 10n ** BigInt(longestCode)).padStart(longestCode, "0");
  }
}

const longestAgent = 200;
