// Property test of a terminal. Its invariants must hold for any key presses and cards, and when the box
// answers late, wrongly or not at all. A failure prints the seed.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { QueueName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import {
  countdownMs,
  type Effect,
  type Input,
  inactivityMs,
  messageMs,
  requestTimeoutMs,
  sameCardMs,
  stopGiveUpMs,
  type TerminalKey,
  withoutCountdown,
} from "#terminals/states-and-timeouts.ts";
import { fc } from "#test/runner/properties.ts";
import { people, persons, visitor } from "./sample-users.ts";
import { press, TerminalSimulation } from "./terminal-simulation.ts";

const keys: readonly TerminalKey[] = ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "enter", "back"];

type Act = (simulation: TerminalSimulation) => void;

/** Signs a user in successfully, because random input alone rarely reaches the job list. */
const signIn =
  (number: string): Act =>
  (simulation) => {
    simulation.receive({ name: "card", number });
    for (let answers = 0; answers < 3; answers++) {
      const last = simulation.open.at(-1);
      if (last && last.name !== "release") simulation.answer(last, 1);
    }
  };

const act: fc.Arbitrary<Act> = fc.oneof(
  { weight: 1, arbitrary: fc.constantFrom("card-amelie", "card-robot").map(signIn) },
  {
    weight: 1,
    arbitrary: fc.constantFrom(...Object.keys(people), "card-unknown").map(
      (number): Act =>
        (simulation) =>
          void simulation.receive({ name: "card", number }),
    ),
  },
  // Press Enter more often than other keys, because it reaches the deepest states.
  {
    weight: 8,
    arbitrary: fc.constantFrom<TerminalKey>(...keys, "enter", "enter", "enter").map(
      (key): Act =>
        (simulation) =>
          void simulation.receive({ name: "key", key }),
    ),
  },
  {
    weight: 10,
    arbitrary: fc.nat(1_000).map(
      (how): Act =>
        (simulation) =>
          simulation.open.length > 0 &&
          simulation.answer(simulation.open[how % simulation.open.length] as Effect, how),
    ),
  },
  {
    weight: 1,
    arbitrary: fc.nat(1_000).map(
      (how): Act =>
        (simulation) =>
          simulation.asked.length > 0 &&
          simulation.answer(simulation.asked[how % simulation.asked.length] as Effect, how),
    ),
  },
  {
    weight: 2,
    arbitrary: fc.constantFrom(500, 1_000, 10_000, 30_000, 200_000).map(
      (ms): Act =>
        (simulation) =>
          simulation.wait(ms),
    ),
  },
  {
    weight: 1,
    arbitrary: fc.constantFrom(...persons).map(
      ({ id }): Act =>
        (simulation) =>
          void simulation.receive({ name: "changed", user: id }),
    ),
  },
  {
    weight: 1,
    arbitrary: fc.constant(
      (simulation: TerminalSimulation) => void simulation.receive({ name: "secret", secret: "sésame" }),
    ),
  },
  {
    weight: 1,
    arbitrary: fc.constant(
      (simulation: TerminalSimulation) =>
        void simulation.receive({ name: "identify", queue: "q" as QueueName }),
    ),
  },
);

/**
 * The longest time until a terminal is idle again: the wait for a stopped printer or for an unanswered
 * request, plus the time for which the resulting message is shown.
 */
const longestMs = Math.max(stopGiveUpMs, requestTimeoutMs + inactivityMs + countdownMs) + messageMs;

test("under random input a terminal never crashes, prints unconfirmed or shows another user's jobs", async () => {
  const met = new Set<string>();
  let released = 0;
  await fc.assert(
    fc.property(fc.array(act, { maxLength: 150, size: "max" }), (acts) => {
      const simulation = new TerminalSimulation();
      for (const each of acts) {
        each(simulation);
        met.add(simulation.session.state.name);
      }
      assert.ok(simulation.rest() <= longestMs);
      assert.equal(simulation.session.state.name, "idle");
      released += simulation.released;
    }),
    { numRuns: 500 },
  );
  assert.equal(met.size, 23, `states met: ${[...met].join(" ")}`);
  assert.ok(released > 500, `releases met: ${released}`);
});

/** A visitor who has paid types their code, and chooses a document. */
const signInVisitor: Act = (simulation) => {
  press(simulation, "1", "enter");
  simulation.receive({ name: "known", id: simulation.lastId, person: visitor, paid: money(500) });
  for (const _ of ["list", "prices"]) simulation.answer(simulation.asked.at(-1) ?? { name: "wake" }, 3);
  press(simulation, "1", "enter");
};

const visitorInput = fc.constantFrom<Input>(
  { name: "photocopy" },
  { name: "buy-card", price: money(500) },
  { name: "coin", amount: money(500), returnable: true },
  { name: "give-back" },
  { name: "card", number: "card-amelie" },
);

test("among visitors too, every card gets an answer, unless it is the same card read again", async () => {
  const anyAct = fc.oneof(
    { weight: 1, arbitrary: fc.constant(signInVisitor) },
    {
      weight: 3,
      arbitrary: visitorInput.map(
        (input): Act =>
          (simulation) =>
            void simulation.receive(input),
      ),
    },
    { weight: 10, arbitrary: act },
  );
  const turnedAwayIn = new Set<string>();
  await fc.assert(
    fc.property(fc.array(anyAct, { maxLength: 80, size: "max" }), (acts) => {
      const simulation = new TerminalSimulation();
      for (const each of acts) {
        each(simulation);
        const state = withoutCountdown(simulation.session.state);
        if ("visit" in state && state.visit.inUse) turnedAwayIn.add(state.name);
      }
    }),
    { numRuns: 200 },
  );
  for (const name of ["releasing", "change", "copying", "receipt", "card-sale"])
    assert.ok(turnedAwayIn.has(name), `nobody was turned away in ${name}`);
});

test("a terminal ignores a late response meant for an earlier session", async () => {
  await fc.assert(
    fc.property(
      fc.array(act, { maxLength: 60, size: "max" }),
      fc.array(fc.nat(1_000), { maxLength: 20 }),
      (acts, answers) => {
        const simulation = new TerminalSimulation();
        for (const each of acts) each(simulation);
        simulation.now += sameCardMs;
        const before = simulation.asked.filter(({ name }) => name !== "release");
        simulation.receive({ name: "card", number: "card-amelie" });
        const { state } = simulation.session;
        for (const how of answers)
          if (before.length > 0) simulation.answer(before[how % before.length] as Effect, how);
        assert.deepEqual(simulation.session.state, state);
      },
    ),
    { numRuns: 200 },
  );
});
