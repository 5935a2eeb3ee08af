// Tests gifts to a selection and to a whole class: their cost, repeats, safeguards and undo.
import assert from "node:assert/strict";
import { test } from "node:test";
import { schoolCalendar } from "#domain/calendar.ts";
import { defaultLastDay } from "#domain/money/credit-origin.ts";
import { isMoneyRow, movementOfRow } from "#domain/money/ledger.ts";
import { dayMs, hourMs } from "#domain/time-units.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { type ServedBox, signInBrowser, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";

const gift = { to: { kind: "group", name: "6A" }, amount: 20_000 };
const order = { ...gift, reason: "Trip" };

async function addClass({ web }: ServedBox): Promise<string[]> {
  const ids: string[] = [];
  for (const [login, site] of [
    ["lina", "north"],
    ["noe", "north"],
    ["zoe", "south"],
  ])
    ids.push((await must(web, "POST /users", { login, site, groups: ["6A"] })).id);
  return ids;
}

/** Returns a user's own money and their whole balance. */
async function readCredit({ web }: ServedBox, login: string): Promise<number[]> {
  const { own, balance } = await must(web, `GET /users/${login}`);
  return [own, balance];
}

const listMovements = ({ box }: ServedBox) => box.world.rows.filter(isMoneyRow).map(movementOfRow);

test("free credit expires at the end of the school year, or of the next one if given from July", () => {
  assert.deepEqual(
    ["2026-09-01", "2027-06-30", "2027-07-01", "2027-08-31"].map((day) =>
      defaultLastDay(Date.parse(day), "UTC", schoolCalendar),
    ),
    ["2027-08-31", "2027-08-31", "2028-08-31", "2028-08-31"],
  );
});

test("a gift of 2.00 to a class is previewed, granted once, and undone without touching paid credit", async () => {
  await using it = await startTestApi();
  const users = await addClass(it);
  const cost = await must(it.web, "POST /gifts/preview", gift);
  assert.deepEqual([cost.people, cost.total, listMovements(it)], [3, 60_000, []]);
  for (const _ of ["first", "repeat"]) {
    const { json } = await ask(it.web, "POST /gifts", { ...order, shown: cost.total }, "one-key-for-both");
    assert.deepEqual([json.done.length, json.total, json.until], [3, 60_000, cost.until]);
  }
  assert.deepEqual(listMovements(it), ["grant", "grant", "grant"]);
  assert.deepEqual(await readCredit(it, "lina"), [0, 20_000]);

  await must(it.web, "POST /users/noe/adjustments", { amount: -5_000, reason: "A lost card" });
  await must(it.web, "POST /users/noe/top-ups", { amount: 50_000, reason: "Cash" });
  const reversal = { users, amount: gift.amount, until: cost.until, reason: "Undone" };
  const { failed } = await must(it.web, "POST /gifts/reversals", reversal);
  assert.deepEqual(
    failed.map(({ name }: { name: string }) => name),
    ["noe"],
  );
  assert.deepEqual(await readCredit(it, "lina"), [0, 0]);
  assert.deepEqual(await readCredit(it, "noe"), [50_000, 65_000]);
});

test("a gift is refused if the class grew since the preview, is empty, or the expiry date has passed", async () => {
  await using it = await startTestApi();
  await addClass(it);
  for (const [change, sentence] of [
    [{ shown: 40_000 }, /the total is now €6\.00/],
    [{ to: { kind: "group", name: "6B" } }, /a group that has members/],
    [{ until: "2001-01-01" }, /today or a later day/],
  ] as const)
    assert.match((await ask(it.web, "POST /gifts", { ...order, ...change })).json.detail, sentence);
  assert.deepEqual(listMovements(it), []);
});

test("giving a class a large total of free credit needs a recent sign-in and a second administrator's approval", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  const users = await addClass(it);
  const cashier = await signInBrowser(it, "cashier", ["cashier"]);
  assert.equal((await ask(cashier, "POST /gifts", order)).status, 403);
  const local = await signInBrowser(it, "local", ["administrator"], { sites: ["north"] });
  assert.equal((await must(local, "POST /gifts/preview", gift)).people, 2);
  assert.equal((await must(local, "POST /gifts", { ...order, to: { users } })).failed.length, 1);
  assert.deepEqual(await readCredit(it, "zoe"), [0, 0]);

  await site.switchOnApprovals();
  assert.equal((await ask(boss, "POST /gifts", { ...order, amount: 100_000 })).json.code, "approval-needed");
  assert.equal(await site.judge(other), undefined);
  assert.deepEqual(await readCredit(it, "zoe"), [0, 100_000]);
  site.skip(hourMs / 3);
  assert.equal((await ask(boss, "POST /gifts", { ...order, amount: 200_000 })).json.code, "proof-needed");
});

test("the CLI gives a class free credit that statements show as a gift, while `topup` stays a payment", async () => {
  await using it = await startTestApi();
  await addClass(it);
  const quoin = async (words: string): Promise<string> =>
    (await runQuoinInProcess([...words.split(" "), "--data", it.data])).stdout;
  assert.match(
    await quoin("grant each group:6A 2 --reason Trip --dry-run"),
    /3 people.*costs €6\.00 at most/,
  );
  assert.match(await quoin("grant each group:6A 2 --reason Trip"), /€6\.00 given to 3 people/);
  await quoin("grant add lina 1 --reason Prize");
  await quoin("topup lina 5 --reason Cash");
  assert.deepEqual(await readCredit(it, "lina"), [50_000, 80_000]);
  assert.match(await quoin("ledger statement lina"), /free credit .*Prize/);
});

test("a new guest's starting credit is recorded as paid by default, or on request as free credit valid for their stay", async () => {
  await using it = await startTestApi();
  const guest = { endsAt: it.box.deps.clock.now() + 800 * dayMs, credit: 20_000 };
  assert.equal((await must(it.web, "POST /guests", guest)).user.own, 20_000);
  const { user } = await must(it.web, "POST /guests", { ...guest, creditAs: "offered" });
  assert.deepEqual([user.own, user.balance], [0, 20_000]);
  assert.ok(Date.parse(user.grants[0].until) > guest.endsAt - 2 * dayMs);
});

test("top-ups recorded by mistake as payments instead of free credit can be reversed once by the operator who entered them", async () => {
  await using it = await startTestApi();
  const users = await addClass(it);
  const paid = { amount: 20_000, reason: "Trip" };
  await ask(it.web, "POST /users/acts", { users, what: { act: "top-up", ...paid } }, "key-of-class");
  await ask(it.web, "POST /users/lina/top-ups", paid, "key-of-lina");
  const undo = async (key: string, caller = it.web): Promise<number> =>
    (await must(caller, "POST /top-ups/reversals", { key, users, reason: "Undone" })).done.length;
  assert.equal(await undo("key-of-class", await signInBrowser(it, "other", ["administrator"])), 0);
  assert.deepEqual(
    [await undo("key-of-class"), await undo("key-of-class"), await undo("key-of-lina")],
    [3, 3, 1],
  );
  assert.deepEqual(listMovements(it), Array(8).fill("top-up"));
  assert.deepEqual(await readCredit(it, "lina"), [0, 0]);
});
