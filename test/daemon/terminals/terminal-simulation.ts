// Simulates one terminal and its users, and checks every session invariant after each step.
import assert from "node:assert/strict";
import type { JobId, PrinterName, TerminalName } from "#domain/ids.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import type { ConfirmedJob } from "#terminals/confirmed-job.ts";
import type { OtherPrinter, Person, PricedOffer } from "#terminals/job-selection.ts";
import type { Screen } from "#terminals/screen.ts";
import { newSession, stepSession } from "#terminals/session.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import {
  countdownMs,
  type Effect,
  type Input,
  type InputNamed,
  inactivityMs,
  maxBackgroundRuns,
  type PrintRun,
  type State,
  sameCardMs,
  type TerminalKey,
  type TerminalSession,
} from "#terminals/states-and-timeouts.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import {
  buildJob,
  jobsOf,
  lockedJobIndex,
  messageOf,
  people,
  persons,
  priceOf,
  visitor,
} from "./sample-users.ts";

const printers = ["mono", "couleur"] as PrinterName[];

/**
 * A printer at another terminal. Its price lies between those of this terminal's printers, so that it is
 * cheaper for some jobs only.
 */
const cheapElsewhere: OtherPrinter = { printer: "ailleurs" as PrinterName, price: money(120) };

const priceAt = ({ prices }: InputNamed<"priced">, { job, printer }: ConfirmedJob): number => {
  const answer = prices.find((priced) => priced.job === job && priced.printer === printer)?.answer;
  return answer && "total" in answer ? answer.total : assert.fail(`${job} has no price`);
};

const saysInUse = (screen: Screen): boolean =>
  drawTwoLinePages(screen, { language: "en", currency: "EUR" })[0]?.[0] === "Still in use";

/** A terminal session with its unanswered requests. Every step checks all invariants. */
export class TerminalSimulation {
  session: TerminalSession = newSession("hall" as TerminalName, printers);
  now = 1_000;
  lastId = 0;
  /** Requests that are still unanswered, and all requests ever made. */
  readonly open: Effect[] = [];
  readonly asked: Effect[] = [];
  readonly live = new Map<JobId, number>();
  released = 0;
  #drawn = "";
  /**
   * A printer has stopped while nobody is signed in, so the next key press comes from an unidentified person.
   */
  #deserted = false;

  receive(input: Input): readonly Effect[] {
    const before = this.session;
    const { session, effects } = stepSession(before, input, this.now);
    this.session = session;
    const { state } = before;
    if (state.name === "stopped" && this.now >= state.visit.touchedAt + inactivityMs + countdownMs)
      this.#deserted = true;
    if (effects.some(({ name }) => name === "sign-in-by-card" || name === "signed-in"))
      this.#deserted = false;
    for (const effect of effects) this.#check(effect, before, input);
    this.#checkLeaving(before, effects);
    // A card dispenser has its own time limit.
    const isDispensing = session.state.name === "card-sale" && session.state.waiting !== undefined;
    assert.equal(
      session.state.name === "idle" || isDispensing,
      session.wakeAt === undefined,
      "a state that is not idle ends by itself",
    );
    assert.ok(session.background.length <= maxBackgroundRuns);
    const screen = buildScreen(session, this.now);
    this.#shown(screen);
    if (input.name === "card" && !effects.some(({ name }) => name === "sign-in-by-card"))
      assert.ok(
        (before.card?.number === input.number && this.now - before.card.at < sameCardMs) || saysInUse(screen),
        `a card got no answer in ${state.name}`,
      );
    return effects;
  }

  /** Nothing may come out later for somebody who left a printer that was in trouble. */
  #checkLeaving({ state }: TerminalSession, effects: readonly Effect[]): void {
    const shown = state.name === "countdown" ? state.under : state;
    const current = "run" in shown ? shown.run.current : undefined;
    if (!current?.progress?.reasons) return;
    if (current.progress.reasons.includes("printer-busy")) return;
    // The printer may have resumed in this very step.
    const left = this.session.background.find((run) => run.current?.id === current.id)?.current;
    if (left?.progress?.reasons && effects.some(({ name }) => name === "signed-out"))
      assert.ok(left.stopping, "a print goes on after its owner left a printer that was not printing");
  }

  #check(effect: Effect, before: TerminalSession, input: Input): void {
    if ("id" in effect) {
      assert.ok(effect.id > this.lastId, "ids only grow");
      this.lastId = effect.id;
      this.asked.push(effect);
      this.open.push(effect);
    }
    if (effect.name === "release") this.#checkRelease(effect, before, input);
    // A key press may arrive just as the sign-out countdown begins, so check the state that the countdown
    // interrupted.
    const { name } = before.state.name === "countdown" ? before.state.under : before.state;
    if (effect.name === "unlock") assert.equal(name, "secret", "tried only where it was asked for");
    if (effect.name === "confirm")
      assert.equal(before.state.name, "told", "confirmed only where it was read");
    if (effect.name === "delete")
      assert.ok(
        before.state.name === "deleting" && input.name === "key" && input.key === "enter",
        "deleted only when asked and answered",
      );
  }

  /**
   * Asserts that the user confirmed the displayed price before this release, unless the release is automatic.
   */
  #checkRelease(
    { id, order, person }: Extract<Effect, { name: "release" }>,
    { state, background, yes }: TerminalSession,
    input: Input,
  ): void {
    this.released++;
    assert.ok(!this.live.has(order.job), `no job twice: ${order.job}`);
    this.live.set(order.job, id);
    assert.equal(order.job.startsWith(person.id), true, "each prints their own");
    if (wasConfirmedBefore(order, [state, ...background])) return;
    if (order.shown === undefined) {
      assert.equal(person.release, "automatic");
      assert.ok(input.name === "priced");
      assert.notEqual(order.job, "robot-job-3", "a merely named job never prints by itself");
      if (input.elsewhere?.has(order.job))
        assert.ok(priceAt(input, order) <= cheapElsewhere.price, "whoever pays more here is asked first");
      return;
    }
    if (input.name === "priced") {
      assert.equal(yes?.person, person.id, "the card was shown again where its owner was asked");
      return;
    }
    // Only the Enter key releases a job. The exception is a follow-up question about a job that is already
    // confirmed, which the user answers with a digit.
    assert.ok(
      input.name === "key" && (input.key === "enter" || state.name === "question"),
      `released by ${input.name} in ${state.name}`,
    );
    const screen = buildScreen({ ...this.session, state }, this.now);
    if (screen.state === "job")
      assert.equal(screen.row.price, order.shown, "the price shown is the price asked");
    else if (screen.state === "basket")
      assert.equal(screen.rows.find((row) => row.job === order.job)?.price, order.shown);
    else if (screen.state === "question") assert.ok(order.jobAnswer);
    else if (screen.state === "price-changed") assert.equal(screen.total, order.shown);
    else assert.fail(`released in ${screen.state}`);
  }

  #shown(screen: Screen): void {
    if (this.#deserted) {
      assert.ok(
        ![
          "told",
          "list",
          "job",
          "copies",
          "pages",
          "choices",
          "payer",
          "secret",
          "basket",
          "deleting",
          "notice",
        ].includes(screen.state),
        `${screen.state} shown to anybody`,
      );
      if (screen.state === "result") assert.deepEqual([screen.credit, screen.waiting], [undefined, 0]);
    }
    const data = JSON.stringify(screen);
    if (data === this.#drawn) return;
    this.#drawn = data;
    assert.deepEqual(JSON.parse(data), screen, "a screen is JSON");
    const at = this.session.state;
    const visit = at.name === "countdown" ? at.under.visit : "visit" in at ? at.visit : undefined;
    for (const { id } of persons)
      if (id !== visit?.person.id)
        assert.ok(!data.includes(`of ${id}`), `${id}'s jobs shown to ${visit?.person.id}`);
    assert.doesNotMatch(data, /card-(?!sale)/);
    const reader = { language: this.lastId % 2 === 0 ? "fr" : "en", currency: "EUR" } as const;
    for (const line of drawTextScreen(screen, reader)) assert.ok(line.length <= 80, line);
    for (const page of drawTwoLinePages(screen, reader))
      for (const line of page) assert.ok(line.length <= 16, line);
  }

  /**
   * Answers a request with a success or a failure, chosen by `variant`. The request may already be answered
   * or timed out.
   */
  answer(effect: Effect, variant: number): void {
    if (!("id" in effect)) return;
    const { id } = effect;
    const index = this.open.indexOf(effect);
    if (index >= 0) this.open.splice(index, 1);
    const bad: Input = {
      name: "failed",
      id,
      problem:
        variant % 3 === 0
          ? { fault: "store-unavailable" }
          : variant % 3 === 1
            ? refuse("sign-in-failed")
            : refuse("locked", { until: 0 }),
    };
    if (effect.name === "release") return this.#printed(effect, variant, index < 0);
    if (variant % 4 === 0) return void this.receive(bad);
    switch (effect.name) {
      case "sign-in-by-card":
        return void this.receive({
          name: "known",
          id,
          person: people[effect.number] ?? (persons[0] as Person),
        });
      case "sign-in-by-code":
        return void this.receive({ name: "known", id, person: persons[variant % persons.length] as Person });
      case "check-pin":
        return void this.receive({ name: "pin-right", id });
      case "list":
        return void this.receive({
          name: "listed",
          id,
          jobs: jobsOf(effect.user),
          ...(variant % 6 === 1 ? { asksCopies: true, hasCopier: true } : {}),
          messages:
            variant % 5 === 0 ? [messageOf(effect.user, "info"), messageOf(effect.user, "confirm")] : [],
          userCredit: {
            balance: money(900),
            reserved: money(0),
            spendable: money(900),
            limited: variant % 2 === 0,
          },
        });
      case "price":
        return void this.receive({
          name: "priced",
          id,
          prices: effect.asks.map(
            (ask, place): PricedOffer => ({
              ...ask,
              answer: ask.job.endsWith(`-${lockedJobIndex}`)
                ? refuse("document-password-error")
                : variant % 7 === 0 || (place + variant) % 5 === 0
                  ? refuse("printer-not-compatible", { name: "hall" })
                  : priceOf(100 + (variant % 3) * 50),
            }),
          ),
          elsewhere:
            variant % 4 === 1 ? new Map(effect.asks.map(({ job }) => [job, cheapElsewhere])) : new Map(),
        });
      case "delete":
        return void this.receive({ name: "deleted", id });
      case "unlock":
        return void this.receive({ name: "unlocked", id });
      case "confirm":
        return void this.receive({ name: "confirmed", id });
      case "activities":
        return void this.receive({
          name: "activities",
          id,
          found: [{ name: "P-1" }, { name: "P-2", title: "Alpes" }],
          total: 2 + variant,
        });
      default:
        return this.#answerVisitor(effect, id, variant);
    }
  }

  #answerVisitor({ name }: Effect, id: number, variant: number): void {
    const paid = money(500);
    const voucher = variant % 2 === 0 ? { code: "1234-5678-9012", amount: paid } : {};
    if (name === "begin-sale") this.receive({ name: "buyer", id, person: visitor, paid });
    if (name === "begin-walk-up")
      this.receive({ name: "walked-up", id, person: visitor, paid, isEnding: false });
    if (name === "give-back") this.receive({ name: "given-back", id, returned: paid, ...voucher });
    if (name === "settle-visit") this.receive({ name: "settled", id, ending: { unsettled: voucher } });
  }

  #printed(effect: Extract<Effect, { name: "release" }>, how: number, again: boolean): void {
    const { id, order } = effect;
    if (how % 8 < 2 && !again) this.open.push(effect);
    if (how % 8 === 0)
      return void this.receive({ name: "progress", id, progress: { state: "printing", impressions: how } });
    const jam = { state: "stopped", reasons: ["media-jam"], mayStop: how % 3 === 0 } as const;
    const silence = { state: "waiting", reasons: ["printer-unreachable"] } as const;
    const behindJam = { state: "waiting", reasons: ["media-jam"], ahead: 1 } as const;
    if (how % 8 === 1)
      return void this.receive({ name: "progress", id, progress: [silence, behindJam][how % 5] ?? jam });
    if (!again) this.live.delete(order.job);
    if (how % 8 === 2)
      return void this.receive({
        name: "failed",
        id,
        problem: refuse("price-changed", { total: money(777) }),
      });
    if (how % 8 === 3) return void this.receive({ name: "failed", id, problem: { fault: "printer-failed" } });
    const settled = {
      charged: money(100),
      refunded: money(0),
      impressions: 2,
      verified: true,
      heldAgain: how % 8 === 4,
      review: "no-count",
    };
    this.receive({ name: "ended", id, settled });
  }

  wait(ms: number): void {
    this.now += ms;
    if (this.session.wakeAt !== undefined && this.session.wakeAt <= this.now) this.receive({ name: "tick" });
  }

  /** Lets time pass, without input or answers, until no timer is left. Returns the elapsed time. */
  rest(): number {
    const start = this.now;
    for (let ticks = 0; this.session.wakeAt !== undefined; ticks++) {
      assert.ok(ticks < 100, `stuck in ${this.session.state.name}`);
      this.now = Math.max(this.now, this.session.wakeAt);
      this.receive({ name: "tick" });
    }
    return this.now - start;
  }
}

/**
 * Tells whether the confirmed job belongs to a batch of jobs that was already printing before this simulation
 * step.
 */
function wasConfirmedBefore(order: ConfirmedJob, places: readonly (State | PrintRun)[]): boolean {
  const runs = places.flatMap((place): PrintRun[] => {
    if ("left" in place) return [place];
    const inner = place.name === "countdown" ? place.under : place;
    return "run" in inner ? [inner.run] : [];
  });
  return runs.some((run) => run.left.includes(order));
}

/** Returns a terminal at which the card's owner is signed in, with the job list and prices loaded. */
export function startSessionWithCard(
  card: string,
  price: (ask: {
    readonly job: JobId;
    readonly printer: PrinterName;
  }) => Quote | ReturnType<typeof refuse> = () => priceOf(100),
): TerminalSimulation {
  const simulation = new TerminalSimulation();
  simulation.receive({ name: "card", number: card });
  const person = people[card] as Person;
  simulation.receive({ name: "known", id: simulation.lastId, person });
  simulation.receive({
    name: "listed",
    id: simulation.lastId,
    jobs: [buildJob(person.id, 1), buildJob(person.id, 2)],
    userCredit: { balance: money(1_000), reserved: money(0), spendable: money(1_000), limited: true },
  });
  const request = simulation.asked.at(-1);
  assert.ok(request?.name === "price");
  simulation.receive({
    name: "priced",
    id: request.id,
    prices: request.asks.map((ask) => ({ ...ask, answer: price(ask) })),
  });
  return simulation;
}

export const press = (simulation: TerminalSimulation, ...pressed: TerminalKey[]): void => {
  for (const key of pressed) simulation.receive({ name: "key", key });
};
