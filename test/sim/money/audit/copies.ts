// Keeps the log of the sides that copiers made, and finds them again in the jobs that boxes book. Checks that each
// side is booked once, to the person who made it; only sides of nobody, or in doubt, may be listed without a person.
import type { UserId } from "#domain/ids.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import type { Command } from "#state/commands.ts";
import {
  type Check,
  type Choice,
  type CopiedSide,
  firstPartOf,
  type Observation,
  type Report,
  refusalOf,
  sum,
} from "./observations.ts";
import { type Records, subtractPaper } from "./records.ts";

/** A box judges copies when their run has ended. This leaves time for its last pause, for a restart, and for requests that are lost. */
const maxJudgingMs = 75_000;

/** One reading of moving counters covers the sides of this long. */
const maxReadingMs = 6_000;

/**
 * A box may book a person's job before it lists their earlier sides that were in doubt. If they made more than
 * the job's `count`, the oldest sides in doubt are left for that list.
 */
function skipEarlyDoubts(sides: readonly CopiedSide[], count: number): readonly CopiedSide[] {
  const skipped = sides.filter(({ isInDoubt }) => isInDoubt).slice(0, Math.max(0, sides.length - count));
  return sides.filter((side) => !skipped.includes(side));
}

export class CopyCheck implements Check {
  /** The sides that no job has yet, oldest first. */
  #unclaimed: CopiedSide[] = [];
  /** Sides in doubt that a job without a person has taken, each with the time of that job's last side. */
  readonly #listed: { side: CopiedSide; readonly madeAt: number }[] = [];
  /** A box's first answer to the request to book each job. */
  readonly #answers = new Map<string, { readonly at: number; readonly isRefusal: boolean }>();
  /** The payer of copies on each box's screen, and the one that it showed when its unanswered booking began. */
  readonly #shown = new Map<string, Choice["purse"]>();
  readonly #shownAtBooking = new Map<string, Choice["purse"]>();
  /** The payer that still held for a side, by its box and time. */
  readonly #formerPayers = new Map<string, Choice["purse"]>();
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    this.#followPayer(observation);
    if (observation.kind === "copy") this.#unclaimed.push(observation);
    if (observation.kind === "copy" && observation.isInDoubt)
      this.#doubt(observation.box, observation.at - maxReadingMs);
    if (observation.kind === "confirmation") this.#confirm(observation);
    if (observation.kind === "crash") this.#doubt(observation.box, 0);
    if (observation.kind === "booking")
      for (const row of observation.rows)
        if (row.kind === "job" && row.service === "copy")
          this.#addPart(row, observation.command.name === "drain");
    if (!("command" in observation) || observation.command.name !== "book-copies") return;
    const { command } = observation;
    if (observation.kind === "request" && !this.#records.copies.has(command.job))
      this.#claim(observation.box, command);
    if (observation.kind !== "answer" || this.#answers.has(command.job)) return;
    this.#answers.set(command.job, {
      at: this.#records.now(),
      isRefusal: refusalOf(observation.outcome) !== undefined,
    });
  }

  atRest(): void {
    for (const { box, user = "nobody" } of this.#unclaimed)
      this.#report("paper", `copies of ${user} at ${box} are not booked`);
  }

  /** A box reads no counters while it books, so a payer that is chosen meanwhile holds only from the answer on. */
  #followPayer(observation: Observation): void {
    if (!("box" in observation)) return;
    const { box, kind } = observation;
    const isBooking = "command" in observation && observation.command.name === "book-copies";
    if (observation.kind === "screen" && observation.screen?.state === "list")
      this.#shown.set(box, observation.screen.copier?.pays?.purse);
    if (isBooking && kind === "request") this.#shownAtBooking.set(box, this.#shown.get(box));
    else if (isBooking || kind === "crash") this.#shownAtBooking.delete(box);
    if (kind === "copy")
      this.#formerPayers.set(`${box} ${this.#records.now()}`, this.#shownAtBooking.get(box));
  }

  #doubt(box: string, since: number): void {
    this.#unclaimed = this.#unclaimed.map((side) =>
      side.box === box && side.at >= since ? { ...side, isInDoubt: true } : side,
    );
  }

  /** Whoever confirms the last sides that were nobody's may be charged for these, and for no others. */
  #confirm({ box, user, pages, at, choice }: Extract<Observation, { kind: "confirmation" }>): void {
    const confirmed = this.#unclaimed
      .filter((side) => side.box === box && side.at <= at && (!side.user || side.isInDoubt))
      .slice(-pages);
    const confirmedAt = this.#records.now();
    this.#unclaimed = this.#unclaimed.map((side) =>
      confirmed.includes(side) ? { ...side, user, choice, isInDoubt: true, confirmedAt } : side,
    );
  }

  /**
   * A box may list later sides before it books or lists earlier ones. The list has then taken the oldest,
   * and gives them back for later ones that it covers too.
   */
  #exchangeListed(box: string, user: UserId | undefined, madeAt: number): void {
    for (const listed of this.#listed) {
      const { side: early } = listed;
      if (early.box !== box || (user && early.user !== user) || early.at > madeAt) continue;
      const place = this.#unclaimed.findIndex(
        (side) =>
          side.box === box &&
          side.user === early.user &&
          (side.isInDoubt || !side.user) &&
          side.isColor === early.isColor &&
          side.at > madeAt &&
          side.at <= listed.madeAt,
      );
      listed.side = this.#unclaimed[place] ?? early;
      if (place >= 0) this.#unclaimed = this.#unclaimed.with(place, early).toSorted((a, b) => a.at - b.at);
    }
  }

  #claim(box: string, command: Command<"book-copies">): void {
    const { job, user, runOn = [], madeAt = this.#records.now() } = command;
    const sides = [...command.sides, ...runOn];
    this.#exchangeListed(box, user, madeAt);
    const candidates = this.#unclaimed
      .filter(
        (side) => side.box === box && side.at <= madeAt && (side.user === user || (!user && side.isInDoubt)),
      )
      .toSorted((a, b) => Number(b.user === user) - Number(a.user === user));
    const claimed = [false, true].flatMap((color) => {
      const ofColor = candidates.filter(({ isColor }) => isColor === color);
      const count = sum(sides.map((each) => (each.color === color ? each.count : 0)));
      return (user ? skipEarlyDoubts(ofColor, count) : ofColor).slice(0, count);
    });
    const [first] = claimed;
    if (!first) return this.#report("paper", `${job} books copies that ${user ?? "nobody"} did not make`);
    this.#unclaimed = this.#unclaimed.filter((side) => !claimed.includes(side));
    if (!user) this.#listed.push(...claimed.map((side) => ({ side, madeAt })));
    const runOnSides = sum(runOn.map(({ count }) => count));
    if (runOnSides > (first.sitePaysRunOn ? 2 : 0))
      this.#report("payers", `${job} has the site pay for ${runOnSides} sides`);
    this.#records.runOns.set(job, runOnSides);
    const { copies, output, paper, windows, choices } = this.#records;
    const colorSides = claimed.filter(({ isColor }) => isColor).length;
    const made = {
      job,
      user: user ?? ("" as UserId),
      sides: claimed.length,
      sheets: claimed.length,
      colorSides,
    };
    copies.add(job);
    output.set(job, made);
    paper.set(job, made);
    choices.set(job, first.choice ?? {});
    const purse = this.#formerPayers.get(`${box} ${first.at}`);
    if (purse && first.choice?.purse)
      this.#records.possibleChoices.set(job, [first.choice, { ...first.choice, purse }]);
    windows.set(job, {
      start: Math.min(...claimed.map(({ knownAt }) => knownAt)),
      end: Math.max(...claimed.map(({ at, confirmedAt = at }) => confirmedAt)) + maxJudgingMs,
      isCutOff: false,
      isQuiet: first.isQuiet,
    });
  }

  /** What a budget cannot pay, or the site pays, is a further part of the job, which takes its share of the paper. */
  #addPart({ job, impressions, impressionsColor }: JobRow, isCutOff: boolean): void {
    const { copies, paper, windows, now } = this.#records;
    const first = firstPartOf(job);
    const whole = paper.get(first);
    const window = windows.get(first);
    if (!whole || !window) return;
    const answer = this.#answers.get(first);
    // A request that is delayed on its way may still overtake the journal.
    const judgedAt = answer && (isCutOff || answer.isRefusal) ? answer.at : now();
    copies.add(job);
    windows.set(job, { ...window, end: Math.min(window.end, judgedAt), isCutOff });
    if (job === first) return;
    const part = { ...whole, job, sides: impressions, sheets: impressions, colorSides: impressionsColor };
    paper.set(first, subtractPaper(whole, part));
    paper.set(job, part);
  }
}
