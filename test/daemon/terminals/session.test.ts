// Tests edge cases of a terminal session, one short scenario each.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { QueueName, ReservationId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import type { Person } from "#terminals/job-selection.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import { countdownMs, inactivityMs, sameCardMs } from "#terminals/states-and-timeouts.ts";
import { identifyMs } from "#terminals/transitions/sign-in-transitions.ts";
import { buildJob, people, priceOf } from "./sample-users.ts";
import { press, startSessionWithCard, TerminalSimulation } from "./terminal-simulation.ts";

test("repeated reads of one card start no second session, but another card does", () => {
  const life = startSessionWithCard("card-amelie");
  const { state } = life.session;
  life.receive({ name: "card", number: "card-amelie" });
  assert.deepEqual(life.session.state, state);
  assert.ok(
    life
      .receive({ name: "card", number: "card-karim" })
      .some((effect) => effect.name === "signed-out" && effect.user === "amelie"),
  );
  assert.equal(life.session.state.name, "checking");
});

test("a card left on the reader neither interrupts PIN entry nor undoes a sign-out", () => {
  const life = new TerminalSimulation();
  const state = (): string => life.session.state.name;
  const lie = (ms: number): void => {
    for (let passed = 0; passed < ms; passed += 300) {
      life.wait(300);
      life.receive({ name: "card", number: "card-karim" });
    }
  };
  life.receive({ name: "card", number: "card-karim" });
  life.receive({ name: "known", id: life.lastId, person: people["card-karim"] as Person });
  for (const key of ["4", "7", "1", "1"] as const) {
    lie(900);
    press(life, key);
  }
  press(life, "enter");
  life.receive({ name: "pin-right", id: life.lastId });
  assert.equal(state(), "opening");
  life.receive({ name: "listed", id: life.lastId, jobs: [buildJob("karim", 1)] });
  life.receive({ name: "priced", id: life.lastId, prices: [] });
  lie(3_000);
  press(life, "back");
  assert.equal(state(), "idle");
  lie(60_000);
  assert.equal(state(), "idle", "the terminal is free while the card still lies there");
  life.wait(sameCardMs);
  life.receive({ name: "card", number: "card-karim" });
  assert.equal(state(), "checking", "taken up and shown again");
});

test("a late answer about one user's PIN neither admits nor refuses the next user", () => {
  const life = new TerminalSimulation();
  const enterPin = (card: string) => {
    life.receive({ name: "card", number: card });
    life.receive({ name: "known", id: life.lastId, person: { ...(people[card] as Person), hasPin: true } });
    press(life, "4", "7", "1", "1", "enter");
    return life.lastId;
  };
  const earlier = enterPin("card-amelie");
  const current = enterPin("card-karim");
  life.receive({ name: "pin-right", id: earlier });
  assert.equal(life.session.state.name, "checking-pin");
  life.receive({ name: "failed", id: earlier, problem: refuse("sign-in-failed") });
  assert.equal(life.session.state.name, "checking-pin");
  life.receive({ name: "pin-right", id: current });
  assert.equal(life.session.state.name, "opening");
});

test("a user who signs out by mistake can tap their card again immediately", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "back");
  assert.equal(life.session.state.name, "idle");
  life.receive({ name: "card", number: "card-amelie" });
  assert.equal(life.session.state.name, "checking");
});

test("a job that is printing is not listed at a terminal, even for its owner", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "1", "enter", "enter");
  assert.equal(life.session.state.name, "releasing");
  press(life, "back");
  life.wait(sameCardMs);
  life.receive({ name: "card", number: "card-amelie" });
  life.receive({ name: "known", id: life.lastId, person: people["card-amelie"] as Person });
  life.receive({ name: "listed", id: life.lastId, jobs: [buildJob("amelie", 1), buildJob("amelie", 2)] });
  const { state } = life.session;
  assert.deepEqual("visit" in state && state.visit.rows.map((row) => row.job.number), [1]);
});

test("signing out stops a job at a stalled printer, but lets a running one continue unattended", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const release = life.lastId;
  life.receive({ name: "progress", id: release, progress: { state: "stopped", reasons: [] } });
  const effects = life.receive({ name: "key", key: "back" });
  assert.deepEqual(
    effects.filter(({ name }) => name !== "wake"),
    [
      { name: "signed-out", user: "amelie" },
      { name: "stop", release },
    ],
  );
  assert.deepEqual(
    life.receive({
      name: "ended",
      id: release,
      settled: { charged: money(0), refunded: money(100), impressions: 0, verified: true, heldAgain: true },
    }),
    [],
  );
  assert.equal(life.released, 1, "what was behind it is not sent to a printer that stands still");

  const other = startSessionWithCard("card-amelie");
  press(other, "0", "enter", "enter");
  const first = other.lastId;
  assert.ok(
    other
      .receive({ name: "key", key: "back" })
      .some((effect) => effect.name === "leave" && effect.release === first),
  );
  const next = other.receive({
    name: "ended",
    id: first,
    settled: { charged: money(100), refunded: money(0), impressions: 2, verified: true, heldAgain: false },
  });
  assert.deepEqual(
    next.map(({ name }) => name),
    ["release", "leave"],
    "the second job follows the first, unwatched",
  );
});

test("when a printer resumes long after its user left, the user is signed out and the job continues", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const release = life.lastId;
  life.receive({ name: "progress", id: release, progress: { state: "stopped" } });
  life.wait(inactivityMs + countdownMs);
  assert.equal(life.session.state.name, "stopped", "clearing a jam takes longer than thirty seconds");
  life.receive({ name: "progress", id: release, progress: { state: "printing" } });
  assert.equal(life.session.state.name, "idle");
  assert.equal(life.session.background.length, 1);
});

test("IPP Identify-Printer shows a signal on an idle terminal for a few seconds, and does not disturb one in use", () => {
  const identify = { name: "identify", queue: "school" as QueueName } as const;
  const at = (life: TerminalSimulation): string => life.session.state.name;
  const resting = new TerminalSimulation();
  resting.receive(identify);
  assert.equal(at(resting), "identify");
  resting.wait(identifyMs - 1);
  assert.equal(at(resting), "identify");
  resting.wait(1);
  assert.equal(at(resting), "idle");
  resting.receive(identify);
  press(resting, "4");
  assert.equal(at(resting), "code");
  resting.receive(identify);
  assert.equal(at(resting), "code");
  const busy = startSessionWithCard("card-amelie");
  busy.receive(identify);
  assert.equal(at(busy), "list");
});

test("a key pressed just as the price changes does not accept the new price", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "1", "enter");
  life.receive({ name: "changed", user: "amelie" as UserId });
  life.receive({ name: "listed", id: life.lastId, jobs: [buildJob("amelie", 1), buildJob("amelie", 2)] });
  const request = life.asked.at(-1);
  assert.ok(request?.name === "price");
  life.receive({
    name: "priced",
    id: request.id,
    prices: request.asks.map((ask) => ({ ...ask, answer: priceOf(300) })),
  });
  press(life, "enter");
  assert.equal(life.session.state.name, "job");
  life.now += 1_000;
  press(life, "enter");
  const order = life.asked.at(-1);
  assert.ok(order?.name === "release" && order.order.shown === 300);
});

test("waiting for a scan keeps the terminal session open", () => {
  const life = startSessionWithCard("card-amelie");
  for (let waited = 0; waited < 3 * inactivityMs; waited += inactivityMs / 2) {
    life.wait(inactivityMs / 2);
    life.receive({ name: "stay" });
    assert.equal(life.session.state.name, "list");
  }
  life.wait(inactivityMs);
  assert.equal(life.session.state.name, "countdown");
  life.receive({ name: "stay" });
  assert.equal(life.session.state.name, "list");
});

test("a key pressed during the sign-out countdown only extends the session", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "1", "enter");
  life.wait(inactivityMs);
  assert.equal(life.session.state.name, "countdown");
  press(life, "enter");
  assert.equal(life.session.state.name, "job");
  assert.equal(life.released, 0);
});

test("at a terminal with two printers, a job goes to the one that supports it", () => {
  const life = startSessionWithCard("card-amelie", ({ printer }) =>
    printer === "mono" ? refuse("printer-not-compatible", { name: printer }) : priceOf(200),
  );
  press(life, "1", "enter", "enter");
  const order = life.asked.at(-1);
  assert.ok(order?.name === "release" && order.order.printer === "couleur" && order.order.shown === 200);
});

test("a job that none of the terminal's printers supports is not sent, and shows why", () => {
  const life = startSessionWithCard("card-amelie", () =>
    refuse("printer-not-compatible", { name: "hall", other: "plotter" }),
  );
  press(life, "0", "enter", "enter");
  const screen = buildScreen(life.session, life.now);
  assert.ok(screen.state === "notice" && isRefusal(screen.problem));
  assert.equal(life.released, 0);
});

test("a terminal ignores a price quote for a job that has changed since", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "1", "enter", "2");
  const black = life.asked.at(-1);
  press(life, "2");
  const colour = life.asked.at(-1);
  assert.ok(black?.name === "price" && colour?.name === "price");
  life.receive({
    name: "priced",
    id: black.id,
    prices: black.asks.map((ask) => ({ ...ask, answer: priceOf(50) })),
  });
  press(life, "enter");
  assert.equal(life.session.state.name, "job", "without a price there is nothing to say yes to");
  life.receive({
    name: "priced",
    id: colour.id,
    prices: colour.asks.map((ask) => ({ ...ask, answer: priceOf(400) })),
  });
  press(life, "enter");
  const order = life.asked.at(-1);
  assert.ok(order?.name === "release" && order.order.shown === 400 && order.order.ticket.color === "auto");
});

test("jobs released together print one at a time, oldest first, each with its own result", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const first = life.asked.at(-1);
  assert.ok(first?.name === "release" && first.order.job === "amelie-job-1");
  assert.equal(life.released, 1, "the second waits for the first");
  life.receive({ name: "failed", id: first.id, problem: refuse("printer-busy") });
  const second = life.asked.at(-1);
  assert.ok(second?.name === "release" && second.order.job === "amelie-job-2");
  life.receive({
    name: "ended",
    id: second.id,
    settled: { charged: money(60), refunded: money(40), impressions: 1, verified: true, heldAgain: false },
  });
  const screen = buildScreen(life.session, life.now);
  assert.ok(screen.state === "result");
  assert.deepEqual(
    screen.ended.map(({ waits, charged }) => [waits, charged]),
    [
      [true, undefined],
      [false, 60],
    ],
  );
  assert.equal(life.released, 2);
});

test("the result gives the price of a job that the establishment pays", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const printed = { charged: money(0), refunded: money(0), impressions: 1, verified: true, heldAgain: false };
  for (const paid of [{ price: money(300) }, { charged: money(60) }]) {
    const asked = life.asked.at(-1);
    assert.ok(asked?.name === "release");
    life.receive({ name: "ended", id: asked.id, settled: { ...printed, ...paid } });
  }
  assert.partialDeepStrictEqual(buildScreen(life.session, life.now), { state: "result", charged: 360 });
});

test("a terminal ignores job prices that arrive late for the previous sign-in, and waits for those of the current one", () => {
  const life = new TerminalSimulation();
  const open = (number: string): number => {
    life.now += 5_000;
    life.receive({ name: "card", number });
    life.receive({ name: "known", id: life.lastId, person: people[number] as Person });
    life.receive({ name: "listed", id: life.lastId, jobs: [buildJob("amelie", 1)] });
    return life.lastId;
  };
  const before = open("card-amelie");
  const now = open("card-amelie");
  life.receive({ name: "priced", id: before, prices: [] });
  assert.equal(life.session.state.name, "opening");
  life.receive({ name: "priced", id: now, prices: [] });
  assert.equal(life.session.state.name, "list");
});

test("a terminal never shows the credit of the previous card's holder, even if that arrives late", () => {
  const life = new TerminalSimulation();
  const signIn = (number: string): number => {
    life.now += 5_000;
    life.receive({ name: "card", number });
    life.receive({ name: "known", id: life.lastId, person: people[number] as Person });
    return life.lastId;
  };
  const list = (id: number, amount: number): void => {
    const userCredit = {
      balance: money(amount),
      reserved: money(0),
      spendable: money(amount),
      limited: true,
    };
    life.receive({ name: "listed", id, jobs: [], userCredit });
    life.receive({ name: "priced", id: life.lastId, prices: [] });
  };
  const shown = (): number | undefined => {
    const screen = buildScreen(life.session, life.now);
    return "credit" in screen ? screen.credit : undefined;
  };
  const before = signIn("card-robot");
  list(before, 9_000);
  assert.equal(shown(), 9_000);
  const now = signIn("card-amelie");
  list(before, 9_000);
  assert.equal(shown(), undefined);
  list(now, 2_000);
  assert.equal(shown(), 2_000);
});

test("a terminal lists only the user's own held jobs", () => {
  const life = new TerminalSimulation();
  life.receive({ name: "card", number: "card-amelie" });
  life.receive({ name: "known", id: life.lastId, person: people["card-amelie"] as Person });
  const reservation = "r" as ReservationId;
  const jobs = [
    { ...buildJob("amelie", 1), reservation },
    { ...buildJob("amelie", 2), state: "processing" as const },
    { ...buildJob("amelie", 3), state: "completed" as const },
    buildJob("karim", 4),
    buildJob("amelie", 5),
  ];
  life.receive({ name: "listed", id: life.lastId, jobs });
  const { state } = life.session;
  assert.deepEqual("visit" in state && state.visit.rows.map((row) => row.job.number), [5]);
});
