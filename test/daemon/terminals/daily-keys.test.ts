// Tests the sequences of keypad keys that users type out of habit, starting from every screen of a terminal.
// On an unexpected screen, such a sequence must print either what it usually prints, or nothing.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PrinterName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import type { Person, PricedOffer } from "#terminals/job-selection.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import {
  inactivityMs,
  messageReadMs,
  readingMs,
  type StateName,
  type TerminalKey,
} from "#terminals/states-and-timeouts.ts";
import { buildJob, messageOf, people, priceOf } from "./sample-users.ts";
import { TerminalSimulation } from "./terminal-simulation.ts";

const amelie = people["card-amelie"] as Person;
const robot = people["card-robot"] as Person;

/** A user at a terminal whose box answers immediately, except while `slow` is set. */
class Visitor extends TerminalSimulation {
  readonly person: Person;
  readonly messages: readonly Message[];
  waiting: number;
  dearer = false;
  slow = false;
  readonly printed = new Set<JobId>();

  constructor({ person = amelie, documents = 4, messages = [] as readonly Message[] } = {}) {
    super();
    this.person = person;
    this.waiting = documents;
    this.messages = messages;
  }

  get jobs() {
    return Array.from({ length: this.waiting }, (_, place) => buildJob(this.person.id, place + 1)).filter(
      ({ id }) => !this.printed.has(id) && !this.live.has(id),
    );
  }

  get ordered(): readonly JobId[] {
    return this.asked.flatMap((effect) => (effect.name === "release" ? [effect.order.job] : []));
  }

  get at(): StateName {
    return this.session.state.name;
  }

  card(): this {
    this.receive({ name: "card", number: `card-${this.person.id}` });
    return this.settled();
  }

  press(keys: string): this {
    for (const key of keys) {
      this.receive({ name: "key", key: key === "#" ? "enter" : key === "*" ? "back" : (key as TerminalKey) });
      this.settled();
    }
    return this;
  }

  /** Answers all open requests except releases. */
  settled(): this {
    for (const request of this.slow ? [] : this.open.filter(({ name }) => name !== "release")) {
      this.open.splice(this.open.indexOf(request), 1);
      if (!("id" in request)) continue;
      const { id } = request;
      if (request.name === "sign-in-by-card") this.receive({ name: "known", id, person: this.person });
      if (request.name === "list")
        this.receive({ name: "listed", id, jobs: this.jobs, messages: this.messages });
      if (request.name === "activities")
        this.receive({ name: "activities", id, found: [{ name: "P-1" }, { name: "P-2" }], total: 2 });
      if (request.name === "price") {
        const prices = request.asks.map((ask): PricedOffer => ({ ...ask, answer: priceOf(100) }));
        const elsewhere = new Map(
          request.asks.map((ask) => [ask.job, { printer: "ailleurs" as PrinterName, price: money(50) }]),
        );
        this.receive({ name: "priced", id, prices, ...(this.dearer ? { elsewhere } : {}) });
      }
      this.settled();
    }
    return this;
  }

  /** Ends the pending release: the printer accepts the job, or refuses it with `problem`. */
  ends(problem?: ReturnType<typeof refuse>): this {
    const release = this.open.findLast(({ name }) => name === "release");
    assert.ok(release?.name === "release");
    this.open.splice(this.open.indexOf(release), 1);
    this.live.delete(release.order.job);
    if (!problem) this.printed.add(release.order.job);
    const settled = {
      charged: money(100),
      refunded: money(0),
      impressions: 2,
      verified: true,
      heldAgain: false,
    };
    this.receive(
      problem ? { name: "failed", id: release.id, problem } : { name: "ended", id: release.id, settled },
    );
    return this.settled();
  }
}

const withMessages = (...notices: Message["notice"][]) => ({
  messages: notices.map((notice, place) => ({ ...messageOf(amelie.id, notice), id: `${place}` })),
});
const afterWaiting = (visitor: Visitor, ms: number): Visitor => {
  visitor.wait(ms);
  return visitor;
};

/**
 * Ways to bring a simulated user to each terminal screen that a test starts from, with `documents` jobs
 * waiting.
 */
const startingScreens: Readonly<Record<string, (documents: number) => Visitor>> = {
  list: (documents) => new Visitor({ documents }).card(),
  "a message": (documents) => new Visitor({ documents, ...withMessages("info") }).card(),
  "a message to confirm": (documents) => new Visitor({ documents, ...withMessages("confirm") }).card(),
  "a message left standing": (documents) =>
    afterWaiting(new Visitor({ documents, ...withMessages("confirm") }).card(), 2 * messageReadMs),
  "several messages": (documents) =>
    new Visitor({ documents, ...withMessages("info", "confirm", "info") }).card(),
  "a countdown over the list": (documents) => afterWaiting(new Visitor({ documents }).card(), inactivityMs),
  "a countdown over a message": (documents) =>
    afterWaiting(new Visitor({ documents, ...withMessages("confirm") }).card(), inactivityMs),
  "a refusal": (documents) => {
    const visitor = new Visitor({ documents }).card();
    const { session } = visitor;
    assert.ok(session.state.name === "list");
    visitor.session = {
      ...session,
      state: { name: "notice", visit: session.state.visit, problem: refuse("printer-busy") },
    };
    return visitor;
  },
  "the price prompt of an automatic release": (documents) => {
    const visitor = new Visitor({ person: robot, documents });
    visitor.dearer = true;
    return visitor.card();
  },
};

const firstOf = ({ person }: Visitor, documents: number): string => `${person.id}-job-${documents}`;

for (const [screen, begin] of Object.entries(startingScreens)) {
  test(`from the screen "${screen}", "1 # #" prints the first document, "2 # #" the second, "0 # #" all`, () => {
    for (const [keys, meant] of [
      ["1##", [4]],
      ["2##", [3]],
      ["4##", [1]],
      ["12##", [3, 4]],
      ["0##", [1, 2, 3, 4]],
    ] as const) {
      const visitor = begin(4).press(keys);
      while (visitor.open.some(({ name }) => name === "release")) visitor.ends();
      assert.deepEqual(
        visitor.ordered,
        meant.map((place) => `${visitor.person.id}-job-${place}`),
        keys,
      );
    }
  });

  test(`from the screen "${screen}", "# #" prints the only document`, () => {
    const visitor = begin(1).press("##");
    assert.deepEqual(visitor.ordered, [firstOf(visitor, 1)]);
  });
}

test("with several jobs listed, the # key alone prints none and explains how to choose", () => {
  for (const [screen, begin] of Object.entries(startingScreens)) {
    if (screen.startsWith("the price prompt")) continue;
    const visitor = begin(4).press("#####");
    assert.deepEqual([visitor.ordered, visitor.at], [[], "list"], screen);
    const shown = buildScreen(visitor.session, visitor.now);
    assert.ok(shown.state === "list" && shown.unchosen, screen);
  }
});

test("after a print at a terminal, pressing the same keys again prints the next job", () => {
  const visitor = new Visitor().card().press("1##").ends();
  assert.equal(visitor.at, "result");
  visitor.press("1##").ends();
  assert.deepEqual(visitor.ordered, ["amelie-job-4", "amelie-job-3"]);
});

test("only the # key accepts a changed price, and a digit selects from the job list instead", () => {
  const changed = (): Visitor =>
    afterWaiting(
      new Visitor()
        .card()
        .press("1##")
        .ends(refuse("price-changed", { total: money(300) })),
      readingMs,
    );
  assert.equal(changed().at, "price-changed");
  const accepted = changed().press("#");
  assert.deepEqual(accepted.ordered, ["amelie-job-4", "amelie-job-4"]);
  const other = changed().press("2");
  assert.equal(other.at, "list");
  assert.deepEqual(other.press("##").ordered, ["amelie-job-4", "amelie-job-3"]);
});

test("on a keypad, # confirms a rule's prompt, a digit picks a billing code and * leaves the job held", () => {
  const request = (problem: Refusal): Visitor =>
    afterWaiting(new Visitor().card().press("1##").ends(problem), readingMs);
  const rule = refuse("rule-asks", { total: money(300), message: "More than ten pages?" });
  assert.equal(request(rule).at, "question");
  assert.deepEqual(request(rule).press("1").ordered, ["amelie-job-4"], "a digit is no yes");
  assert.deepEqual(request(rule).press("#").ordered, ["amelie-job-4", "amelie-job-4"]);
  const activity = refuse("activity-needed");
  assert.deepEqual(request(activity).press("3#").ordered, ["amelie-job-4"]);
  assert.deepEqual(request(activity).press("2").ordered, ["amelie-job-4", "amelie-job-4"]);
  assert.equal(request(activity).press("*").at, "result");
});

test("keys typed while a terminal looks up a card still select a job, but printing needs another # once the price is shown", () => {
  const visitor = new Visitor(withMessages("info"));
  visitor.slow = true;
  visitor.card().press("1##");
  assert.equal(visitor.at, "checking");
  visitor.slow = false;
  visitor.settled();
  const shown = buildScreen(visitor.session, visitor.now);
  assert.ok(shown.state === "job" && shown.row.job === "amelie-job-4");
  assert.deepEqual(visitor.ordered, []);
  assert.deepEqual(visitor.press("#").ordered, ["amelie-job-4"]);
});

test("keys pressed before a card is refused do not start a sign-in code", () => {
  const visitor = new Visitor();
  visitor.slow = true;
  visitor.card().press("1##");
  const request = visitor.asked.at(-1);
  assert.ok(request?.name === "sign-in-by-card");
  visitor.receive({ name: "failed", id: request.id, problem: refuse("sign-in-failed") });
  assert.equal(visitor.at, "message");
  assert.equal(visitor.asked.length, 1);
});

test("a terminal message counts as read only if shown long enough, and otherwise returns next time", () => {
  const confirmed = (visitor: Visitor): readonly string[] =>
    visitor.asked.flatMap((effect) => (effect.name === "confirm" ? [effect.message] : []));
  assert.deepEqual(confirmed(new Visitor(withMessages("info")).card().press("1")), []);
  assert.deepEqual(
    confirmed(afterWaiting(new Visitor(withMessages("info")).card(), messageReadMs).press("1")),
    ["0"],
  );
  assert.deepEqual(
    confirmed(afterWaiting(new Visitor(withMessages("confirm")).card(), messageReadMs).press("1")),
    [],
    "to confirm takes #",
  );
  assert.deepEqual(
    confirmed(afterWaiting(new Visitor(withMessages("confirm")).card(), messageReadMs).press("#")),
    ["0"],
  );
  const touched = new Visitor(withMessages("confirm", "info")).card();
  touched.receive({ name: "read", message: "1" });
  assert.deepEqual(confirmed(touched), [], "a touch names the message it was for");
  touched.receive({ name: "read", message: "0" });
  assert.deepEqual(confirmed(touched), ["0"]);
});
