// Tests that a list of payments or gifts is booked once, that opening balances are never doubled, and that the
// sums of every import add up.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashUserIdentifiers } from "#books/personal-data/erased-people.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { ImportPreview } from "#features/lists/routes/imports.ts";
import { type ServedBox, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { operator as by } from "#test/daemon/state/school.ts";

const euro = 10_000;
const march = "lea;7\npaul;8";
const withHeader = (rows: string): string => `login;credit\n${rows}`;

/** Imports rows, and checks that the sums add up. `split` is booked, booked already and refused. */
async function send({ web }: ServedBox, rows: string, query = "creditAs=taken") {
  const answer: ImportPreview & { id: string } = await must(web, `POST /imports?${query}`, withHeader(rows));
  const { listed, booked, already, refused, before, after } = answer.credit ?? assert.fail("no sums");
  assert.deepEqual([listed, after], [booked + already + refused, before + booked]);
  const split = [booked, already, refused].map((sum) => sum / euro);
  return { ...answer, split, refusedRows: answer.refused.map(({ row }) => row) };
}

const readBalances = ({ web }: ServedBox, logins = ["lea", "paul"]): Promise<number[]> =>
  Promise.all(logins.map(async (login) => (await must(web, `GET /users/${login}`)).balance / euro));

async function startWithPeople(...withoutCredit: readonly string[]): Promise<ServedBox> {
  const it = await startTestApi();
  await send(it, "lea;5\npaul;5", "creditAs=carried-over");
  for (const login of withoutCredit) await must(it.web, "POST /imports", `login\n${login}`);
  return it;
}

for (const origin of ["taken", "offered"])
  test(`a list of credit that is ${origin} is booked once for existing people, however it is written`, async () => {
    await using it = await startWithPeople();
    const query = `creditAs=${origin}`;
    const first = await send(it, march, query);
    assert.deepEqual([first.split, first.credit?.after], [[15, 0, 0], 25 * euro]);
    const rewritten = '\ufeffMontant,Identifiant\r\n"8,00 €",PAUL\r\n7.0,lea\r\n';
    const { bookedAlready } = await must(it.web, `POST /imports?${query}`, rewritten);
    assert.partialDeepStrictEqual(bookedAlready, [{ login: "paul" }, { login: "lea" }]);
    assert.deepEqual((await send(it, march, "from=papercut")).split, [0, 15, 0]);
    assert.equal((await must(it.web, "GET /users/lea")).own, (origin === "taken" ? 12 : 5) * euro);
    assert.deepEqual(await must(it.web, `DELETE /imports/${first.id}`), { undone: 2, kept: 0 });
    assert.deepEqual(await readBalances(it), [5, 5]);
    assert.deepEqual((await send(it, march, query)).split, [15, 0, 0]);
    assert.deepEqual(await readBalances(it), [12, 13]);
  });

test("an equal list is booked once more for each named occasion", async () => {
  await using it = await startWithPeople();
  await send(it, march);
  for (const name of ["April", "april", "May"]) await send(it, march, `creditAs=taken&again=${name}`);
  assert.deepEqual(await readBalances(it), [26, 29]);
});

test("a corrected or extended list books only its new rows, and another list is booked whole", async () => {
  await using it = await startWithPeople("zoe");
  const faulty = await send(it, "lea;7\npaul;eight");
  assert.deepEqual([faulty.split, faulty.credit?.unreadable], [[7, 0, 0], 1]);
  assert.deepEqual((await send(it, march)).split, [8, 7, 0]);
  const preview = await must(it.web, "POST /imports/preview?creditAs=taken", withHeader(`${march}\nzoe;3`));
  const longer = await send(it, `${march}\nzoe;3`);
  assert.deepEqual(longer.credit, preview.credit);
  assert.deepEqual(longer.split, [3, 15, 0]);
  assert.deepEqual((await send(it, march)).split, [0, 15, 0]);
  const other = await send(it, `${march}\nzoe;4`);
  assert.deepEqual([other.split, other.overlap], [[0, 15, 4], 2]);
  assert.deepEqual((await send(it, "lea;7")).split, [7, 0, 0]);
});

test("two payments of one person are booked, and each amount that is left out is named and counted", async () => {
  await using it = await startWithPeople();
  const { split, refusedRows, credit } = await send(
    it,
    "lea;7\nlea;2\nlea;7\npaul;-1\n;4\nzoe;20000\nTotal;20019",
  );
  assert.deepEqual(split, [9, 0, 20_010]);
  assert.deepEqual(refusedRows, [4, 5, 6, 7, 8]);
  assert.deepEqual([credit?.before, await readBalances(it)], [5 * euro, [14, 5]]);
});

test("a list that was interrupted, and is then sent twice at once, is booked and reported once", async (t) => {
  await using it = await startWithPeople();
  const { accounting } = it.box.deps;
  const execute = accounting.execute.bind(accounting);
  let payments = 0;
  const failing = t.mock.method(accounting, "execute", (...args: Parameters<typeof execute>) =>
    args[0].name === "top-up" && ++payments > 1 ? Promise.reject(new Error("power cut")) : execute(...args),
  );
  const post = () => ask(it.web, "POST /imports?creditAs=taken", withHeader(march));
  assert.equal((await post()).status, 500);
  failing.mock.restore();
  const answers = await Promise.all([post(), post()]);
  assert.deepEqual(answers.map(({ json }) => json.credit.booked / euro).sort(), [0, 8]);
  assert.deepEqual(await readBalances(it), [12, 13]);
});

test("opening balances are not doubled under another product, and a changed one is refused by name", async () => {
  await using it = await startWithPeople();
  assert.deepEqual((await send(it, "lea;5\npaul;5", "from=gespage")).split, [0, 10, 0]);
  const { split, refused } = await send(it, "lea;5\npaul;6\nzoe;2", "creditAs=carried-over");
  assert.deepEqual(split, [2, 5, 6]);
  assert.match(refused[0]?.why ?? "", /paul already got another opening balance/);
});

test("a repeated list does not bring back a closed account, but a newcomer gets their own amount", async () => {
  await using it = await startWithPeople("zoe", "noe");
  await send(it, `${march}\nzoe;3`);
  await must(it.web, "DELETE /users/paul");
  for (const again of [await send(it, `${march}\nzoe;3`), await send(it, "lea;5\npaul;5", "")])
    assert.deepEqual([again.added, again.credited, again.refusedRows], [0, 0, [3]]);
  assert.deepEqual((await send(it, "lea;7\nzoe;3\nnoe;8")).split, [8, 10, 0]);
});

test("a large list of payments waits for an approval, and so does booking it again", async () => {
  await using site = await startWithTwoAdministrators();
  await must(site.it.web, "POST /imports", "login\nlea\npaul");
  await send(site.it, march);
  await site.switchOnApprovals();
  const post = async (query = ""): Promise<string | undefined> =>
    (await ask(site.boss, `POST /imports?creditAs=taken${query}`, withHeader("lea;15\npaul;15"))).json.code;
  for (const query of ["", "&again=May"]) {
    assert.equal(await post(query), "approval-needed");
    await site.judge(site.other);
    assert.equal(await post(query), undefined);
  }
  assert.deepEqual(await readBalances(site.it), [37, 38]);
});

test("a list with one amount changed is not booked again under another name or none, until it is called new money", async () => {
  for (const [first, second] of [
    ["", ""],
    ["&name=March", "&name=Fixed"],
    ["", "&name=Fixed"],
    ["&name=March", ""],
  ]) {
    await using it = await startWithPeople("zoe");
    await send(it, `zoe;3\n${march}`, `creditAs=taken${first}`);
    const changed = await send(it, `zoe;4\n${march}`, `creditAs=taken${second}`);
    assert.deepEqual([changed.split, changed.refusedRows], [[0, 15, 4], [2]], `${first} ${second}`);
    const mistyped = await send(it, `zoee;3\n${march}`, `creditAs=taken${second}`);
    assert.deepEqual([mistyped.split, mistyped.added], [[0, 15, 3], 0]);
    assert.deepEqual(
      (await send(it, `zoe;4\n${march}`, `creditAs=taken${second}&again=April`)).split,
      [19, 0, 0],
    );
  }
});

test("a much longer list warns that it contains an earlier one", async () => {
  await using it = await startWithPeople("zoe", "noe");
  await send(it, march);
  assert.equal((await send(it, `${march}\nzoe;3\nnoe;4`)).overlap, 2);
});

const idOf = ({ box }: ServedBox, login: string): UserId =>
  box.deps.accounting.query({ name: "user-by-login", login })?.id ?? assert.fail("no account");

test("a list of payments that an earlier release booked pays only those whom it skipped", async () => {
  await using it = await startWithPeople();
  await must(it.web, "POST /imports", "login;name\nzoe;Zoe");
  const user = idOf(it, "zoe");
  const id = `opening.list.${user}.1` as CommandId;
  it.box.world.now += 60_000;
  it.box.world.must({ name: "top-up", by, id, user, amount: money(3 * euro), reason: "Opening credit" });
  assert.deepEqual((await send(it, `${march}\nzoe;3`)).split, [15, 3, 0]);
  assert.deepEqual((await send(it, `${march}\nzoe;3`)).split, [0, 18, 0]);
  assert.deepEqual((await send(it, "lea;5\npaul;5\nzoe;4")).split, [14, 0, 0]);
});

test("what an erased person got is not taken for a newcomer's, nor given again", async () => {
  await using it = await startWithPeople("zoe", "noe", "eva");
  const give = (rows: string) => send(it, `${march}\n${rows}`, "creditAs=offered");
  await give("zoe;3");
  const user = idOf(it, "zoe");
  await must(it.web, "DELETE /users/zoe");
  const marks = hashUserIdentifiers("salt", { user, logins: ["zoe"], names: [] });
  it.box.world.must({ name: "erase-user", by, user, marks, tokens: [], sessions: [] });
  assert.deepEqual((await give("noe;3")).split, [3, 15, 0]);
  const { split, refusedRows } = await give("noe;3\neva;3\nzoe;3");
  assert.deepEqual([split, refusedRows], [[3, 21, 0], [6]]);
});
