// Executes commands while the box is cut off, in order, and answers each once its fact is durable. Those that wait share one flush.
import type { AccountId, BoxId } from "../domain/ids.ts";
import type { Job } from "../domain/job.ts";
import { type Money, money } from "../domain/money.ts";
import { refuse } from "../domain/refusal.ts";
import type { Clock } from "../runtime/clock.ts";
import type { Command, Outcome } from "../state/commands.ts";
import type { JournalEntry, JournalFact } from "../state/journal.ts";
import { OfflineOverdraft } from "./offline-overdraft.ts";
import { type Copy, type Decide, epochIn } from "./copy.ts";
import { localDecisionOf } from "./local-decision.ts";
import type { Holdings } from "./holdings.ts";
import type { Journal } from "./journal.ts";
import { chained, type ChainPosition } from "./journal-lines.ts";
import type { Overlay } from "./overlay.ts";
import type { LocalHoldings, LocalCredit } from "./local-credit.ts";

export interface LocalExecutorParts {
  readonly box: BoxId;
  readonly copy: Copy;
  readonly decide: Decide;
  readonly clock: Pick<Clock, "now">;
  readonly journal: Journal<JournalFact, Holdings>;
  readonly overlay: Overlay;
  readonly localCredit: LocalCredit;
  readonly isHere: (job: Job) => boolean;
  readonly isCopied: (job: Job) => boolean;
  /** Called with entries once they are durable, before their commands are answered. */
  readonly wrote: (entries: readonly JournalEntry[]) => void;
}

/** A thing to write down: of a command, or what is given back of an account. */
type LocalRequest =
  | { readonly command: Command; readonly doubt: boolean }
  | { readonly giveBack: AccountId; readonly most: number };

interface WaitingRequest {
  readonly wish: LocalRequest;
  readonly resolve: (outcome: Outcome | Money) => void;
  readonly reject: (error: unknown) => void;
}

/** Limit of a batch: some hundred kilobytes. */
const mostAtOnce = 64;

/** The executor of a box that is cut off: decides waiting commands in batches, and writes their facts to the journal. */
export class LocalExecutor {
  readonly #parts: LocalExecutorParts;
  #waiting: WaitingRequest[] = [];
  #exclusive: (() => Promise<void>)[] = [];
  #running = false;
  /** Overdraft of this outage. */
  beyond = new OfflineOverdraft();

  constructor(parts: LocalExecutorParts) {
    this.#parts = parts;
  }

  /** This box's own state, as far as it is durable. */
  get own(): LocalHoldings {
    return { holdings: this.#parts.journal.sum, beyond: this.beyond, epoch: this.#epoch() };
  }

  /** `doubt`: it was sent to a voter that did not answer. Throws Fault as the journal does: then nothing was done. */
  act(command: Command, doubt: boolean): Promise<Outcome> {
    return this.#ask({ command, doubt }) as Promise<Outcome>;
  }

  /** Gives back what is here of an account, up to `most`. Answers how much. */
  giveBack(giveBack: AccountId, most = Number.POSITIVE_INFINITY): Promise<Money> {
    return this.#ask({ giveBack, most }) as Promise<Money>;
  }

  /** Nothing is decided while `act` runs. */
  exclusively(act: () => Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#exclusive.push(() => act().then(resolve, reject));
      this.#begin();
    });
  }

  #ask(wish: LocalRequest): Promise<Outcome | Money> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ wish, resolve, reject });
      this.#begin();
    });
  }

  #begin(): void {
    if (this.#running) return;
    this.#running = true;
    queueMicrotask(() => void this.#run());
  }

  async #run(): Promise<void> {
    while (this.#waiting.length > 0 || this.#exclusive.length > 0) {
      for (const act of this.#exclusive.splice(0)) await act();
      const taken = this.#waiting.splice(0, mostAtOnce);
      try {
        await this.#write(taken);
      } catch (error) {
        this.#parts.overlay.dropDraft();
        for (const { reject } of taken) reject(error);
      }
    }
    this.#running = false;
  }

  async #write(taken: readonly WaitingRequest[]): Promise<void> {
    const { journal, wrote } = this.#parts;
    // The quarantine may have begun while these commands waited.
    if (journal.quarantine) {
      for (const { wish, resolve } of taken)
        resolve("command" in wish ? refuse("box-quarantined") : money(0));
      return;
    }
    const draft = new Draft(this.#parts, this.own);
    const answers = taken.map(({ wish, reject }) => {
      try {
        return { answer: draft.take(wish) };
      } catch (error) {
        reject(error); // a mistake of ours: it is this command's alone
        return undefined;
      }
    });
    if (draft.told.length > 0) {
      const entries = await journal.append(draft.told);
      this.beyond = draft.own.beyond;
      wrote(entries);
    }
    for (const [i, { resolve }] of taken.entries()) if (answers[i]) resolve(answers[i].answer);
  }

  #epoch(): number {
    return Math.max(this.#parts.journal.sum.epoch, epochIn(this.#parts.copy, this.#parts.box).epoch);
  }
}

/** State of a batch: decisions on top of what is durable. */
class Draft {
  readonly own: LocalHoldings;
  readonly told: { readonly epoch: number; readonly at: number; readonly fact: JournalFact }[] = [];
  readonly #parts: LocalExecutorParts;
  #last: ChainPosition;

  constructor(parts: LocalExecutorParts, { holdings, beyond, epoch }: LocalHoldings) {
    this.#parts = parts;
    this.own = { holdings: holdings.copy(), beyond: beyond.copy(), epoch };
    this.#last = parts.journal.last;
  }

  take(wish: LocalRequest): Outcome | Money {
    if ("giveBack" in wish) return this.#giveBack(wish.giveBack, wish.most);
    const { box, decide, localCredit, overlay, isHere, isCopied, clock } = this.#parts;
    const stamp = { at: clock.now(), box, order: 0, journal: this.#last.sequence + 1 };
    const { outcome, facts } = localDecisionOf(wish.command, {
      box,
      decide,
      localCredit,
      isHere,
      isCopied,
      stamp,
      read: overlay.readDraft,
      own: this.own,
      doubt: wish.doubt,
    });
    for (const fact of facts) this.#tell(fact);
    return outcome;
  }

  #giveBack(account: AccountId, most: number): Money {
    const amount = money(Math.min(most, this.#parts.localCredit.available(account, this.own)));
    const isRecalled = this.#parts.localCredit.record(account)?.recalled === true;
    if (amount > 0 || (isRecalled && this.own.holdings.held(account) === 0))
      this.#tell({ kind: "returned", account, amount });
    return amount;
  }

  #tell(fact: JournalFact): void {
    const told = { epoch: this.own.epoch, at: this.#parts.clock.now(), fact };
    const [entry] = chained(this.#last, [told]) as [JournalEntry];
    if (!this.#parts.overlay.applyEntry(entry))
      throw new Error(`entry ${entry.sequence} does not follow on what the copy of the state has`);
    this.#last = { sequence: entry.sequence, hash: entry.hash };
    this.own.holdings.add(entry);
    this.own.beyond.add(fact);
    this.told.push(told);
  }
}
