// Tests that a list of payments or gifts with a name books only the difference when it is sent again.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashUserIdentifiers } from "#books/personal-data/erased-people.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { listVat } from "#domain/money/vat.ts";
import { totalAmount } from "#domain/sum.ts";
import { dayMs } from "#domain/time-units.ts";
import type { ImportPreview } from "#features/lists/routes/imports.ts";
import { type ServedBox, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { operator as by } from "#test/daemon/state/school.ts";

const euro = 10_000;
const march = "creditAs=taken&name=March";
const withHeader = (rows: string): string => `login;amount;date\n${rows}`;

/** Previews and imports rows. `split` is booked, booked already and refused. */
async function send({ web }: ServedBox, rows: string, query = march) {
  const preview = await must(web, `POST /imports/preview?${query}`, withHeader(rows));
  const answer: ImportPreview & { id: string } = await must(web, `POST /imports?${query}`, withHeader(rows));
  assert.deepEqual([preview.credit, preview.refused], [answer.credit, answer.refused]);
  const { booked, already, refused } = answer.credit ?? assert.fail("no sums");
  const reasons = answer.refused.map(({ why }) => why).join("\n");
  return { ...answer, reasons, split: [booked, already, refused].map((sum) => sum / euro) };
}

const readBalances = ({ web }: ServedBox, logins = ["lea", "paul"]): Promise<number[]> =>
  Promise.all(logins.map(async (login) => (await must(web, `GET /users/${login}`)).balance / euro));

const idOf = ({ box }: ServedBox, login: string): UserId =>
  box.deps.accounting.query({ name: "user-by-login", login })?.id ?? assert.fail("no account");

async function startWithPeople(): Promise<ServedBox> {
  const it = await startTestApi();
  await must(it.web, "POST /imports", "login\nlea\npaul\nzoe\nnoe");
  return it;
}

for (const [origin, account] of [
  ["taken", "cash"],
  ["offered", "grants"],
])
  test(`a corrected list of credit that is ${origin} books more, less, a new row and a row that is gone`, async () => {
    await using it = await startWithPeople();
    const query = `creditAs=${origin}&name=`;
    await send(it, "lea;7\npaul;8\nzoe;3", `${query}Mars%20%C3%A9t%C3%A9`);
    const second = await send(it, "lea;9\npaul;5\nnoe;1", `${query}mars%20%20ETE`);
    assert.deepEqual(second.split, [-3, 18, 0]);
    assert.deepEqual(
      second.corrected?.map(({ login, before, after }) => `${login} ${before / euro} ${after / euro}`),
      ["zoe 3 0", "lea 7 9", "paul 8 5"],
    );
    assert.deepEqual((await send(it, "lea;1\npaul;4\nnoe;1", `${query}mars%20ete`)).split, [-9, 15, 0]);
    assert.deepEqual((await send(it, "lea;1\npaul;4\nnoe;1", `${query}mars%20ete`)).split, [0, 6, 0]);
    assert.deepEqual((await send(it, "lea;1\npaul;4\nnoe;1", `${query}April&again=April`)).split, [6, 0, 0]);
    assert.deepEqual(await readBalances(it, ["lea", "paul", "zoe", "noe"]), [2, 8, 0, 2]);
    const accounts = it.box.world.rows.filter(isMoneyRow).map(({ legs }) => legs[1]?.account);
    assert.deepEqual([...new Set(accounts)], [account]);
    assert.deepEqual(it.box.world.breaches(), []);
  });

test("a payment that is taken back in parts returns all its VAT, at the rate of its day", async () => {
  await using it = await startWithPeople();
  const { world } = it.box;
  const readVat = (): number => totalAmount(world.rows.filter(isMoneyRow).flatMap(listVat));
  world.must({ name: "set-vat", by, vat: { due: "payment", permille: 200 } });
  await send(it, "lea;12");
  world.must({ name: "set-vat", by, vat: { due: "payment", permille: 100 } });
  await send(it, "lea;23");
  assert.equal(readVat(), 3 * euro);
  await send(it, "lea;6");
  assert.equal(readVat(), euro);
  for (const amount of ["4.99", "0.01", "0"]) await send(it, `lea;${amount}`);
  assert.deepEqual([readVat(), await readBalances(it, ["lea"]), world.breaches()], [0, [0], []]);
});

test("two equal payments on different days are booked, and a row that stands twice is refused", async () => {
  await using it = await startWithPeople();
  const { split, refused } = await send(it, "lea;2;2026-03-01\nlea;2;2026-03-08\nlea;2;2026-03-08");
  assert.deepEqual([split, refused.map(({ row }) => row)], [[4, 0, 2], [4]]);
});

test("nothing is taken back for a refused row, nor what has been spent", async () => {
  await using it = await startWithPeople();
  await send(it, "lea;7\npaul;8");
  assert.match((await send(it, "lea;6\npaul;eight")).reasons, /Nothing is taken back from paul/);
  assert.match((await send(it, "lea;5\n;8")).reasons, /from paul.*from lea/s);
  assert.deepEqual(await readBalances(it), [6, 8]);
  const spending = { by, id: "spent" as CommandId, user: idOf(it, "paul"), reason: "prints" };
  it.box.world.must({ name: "adjust", ...spending, amount: money(-6 * euro) });
  assert.match((await send(it, "lea;6\npaul;5")).reasons, /Too little credit is left .* paul/);
  assert.deepEqual((await send(it, "lea;6\npaul;6")).split, [-2, 14, 0]);
});

test("an equal list is not booked under another name or none, unless it is new money or a month later", async (t) => {
  await using it = await startWithPeople();
  const rows = "lea;7\npaul;8";
  const split = async (query: string, list = rows) => (await send(it, list, `creditAs=taken&${query}`)).split;
  const first = await send(it, rows);
  for (const query of ["name=Cheques", ""]) assert.deepEqual(await split(query), [0, 15, 0]);
  await must(it.web, `DELETE /imports/${first.id}`);
  assert.deepEqual(await split("name=Cheques"), [15, 0, 0]);
  assert.deepEqual(await split("name=Cash&again=Cash"), [15, 0, 0]);
  assert.deepEqual(await split("name=Cash&again=Cash"), [0, 15, 0]);
  assert.deepEqual(await split("name=Part", "lea;7"), [7, 0, 0]);
  await split("", "zoe;3");
  assert.deepEqual(await split("name=Late", "zoe;3"), [0, 3, 0]);
  const { clock } = it.box.deps;
  const nextMonth = clock.now() + 28 * dayMs;
  t.mock.method(clock, "now", () => nextMonth);
  assert.equal(
    (await must(it.socket, "POST /imports?creditAs=taken&name=April", withHeader(rows))).credited,
    2,
  );
});

test("a mistyped login opens no account and takes nothing back, unless the operator calls it a new person", async () => {
  await using it = await startWithPeople();
  const typo = await send(it, "lea;7\npual;8");
  assert.deepEqual([typo.added, typo.split, typo.toCheck?.[0]?.kind], [0, [7, 0, 8], "doubt"]);
  assert.match(typo.reasons, /There is no account pual/);
  await send(it, "lea;7\npaul;8");
  assert.equal((await send(it, "lae;7\npaul;8")).added, 0);
  await send(it, "lea;7\npaul;8\neva;2", `${march}&same=4=`);
  assert.deepEqual(await readBalances(it, ["lea", "paul", "eva"]), [7, 8, 2]);
});

test("a list of gifts adds its people only if it names mostly new ones", async () => {
  await using it = await startWithPeople();
  const countAdded = async (name: string, rows: string): Promise<number> =>
    (await must(it.web, `POST /imports?creditAs=offered&name=${name}`, `login;name;amount\n${rows}`)).added;
  assert.equal(await countAdded("Prize", "pual;Paul Roux;5"), 0);
  assert.equal(await countAdded("Welcome", "eva;Eva Cole;2\nian;Ian Gray;2"), 2);
});

test("a name is refused without amounts, for balances, and for a list of the other kind", async () => {
  await using it = await startWithPeople();
  await send(it, "lea;7");
  for (const [query, list, detail] of [
    [march, "login;name\nlea;Léa", /no column is known to hold the amounts/],
    ["name=March", withHeader("lea;7"), /only payments and gifts/],
    ["creditAs=offered&name=March", withHeader("lea;7"), /other kind/],
  ] as const)
    assert.match((await ask(it.web, `POST /imports?${query}`, list)).json.detail, detail);
  assert.deepEqual(await readBalances(it, ["lea"]), [7]);
});

test("corrections are undone from the last to the first", async () => {
  await using it = await startWithPeople();
  await must(it.web, "POST /imports", "login\nlea\npaul");
  const first = await send(it, "lea;7\npaul;8");
  const second = await send(it, "lea;9");
  assert.deepEqual(await must(it.web, `DELETE /imports/${first.id}?login=lea`), {
    undone: 0,
    kept: 1,
    keptPeople: [{ login: "lea", name: "lea", why: "changed" }],
  });
  assert.deepEqual(await must(it.web, `DELETE /imports/${second.id}`), { undone: 2, kept: 0 });
  assert.deepEqual(await readBalances(it), [7, 8]);
  await must(it.web, `DELETE /imports/${first.id}`);
  assert.deepEqual(await readBalances(it), [7, 0]);
});

test("a correction that was interrupted is completed, and of two at once each person gets one", async (t) => {
  await using it = await startWithPeople();
  await send(it, "lea;7\npaul;8");
  const { accounting } = it.box.deps;
  const execute = accounting.execute.bind(accounting);
  const failing = t.mock.method(accounting, "execute", (...args: Parameters<typeof execute>) =>
    args[0].name === "top-up" ? Promise.reject(new Error("power cut")) : execute(...args),
  );
  const post = (rows: string) => ask(it.web, `POST /imports?${march}`, withHeader(rows));
  assert.equal((await post("lea;5\npaul;9")).status, 500);
  failing.mock.restore();
  assert.deepEqual((await send(it, "lea;5\npaul;9")).split, [1, 13, 0]);
  // Hold back the commands of both imports until each has read the ledger, so that they race.
  const { promise: bothRead, resolve } = Promise.withResolvers<void>();
  let commands = 0;
  t.mock.method(accounting, "execute", async (...args: Parameters<typeof execute>) => {
    if (++commands === 4) resolve();
    await bothRead;
    return execute(...args);
  });
  const answers = await Promise.all([post("lea;6\npaul;1"), post("lea;6\npaul;2")]);
  const [lea, paul] = await readBalances(it);
  assert.ok(lea === 6 && (paul === 1 || paul === 2), `${lea} ${paul}`);
  assert.match(answers.flatMap(({ json }) => json.refused)[0].why, /paul could not be booked now/);
});

test("the row of a closed, erased or renamed person neither adds them again nor pays them again", async () => {
  await using it = await startWithPeople();
  const query = "creditAs=offered&name=Prizes";
  const rows = "lea;7\npaul;8\nzoe;3";
  await send(it, rows, query);
  const user = idOf(it, "zoe");
  for (const login of ["paul", "zoe"]) await must(it.web, `DELETE /users/${login}`);
  const marks = hashUserIdentifiers("salt", { user, logins: ["zoe"], names: [] });
  it.box.world.must({ name: "erase-user", by, user, marks, tokens: [], sessions: [] });
  await must(it.web, "PATCH /users/lea", { login: "lea.roy" });
  const again = await send(it, `${rows}\nnoe;3`, query);
  assert.deepEqual([again.added, again.split, again.refused.length], [0, [3, 18, 0], 2]);
});

test("a preview says that an import will wait for an approval, which only the difference needs", async () => {
  await using site = await startWithTwoAdministrators();
  await must(site.it.web, "POST /imports", "login\nlea\npaul");
  await send(site.it, "lea;15\npaul;15");
  await site.switchOnApprovals();
  for (const [rows, needsApproval, code] of [
    ["lea;16\npaul;15", undefined, undefined],
    ["lea;31\npaul;30", true, "approval-needed"],
  ] as const) {
    const preview = await must(site.boss, `POST /imports/preview?${march}`, withHeader(rows));
    const { json } = await ask(site.boss, `POST /imports?${march}`, withHeader(rows));
    assert.deepEqual([preview.needsApproval, preview.refused, json.code], [needsApproval, [], code]);
  }
});
