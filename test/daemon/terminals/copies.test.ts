// Tests how a terminal asks for the activity of copies, beside a copier that opens only then.
import assert from "node:assert/strict";
import { test } from "node:test";
import { money } from "../../../daemon/domain/money.ts";
import { readingMs } from "../../../daemon/terminals/states.ts";
import { keysLine } from "../../../daemon/terminals/keys-line.ts";
import { screenOf } from "../../../daemon/terminals/session-screen.ts";
import { textLines } from "../../../daemon/terminals/text.ts";
import { job, people } from "./crowd.ts";
import { Life, press } from "./life.ts";

const reader = { language: "en", currency: "EUR" } as const;
const card = Object.keys(people).find((each) => people[each]?.release === "manual") as string;

/** A person with several activities signs in beside a copier that asks for one. */
function signedIn(documents: number): Life {
  const life = new Life();
  life.hear({ name: "card", number: card });
  const person = people[card] as (typeof people)[string] & object;
  life.hear({ name: "known", id: life.lastId, person });
  const jobs = Array.from({ length: documents }, (_, i) => job(person.id, i + 1));
  const userCredit = { balance: money(1_000), reserved: money(0), spendable: money(1_000), limited: true };
  life.hear({ name: "listed", id: life.lastId, jobs, userCredit, asksCopies: true });
  life.hear({ name: "priced", id: life.lastId, prices: [] });
  return life;
}

const shown = (life: Life): string => textLines(screenOf(life.session, life.now), reader).join(" ");

test("a digit chooses the activity of copies, and leads to the list", () => {
  const life = signedIn(1);
  assert.match(shown(life), /What are your copies for\?/);
  life.hear({
    name: "activities",
    id: life.lastId,
    found: [{ name: "P-1" }, { name: "P-2", title: "Alpes" }],
    total: 2,
  });
  assert.match(shown(life), /1 {2}P-1 .*2 {2}P-2 · Alpes/);
  assert.equal(keysLine(screenOf(life.session, life.now), reader), "1–9 choose   * no copies");
  life.now += readingMs;
  assert.deepEqual(
    life.hear({ name: "key", key: "2" }).filter(({ name }) => name === "copy-for"),
    [{ name: "copy-for", activity: "P-2" }],
  );
  assert.equal(life.session.state.name, "list");
});

test("* leads to the list without copies, and the question does not return", () => {
  const life = signedIn(1);
  const effects = life.hear({ name: "key", key: "back" });
  assert.equal(life.session.state.name, "list");
  assert.ok(effects.every(({ name }) => name !== "copy-for"));
  press(life, "1");
  assert.equal(life.session.state.name, "list");
});
