// Routes the commands of a box that may be cut off at any moment: to the executor, or, where none answers, to its own decision within
// the credit set aside for it, written to the journal and booked later. While the journal is not empty, money goes through it even when the
// box is connected.
import { defined } from "../domain/defined.ts";
import type { AccountId, BoxId, UserId } from "../domain/ids.ts";
import type { Job } from "../domain/job.ts";
import type { Actor } from "../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../domain/refusal.ts";
import type { Reservation } from "../domain/reservation.ts";
import type { TillState } from "../domain/till.ts";
import { Fault, isFault } from "../runtime/faults.ts";
import { type Command, isSignInCommand, type Outcome } from "../state/commands.ts";
import type { DrainPosition, JournalEntry } from "../state/journal.ts";
import { keys } from "../state/keys.ts";
import { OfflineOverdraft } from "./offline-overdraft.ts";
import { type ProposalAnswer, epochIn, type KeyChange } from "./copy.ts";
import { declareDead } from "./dead-boxes.ts";
import { canBeDoneHere } from "./local-decision.ts";
import { LocalExecutor } from "./local-executor.ts";
import { JournalDrain } from "./journal-drain.ts";
import { Holdings } from "./holdings.ts";
import type { OfflineParts, OfflineStatus } from "./parts.ts";
import { Overlay } from "./overlay.ts";
import { noWaitingJobs, AllowanceKeeper } from "./allowance-keeper.ts";
import { proposeWithRecall } from "./lent-credit.ts";
import { LocalCredit } from "./local-credit.ts";
import { receiptTillOf } from "./receipt-numbers.ts";
import { OwnReplica } from "./replica.ts";
import { reserveByOthers, type ReservingParts } from "./remote-reservation.ts";

/** Time to wait for the journal to be booked, for a request that needs more credit than is here. */
const patienceMs = 10_000;

export class Offline {
  readonly replica: OwnReplica;
  readonly #parts: OfflineParts;
  readonly #overlay: Overlay;
  readonly #executor: LocalExecutor;
  readonly #journalDrain: JournalDrain;
  readonly #presence: AllowanceKeeper;
  readonly #reserving: ReservingParts;
  readonly #followers = new Set<() => void>();
  #since: number | undefined;
  /** Last journal entry that the copy of the state includes; later ones are laid over it. */
  #shown = 0;

  private constructor(parts: OfflineParts) {
    this.#parts = parts;
    const { box, online, copy, journal, clock, log, policy } = parts;
    const overlay = new Overlay(parts);
    const localCredit = new LocalCredit(parts, policy);
    const isIn = (place: BoxId | undefined, { id }: Job): boolean =>
      place === box && parts.isAway?.(id) !== true;
    const isHere = (job: Job): boolean => isIn(job.spoolBox, job);
    this.#overlay = overlay;
    const isCopied = (job: Job): boolean => isIn(job.copy, job);
    this.#executor = new LocalExecutor({
      ...parts,
      overlay,
      localCredit,
      isHere,
      isCopied,
      wrote: (entries) => this.#wrote(entries),
    });
    const own = () => this.#executor.own;
    this.replica = new OwnReplica({
      ...parts,
      overlay,
      localCredit,
      own,
      alone: () => this.cutOff,
      booked: () => this.#booked(),
      allowed: (account) => this.#presence.onAllowanceChanged(account),
      reborn: () => this.#journalDrain.wake(true),
    });
    this.#journalDrain = new JournalDrain(
      { box, online, journal, clock, log, turned: () => this.#turned() },
      epochIn(copy, box).drained,
    );
    this.#presence = new AllowanceKeeper({
      box,
      online,
      copy,
      overlay,
      localCredit,
      clock,
      log,
      idleMs: policy.idleMs,
      executor: this.#executor,
      flows: () => this.#flows,
      needed: parts.needed ?? (() => true),
      wanted: parts.wanted ?? noWaitingJobs,
    });
    this.#reserving = { ...parts, overlay, localCredit, own, fetch: (account) => this.#fetch(account) };
  }

  /** Opens it with the journal of the last run: while some of that is not booked yet, the box is as cut off as it was. */
  static async open(parts: OfflineParts): Promise<Offline> {
    const offline = new Offline(parts);
    const { copy, box, journal } = parts;
    const { drained, head } = epochIn(copy, box);
    await journal.heard({ sequence: drained, hash: head });
    if (!journal.quarantine) await offline.#lay(drained);
    return offline;
  }

  /** Entries behind what the copy shows, from the disk. */
  async #lay(after: number, uncovered: readonly KeyChange[] = []): Promise<void> {
    const { copy, box, journal } = this.#parts;
    const read: JournalEntry[] = [];
    for await (const entries of journal.entries(after)) read.push(...entries);
    // The copy went on while the entries were read: what it shows by now is not laid over it.
    const { drained } = epochIn(copy, box);
    this.#shown = drained;
    const behind = read.filter(({ sequence }) => sequence > drained);
    for (const entry of behind) {
      if (!this.#overlay.applyEntry(entry))
        throw new Fault("data-damaged", `entry ${entry.sequence} of the journal follows on nothing`, {
          retry: "never",
        });
      this.#executor.beyond.add(entry.fact);
    }
    this.#since ??= behind[0]?.at;
    this.replica.reset([...uncovered, ...this.#overlay.commitDraft(this.replica.next())]);
    this.#journalDrain.wake(true);
  }

  /** No voter answers, or the work since then is not booked yet. */
  get cutOff(): boolean {
    return this.#since !== undefined;
  }

  get status(): OfflineStatus {
    const { quarantine } = this.#parts.journal;
    return {
      cutOff: this.cutOff,
      undrained: this.#journalDrain.undrained,
      works: quarantine ? "nothing" : this.cutOff ? "allowed" : "everything",
      ...defined({ since: this.#since }),
      ...(quarantine ? { quarantine } : {}),
    };
  }

  /** Calls when the status becomes another. The answer stops the calls. */
  follow(tell: () => void): () => void {
    this.#followers.add(tell);
    return () => this.#followers.delete(tell);
  }

  /**
   * Has a command decided by the executor, or here where no voter answers.
   * Throws Fault store-ambiguous for acts that only others can do and that were not answered, and as the journal does.
   */
  propose(command: Command, shown?: string): Promise<ProposalAnswer> {
    const till = receiptTillOf(command);
    if (till === undefined) return this.#route(command, shown);
    return this.#parts.receipts.sendNumbered({
      command,
      till,
      lastKnown: () =>
        (JSON.parse(this.#overlay.read(keys.tillState(till))?.value ?? "{}") as Partial<TillState>)
          .receipts ?? 0,
      send: (numbered) => this.#routeReceipt(numbered, shown),
      isInDoubt: () => command.id !== undefined && this.#parts.asked.has(command.id),
    });
  }

  /** Money leaves a till only by a voter's word, and after the receipts of the journal. */
  async #routeReceipt(command: Command, shown?: string): Promise<ProposalAnswer> {
    const { journal } = this.#parts;
    const mustWait = !canBeDoneHere(command) && !journal.quarantine;
    if (mustWait && !(await this.#journalDrain.waitUntilBooked(journal.last.sequence, patienceMs)))
      return this.#says(refuse("box-cut-off"));
    return this.#route(command, shown);
  }

  async #route(command: Command, shown?: string): Promise<ProposalAnswer> {
    if (this.#parts.journal.quarantine)
      return isSignInCommand(command.name)
        ? this.#parts.online(command, shown)
        : this.#says(refuse("box-quarantined"));
    if (!canBeDoneHere(command)) return this.#byOthers(command, shown);
    if (this.#isTheJournals(command)) return this.#here(command);
    if (this.#flows) return this.#there(command, shown);
    const here = await this.#here(command);
    if (!isRefusal(here.outcome) || !this.#journalDrain.linked) return here;
    const isBooked = await this.#journalDrain.waitUntilBooked(this.#parts.journal.last.sequence, patienceMs);
    return isBooked && this.#flows ? this.#there(command, shown) : here;
  }

  /** Asks for an allowance in the background: the user is here and may print. */
  notePresence(user: UserId): void {
    this.#presence.here(user);
  }

  /**
   * Lets the box go on after an administrator's decision, when its disk was an older copy: in a new epoch and with a new journal. Entries
   * of the old one that were never booked stay in a folder beside. Throws Fault store-* when no voter answers.
   */
  async renew(by: Actor, reason: string): Promise<Refusal | undefined> {
    const { box, copy, online, journal, log } = this.#parts;
    const { outcome } = await online({ name: "drain", by: { kind: "box", name: box }, box, entries: [] });
    if (isRefusal(outcome)) return outcome;
    const { epoch, drained, head } = outcome as DrainPosition;
    const propose = async (command: Command): Promise<Outcome> => (await online(command)).outcome;
    const refused = await declareDead({ copy, propose }, { box, by, reason, epoch });
    if (refused) return refused;
    await this.#executor.exclusively(async () => {
      await journal.renew({ sequence: drained, hash: head }, Holdings.of(epoch + 1));
      this.#shown = drained;
      this.replica.reset(this.#overlay.clear());
      this.#journalDrain.renew(drained);
      log.warn("this box goes on with a new journal", { epoch: epoch + 1, behind: drained });
    });
    this.#turned();
    return undefined;
  }

  async close(): Promise<void> {
    this.#presence.stop();
    this.#journalDrain.close();
    await this.replica.close();
    await this.#parts.asked.close();
    await this.#parts.journal.close();
  }

  get #flows(): boolean {
    return this.#journalDrain.linked && this.#journalDrain.undrained === 0 && !this.#parts.journal.quarantine;
  }

  #says(outcome: Refusal): ProposalAnswer {
    return { outcome, revision: this.replica.revision };
  }

  async #byOthers(command: Command, shown?: string): Promise<ProposalAnswer> {
    if (!this.#journalDrain.linked) return this.#says(refuse("box-cut-off"));
    try {
      return await proposeWithRecall(this.#reserving, command, shown);
    } catch (error) {
      if (isFault(error, "store-ambiguous") || isFault(error, "store-unavailable")) this.#journalDrain.noteLinkLost();
      if (isFault(error, "store-unavailable")) return this.#says(refuse("box-cut-off"));
      throw error;
    }
  }

  /** Says whether only the journal may end this reservation: it is in the box's allowance. */
  #isTheJournals(command: Command): boolean {
    if (command.name !== "settle" && command.name !== "void") return false;
    const found = this.#overlay.readDraft(keys.reservation(command.reservation));
    if (found === undefined) return false;
    const { holds, quotas = [] } = JSON.parse(found.value) as Reservation;
    return [...holds, ...quotas].some(({ allowance }) => allowance !== undefined);
  }

  async #here(command: Command, doubt = false): Promise<ProposalAnswer> {
    const { asked } = this.#parts;
    const payment = command.name === "top-up" ? command.id : undefined;
    const outcome = await this.#executor.act(command, doubt || (payment !== undefined && asked.has(payment)));
    if (payment !== undefined && !isRefusal(outcome)) asked.markAnswered(payment);
    return { outcome, revision: this.replica.revision };
  }

  async #there(command: Command, shown?: string): Promise<ProposalAnswer> {
    const { asked } = this.#parts;
    const payment = command.name === "top-up" ? command.id : undefined;
    const before = payment !== undefined && asked.has(payment);
    if (payment !== undefined) await asked.markPending(payment);
    try {
      const answer = await (command.name === "reserve"
        ? reserveByOthers(this.#reserving, command)
        : this.#parts.online(command, shown));
      if (payment !== undefined) asked.markAnswered(payment);
      return answer;
    } catch (error) {
      const doubt = isFault(error, "store-ambiguous");
      if (!doubt && !isFault(error, "store-unavailable")) throw error;
      this.#journalDrain.noteLinkLost();
      if (payment !== undefined && !doubt && !before) asked.markAnswered(payment);
      return this.#here(command, doubt);
    }
  }

  async #fetch(account: AccountId): Promise<void> {
    const { box, online } = this.#parts;
    // Given back without a voter, the allowance would be lost for this outage.
    await online({ name: "drain", by: { kind: "box", name: box }, box, entries: [] });
    await this.#executor.giveBack(account);
    const isBooked = await this.#journalDrain.waitUntilBooked(this.#parts.journal.last.sequence, patienceMs);
    if (!isBooked) throw new Fault("store-unavailable", "nobody answers", { retry: "later" });
  }

  #wrote(entries: readonly JournalEntry[]): void {
    const revision = this.replica.next();
    this.replica.publishJournalChanges(revision, this.#overlay.commitDraft(revision));
    this.#journalDrain.add(entries);
    this.#presence.onJournalWritten();
  }

  #booked(): void {
    this.#executor
      .exclusively(() => this.#follows())
      .catch((error: unknown) => this.#parts.log.error("the journal could not be read again", { error }));
  }

  /** A restored cluster lacks entries that were booked before: they are shown, and booked, again. */
  async #follows(): Promise<void> {
    const { copy, box, journal } = this.#parts;
    const { drained, head, safe } = epochIn(copy, box);
    await journal.heard({ sequence: drained, hash: head });
    if (journal.quarantine) return this.#turned();
    if (drained >= this.#shown) this.#shown = drained;
    else {
      const uncovered = this.#overlay.clear();
      await this.#lay(drained, uncovered);
    }
    await journal.discardUpTo(Math.min(safe, drained));
    this.#turned();
  }

  /** Forgets a journal that was booked before this time, ms since 1970: every backup that may lack it is over. */
  async forget(before: number): Promise<void> {
    const { copy, box, journal } = this.#parts;
    const { sequence } = journal.last;
    if (journal.quarantine || epochIn(copy, box).drained < sequence) return;
    let lastAt: number | undefined;
    for await (const entries of journal.entries(sequence - 1)) lastAt = entries.at(-1)?.at;
    if (lastAt === undefined || lastAt >= before) return;
    await journal.rotate();
    await journal.discardUpTo(sequence);
  }

  #turned(): void {
    const before = this.#since;
    if (!this.#journalDrain.linked) this.#since ??= this.#parts.clock.now();
    // Booked entries that the copy lacks show that it may be as old as the outage.
    else if (this.#journalDrain.undrained === 0 && this.#shown >= this.#parts.journal.last.sequence)
      this.#since = undefined;
    const { journal, log } = this.#parts;
    if (before === this.#since && !journal.quarantine) return;
    if (this.#since === undefined) this.#executor.beyond = new OfflineOverdraft();
    if (before !== this.#since)
      log.warn(this.#since === undefined ? "this box is linked again" : "this box is cut off");
    this.replica.publishViewChange();
    for (const tell of this.#followers) tell();
  }
}
