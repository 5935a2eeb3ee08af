// Checks that whoever confirmed a document at a terminal gets all of it, or is told that they did not: by the screen
// while they stand there, and otherwise by a message. Somebody who stops or deletes their print knows already.
// A terminal cannot see who presses a key, so a key that acts in a session which is still in use counts as its owner's.
import type { UserId } from "#domain/ids.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { Check, Observation, Report, Request, ScreenChange, ShownScreen } from "./observations.ts";
import type { Records } from "./records.ts";

interface ConfirmedDocument {
  readonly box: string;
  readonly job: string;
  readonly user: UserId;
  /** How many sides of the job will have come out when it is whole. */
  readonly sides: number;
  readonly at: number;
}

/** A session counts as deserted after this long without a key. */
const desertedMs = 30_000;

const minuteOf = (at: number): number => Math.floor(at / 60_000);

interface Input {
  /** The user to whom the terminal attributes this input, since it cannot see who pressed. */
  readonly by: UserId | undefined;
  readonly at: number;
}

export class UnprintedCheck implements Check {
  /** By title, which is the id of the job's first part. */
  readonly #awaited = new Map<string, ConfirmedDocument>();
  readonly #screens = new Map<string, ShownScreen | undefined>();
  readonly #inputs = new Map<string, Input>();
  readonly #users = new Map<string, UserId | undefined>();
  readonly #inboxes = new Map<UserId, readonly Message[]>();
  /** A box that has not heard of a restore still lists these. */
  readonly #lostJobs = new Set<string>();
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    const awaited = this.#awaited;
    if (observation.kind === "input") this.#noteInput(observation);
    // A job that the backup lacks comes back from the spool, whose recovery is not simulated.
    if (observation.kind === "restore") {
      awaited.clear();
      for (const job of observation.lostJobs) this.#lostJobs.add(job);
    }
    if (observation.kind === "screen") this.#read(observation);
    if (observation.kind === "paper")
      this.#forget(({ job, sides }) => job === observation.job && observation.sides >= sides);
    if (observation.kind === "request" && observation.command.name === "cancel-job") {
      const { job: deleted, by } = observation.command;
      this.#forget(({ job }) => job === deleted && by.kind === "user");
    }
    if (observation.kind === "request") this.#noteRepeatedRefusal(observation);
    if (observation.kind !== "messages") return;
    this.#inboxes.set(observation.user, observation.messages);
    for (const { title = "", event, at } of observation.messages) {
      const document = awaited.get(title);
      // Every waiting job is deleted in the evening, and that message comes too late.
      const isNews = event !== "printed" && event !== "expired";
      if (document?.user === observation.user && at >= document.at && isNews) awaited.delete(title);
    }
  }

  /** A closed account has no inbox. */
  atRest(): void {
    for (const { job, user, box } of this.#awaited.values())
      if (!this.#records.closed.has(user))
        this.#report("unprinted", `${job} of ${user} did not come out whole at ${box}, and nothing says so`);
    this.#awaited.clear();
  }

  /** The same refusal is told once in a minute, so the message that still stands counts for both attempts. */
  #noteRepeatedRefusal({ command, sentAt }: Request): void {
    if (command.name !== "tell-refusal") return;
    const isSame = ({ job, problem, at }: Message): boolean =>
      job === command.job && problem === command.refusal.refused && minuteOf(at) === minuteOf(sentAt);
    if (this.#inboxes.get(command.user)?.some(isSame)) this.#forget(({ job }) => job === command.job);
  }

  #forget(isKnown: (document: ConfirmedDocument) => boolean): void {
    for (const [title, document] of this.#awaited) if (isKnown(document)) this.#awaited.delete(title);
  }

  #noteInput({ box, by, input }: Extract<Observation, { readonly kind: "input" }>): void {
    const at = this.#records.now();
    const isInUse = at < (this.#inputs.get(box)?.at ?? 0) + desertedMs;
    this.#inputs.set(box, { by: isInUse && input !== "card" ? (this.#users.get(box) ?? by) : by, at });
  }

  #read({ box, screen, user, watcher }: ScreenChange): void {
    const before = this.#screens.get(box);
    const now = this.#records.now();
    const userBefore = this.#users.get(box);
    this.#screens.set(box, screen);
    this.#users.set(box, user);
    if (screen?.state === "releasing" && user && before && "order" in before)
      this.#confirm(box, user, before, screen.title);
    const input = this.#inputs.get(box);
    const hasStopped =
      before?.state === "stopped"
        ? screen?.state !== "stopped"
        : screen?.state === "releasing" && screen.stopping;
    if (hasStopped && input?.at === now) this.#forget((each) => each.box === box && each.user === input.by);
    // A digit that begins a code is plainly the next person's.
    const isAnswered = input?.at === now && input.by === userBefore && screen && screen.state !== "code";
    if (before && isAnswered) this.#show(box, before, userBefore);
    if (screen && user === watcher) this.#show(box, screen, user);
  }

  #show(box: string, screen: ShownScreen, user: UserId | undefined): void {
    if (screen.state === "price-changed" || screen.state === "question") this.#awaited.delete(screen.title);
    if (screen.state !== "result") return;
    for (const { title, impressions = 0, expected } of screen.ended)
      if (impressions < expected) this.#awaited.delete(title);
    // After a jam the screen hides the titles, and still has a line for each document that did not come out.
    if (!screen.sealed) return;
    const own = [...this.#awaited].filter(([, each]) => each.box === box && each.user === user);
    const lines = screen.ended.filter(({ impressions = 0, expected }) => impressions < expected);
    for (const [title] of own.slice(0, lines.length)) this.#awaited.delete(title);
  }

  /** If the credit covers only some of the documents, the screen says so, and only the first is certain. */
  #confirm(
    box: string,
    user: UserId,
    { order }: Extract<ShownScreen, { readonly person: string }>,
    first: string,
  ): void {
    const { output, now } = this.#records;
    for (const { job, title, price, impressions = 0, refusal } of order?.rows ?? []) {
      if (price === undefined || refusal || (order?.missing && title !== first)) continue;
      if (this.#lostJobs.has(job)) continue;
      this.#awaited.set(title, {
        box,
        job,
        user,
        sides: (output.get(job)?.sides ?? 0) + impressions,
        at: now(),
      });
    }
  }
}
