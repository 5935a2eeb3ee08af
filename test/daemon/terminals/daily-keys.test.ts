// Tests the keys people press every day, at each screen that a terminal can show: they order what they always order, or nothing.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "../../../daemon/domain/ids.ts";
import type { Message } from "../../../daemon/domain/message.ts";
import { money } from "../../../daemon/domain/money.ts";
import { type Refusal, refuse } from "../../../daemon/domain/refusal.ts";
import { screenOf } from "../../../daemon/terminals/session-screen.ts";
import {
  messageReadMs,
  quietMs,
  readingMs,
  type StateName,
  type TerminalKey,
} from "../../../daemon/terminals/states.ts";
import type { Person, PricedOffer } from "../../../daemon/terminals/visit.ts";
import { job, messageOf, people, priceOf } from "./crowd.ts";
import { Life } from "./life.ts";

const amelie = people["card-amelie"] as Person;
const robot = people["card-robot"] as Person;

/** A user at a terminal whose box answers at once, except while `slow`. */
class Visitor extends Life {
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
    return Array.from({ length: this.waiting }, (_, place) => job(this.person.id, place + 1)).filter(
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
    this.hear({ name: "card", number: `card-${this.person.id}` });
    return this.settled();
  }

  press(keys: string): this {
    for (const key of keys) {
      this.hear({ name: "key", key: key === "#" ? "enter" : key === "*" ? "back" : (key as TerminalKey) });
      this.settled();
    }
    return this;
  }

  /** The box answers whatever was asked, but for prints. */
  settled(): this {
    for (const asked of this.slow ? [] : this.open.filter(({ name }) => name !== "release")) {
      this.open.splice(this.open.indexOf(asked), 1);
      if (!("id" in asked)) continue;
      const { id } = asked;
      if (asked.name === "sign-in-by-card") this.hear({ name: "known", id, person: this.person });
      if (asked.name === "list") this.hear({ name: "listed", id, jobs: this.jobs, messages: this.messages });
      if (asked.name === "activities")
        this.hear({ name: "activities", id, found: [{ name: "P-1" }, { name: "P-2" }], total: 2 });
      if (asked.name === "price") {
        const prices = asked.asks.map((ask): PricedOffer => ({ ...ask, answer: priceOf(100) }));
        const elsewhere = new Map(
          asked.asks.map((ask) => [ask.job, { printer: "ailleurs" as never, price: money(50) }]),
        );
        this.hear({ name: "priced", id, prices, ...(this.dearer ? { elsewhere } : {}) });
      }
      this.settled();
    }
    return this;
  }

  /** The printer takes the order under way, or refuses it. */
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
    this.hear(
      problem ? { name: "failed", id: release.id, problem } : { name: "ended", id: release.id, settled },
    );
    return this.settled();
  }
}

const tell = (...notices: Message["notice"][]) => ({
  messages: notices.map((notice, place) => ({ ...messageOf(amelie.id, notice), id: `${place}` })),
});
const later = (visitor: Visitor, ms: number): Visitor => {
  visitor.wait(ms);
  return visitor;
};

/** Screens from which a user begins who has just come, or has just done something else. */
const beginnings: Readonly<Record<string, (documents: number) => Visitor>> = {
  list: (documents) => new Visitor({ documents }).card(),
  "a message": (documents) => new Visitor({ documents, ...tell("info") }).card(),
  "a message to confirm": (documents) => new Visitor({ documents, ...tell("confirm") }).card(),
  "a message left standing": (documents) =>
    later(new Visitor({ documents, ...tell("confirm") }).card(), 2 * messageReadMs),
  "several messages": (documents) => new Visitor({ documents, ...tell("info", "confirm", "info") }).card(),
  "a countdown over the list": (documents) => later(new Visitor({ documents }).card(), quietMs),
  "a countdown over a message": (documents) =>
    later(new Visitor({ documents, ...tell("confirm") }).card(), quietMs),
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
  "the prices of a card that prints by itself": (documents) => {
    const visitor = new Visitor({ person: robot, documents });
    visitor.dearer = true;
    return visitor.card();
  },
};

const firstOf = ({ person }: Visitor, documents: number): string => `${person.id}-job-${documents}`;

for (const [screen, begin] of Object.entries(beginnings)) {
  test(`${screen}: "1 # #" prints the first document, "2 # #" the second, "0 # #" all`, () => {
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

  test(`${screen}: "# #" prints the only document`, () => {
    const visitor = begin(1).press("##");
    assert.deepEqual(visitor.ordered, [firstOf(visitor, 1)]);
  });
}

test("of several documents # alone prints none, however often it is pressed, and says how to choose", () => {
  for (const [screen, begin] of Object.entries(beginnings)) {
    if (screen.startsWith("the prices")) continue;
    const visitor = begin(4).press("#####");
    assert.deepEqual([visitor.ordered, visitor.at], [[], "list"], screen);
    const shown = screenOf(visitor.session, visitor.now);
    assert.ok(shown.state === "list" && shown.unchosen, screen);
  }
});

test("after a print the same keys print the next one", () => {
  const visitor = new Visitor().card().press("1##").ends();
  assert.equal(visitor.at, "result");
  visitor.press("1##").ends();
  assert.deepEqual(visitor.ordered, ["amelie-job-4", "amelie-job-3"]);
});

test("a changed price is accepted by # alone; a digit leaves that document waiting and chooses on the list", () => {
  const changed = (): Visitor =>
    later(
      new Visitor()
        .card()
        .press("1##")
        .ends(refuse("price-changed", { total: 300 })),
      readingMs,
    );
  assert.equal(changed().at, "price-changed");
  const accepted = changed().press("#");
  assert.deepEqual(accepted.ordered, ["amelie-job-4", "amelie-job-4"]);
  const other = changed().press("2");
  assert.equal(other.at, "list");
  assert.deepEqual(other.press("##").ordered, ["amelie-job-4", "amelie-job-3"]);
});

test("what a rule asks is answered by #, an activity by its digit, and * leaves the document waiting", () => {
  const asked = (problem: Refusal): Visitor =>
    later(new Visitor().card().press("1##").ends(problem), readingMs);
  const rule = refuse("rule-asks", { message: "More than ten pages?" });
  assert.equal(asked(rule).at, "question");
  assert.deepEqual(asked(rule).press("1").ordered, ["amelie-job-4"], "a digit is no yes");
  assert.deepEqual(asked(rule).press("#").ordered, ["amelie-job-4", "amelie-job-4"]);
  const activity = refuse("activity-needed");
  assert.deepEqual(asked(activity).press("3#").ordered, ["amelie-job-4"]);
  assert.deepEqual(asked(activity).press("2").ordered, ["amelie-job-4", "amelie-job-4"]);
  assert.equal(asked(activity).press("*").at, "result");
});

test("keys pressed while the box looks up a card are not lost, and accept no price that nobody saw", () => {
  const visitor = new Visitor(tell("info"));
  visitor.slow = true;
  visitor.card().press("1##");
  assert.equal(visitor.at, "checking");
  visitor.slow = false;
  visitor.settled();
  const shown = screenOf(visitor.session, visitor.now);
  assert.ok(shown.state === "job" && shown.row.job === "amelie-job-4");
  assert.deepEqual(visitor.ordered, []);
  assert.deepEqual(visitor.press("#").ordered, ["amelie-job-4"]);
});

test("keys pressed before a card was refused begin no code", () => {
  const visitor = new Visitor();
  visitor.slow = true;
  visitor.card().press("1##");
  const asked = visitor.asked.at(-1);
  assert.ok(asked?.name === "sign-in-by-card");
  visitor.hear({ name: "failed", id: asked.id, problem: refuse("sign-in-failed") });
  assert.equal(visitor.at, "message");
  assert.equal(visitor.asked.length, 1);
});

test("a message counts as read by who had time to read it; the others find it at their next visit", () => {
  const confirmed = (visitor: Visitor): readonly string[] =>
    visitor.asked.flatMap((effect) => (effect.name === "confirm" ? [effect.message] : []));
  assert.deepEqual(confirmed(new Visitor(tell("info")).card().press("1")), []);
  assert.deepEqual(confirmed(later(new Visitor(tell("info")).card(), messageReadMs).press("1")), ["0"]);
  assert.deepEqual(
    confirmed(later(new Visitor(tell("confirm")).card(), messageReadMs).press("1")),
    [],
    "to confirm takes #",
  );
  assert.deepEqual(confirmed(later(new Visitor(tell("confirm")).card(), messageReadMs).press("#")), ["0"]);
  const touched = new Visitor(tell("confirm", "info")).card();
  touched.hear({ name: "read", message: "1" });
  assert.deepEqual(confirmed(touched), [], "a touch names the message it was for");
  touched.hear({ name: "read", message: "0" });
  assert.deepEqual(confirmed(touched), ["0"]);
});
