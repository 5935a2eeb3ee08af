// Tests the question about a directory's entry that was deleted and made again, and what its answers do.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { SourceName, UserId } from "#domain/ids.ts";
import { currentAddressOf } from "#domain/people/user.ts";
import { maxDoubts } from "#domain/people/user-source.ts";
import { dayMs } from "#domain/time-units.ts";
import type { SourceView } from "#features/directories/routes/sources.ts";
import type { ConsequencesView } from "#http/schemas/consequences.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { operator } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import {
  type LdapScript,
  type ScriptedEntry,
  startScriptedLdap,
} from "#test/fakes/directories/scripted-ldap.ts";
import { until } from "#test/runner/deadline.ts";

type Run = NonNullable<SourceView["run"]>;

const entry = (id: string, uid: string, more: object = {}): ScriptedEntry => ({
  dn: `uid=${uid},dc=school`,
  entryUUID: id,
  uid,
  displayName: uid.toUpperCase(),
  ...more,
});
const [mail, card] = [{ mail: "zoe@school.example" }, { employeeNumber: "04A1B2C3" }];
const zoe = entry("old", "zoe", { ...mail, ...card });

/** Zoé, who has 3.00 and a card, and Léo come from a directory. */
async function setUp(t: TestContext, first: readonly ScriptedEntry[] = [zoe]) {
  const site = await startWithTwoAdministrators();
  const { it, boss } = site;
  const script: LdapScript = { pages: [] };
  const server = await startScriptedLdap(script);
  t.after(async () => {
    await it[Symbol.asyncDispose]();
    server[Symbol.dispose]();
  });
  const attributes = { cards: "employeeNumber", disabled: "nsAccountLock" };
  const directory = {
    address: server.address,
    startTls: false,
    base: "dc=school",
    preset: "openldap",
    attributes,
  };
  await must(boss, "PUT /sources/school", { directory });
  const fetchRun = async (): Promise<Run> => (await must(it.socket, "GET /sources/school")).source.run;
  const run = async (body: object): Promise<Run> => {
    await must(it.socket, "POST /sources/school/runs", body);
    return until("the run's end", () => fetchRun().then((run) => (run.endedAt ? run : undefined)));
  };
  const read = (entries: readonly ScriptedEntry[], body: object = {}): Promise<Run> => {
    script.pages = [[entry("leo", "leo"), ...entries]];
    return run(body);
  };
  await read(first);
  await must(it.socket, "POST /users/zoe/top-ups", { amount: 30_000, reason: "cash" });
  const describe = async (login: string): Promise<{ id: UserId; balance: number; cards: number }> => {
    const { id, balance, cards } = await must(it.socket, `GET /users/${login}`);
    return { id, balance, cards };
  };
  const before = await describe("zoe");
  const toAnswer = (isSame: boolean) => ({ answer: { kind: "person", name: before.id, isSame } });
  const preview = async (isSame: boolean): Promise<string[]> => {
    const path = "/api/v1/previews/sources/school/runs";
    const options = { body: toAnswer(isSame), headers: { "accept-language": "en" } };
    const { json, text } = await requestApi(it.socket, "POST", path, options);
    const { harms = assert.fail(text), lines }: ConsequencesView = json;
    return [...harms, ...lines].map(({ sentence }) => sentence);
  };
  const findOld = () => it.box.deps.accounting.query({ name: "user", id: before.id });
  const findAddress = () => currentAddressOf(findOld(), 0, it.box.deps.accounting.query({ name: "sources" }));
  const answer = (isSame: boolean) => run(toAnswer(isSame));
  return {
    ...site,
    script,
    read,
    fetchRun,
    describe,
    before,
    toAnswer,
    answer,
    preview,
    findOld,
    findAddress,
  };
}

const remade = {
  login: entry("new", "zoe", card),
  email: entry("new", "zlang", { ...mail, ...card }),
};
const newHire = entry("new", "walt", card);

for (const [shares, again] of Object.entries(remade))
  test(`a person whose entry is made again with the same ${shares} keeps the account, and has the card again after a yes`, async (t) => {
    const { read, describe, before, answer, findOld, findAddress } = await setUp(t);
    // A reading of changes sees the new entry, and not the deletion.
    for (const full of [false, false, true]) {
      const { doubts, counts } = await read([again], { full });
      assert.partialDeepStrictEqual(doubts, [
        { kind: "person", entry: { login: "zoe", shares, hasLeft: false } },
      ]);
      assert.deepEqual([counts?.added, counts?.left, await describe("zoe")], [0, 0, { ...before, cards: 0 }]);
    }
    assert.equal(findAddress(), undefined, "the mailbox may be a stranger's");
    assert.equal((await answer(true)).doubts, undefined);
    assert.deepEqual(await describe(String(again["uid"])), before);
    assert.deepEqual(
      findOld()?.sources?.map(({ id, successor }) => [id, successor]),
      [["new", undefined]],
    );
    assert.partialDeepStrictEqual(await read([again]), { counts: { added: 0, changed: 0, left: 0 } });
  });

test("somebody who comes back after their account was joined gets a new one, and their login's documents", async (t) => {
  const { it, read, describe, before } = await setUp(t);
  const { world, deps } = it.box;
  const findSender = (): UserId | undefined => {
    const match = deps.accounting.query({ name: "sent-name", sent: "zoe" });
    return match.fits === "one" ? match.user.id : undefined;
  };
  await read([{ ...zoe, nsAccountLock: "true" }], { full: true });
  const leo = (await describe("leo")).id;
  world.must({ name: "join-users", by: operator, from: before.id, into: leo });
  assert.equal(findSender(), leo);
  assert.partialDeepStrictEqual(await read([zoe], { full: true }), { counts: { added: 1 } });
  const { id, balance, cards } = await describe("zoe");
  assert.ok(id !== before.id && id !== leo);
  assert.deepEqual([findSender(), balance, cards, (await describe("leo")).balance], [id, 0, 1, 30_000]);
  assert.partialDeepStrictEqual(await read([zoe], { full: true }), { counts: { added: 0, changed: 0 } });
  assert.partialDeepStrictEqual(await read([], { full: true }), { counts: { left: 1 } });
  assert.deepEqual(world.breaches(), []);
});

test("a no closes the old account with its money, as its preview says, and is not asked again", async (t) => {
  const { it, read, describe, before, answer, preview, findOld } = await setUp(t);
  await read([remade.email]);
  const { revision } = it.box.deps.accounting;
  assert.partialDeepStrictEqual(await preview(true), ["1 person changes login"]);
  assert.doesNotMatch((await preview(true)).join(), /closed|arrives/);
  assert.partialDeepStrictEqual(await preview(false), [
    "€3.00 would be left in a closed account",
    "1 person arrives",
  ]);
  assert.equal(it.box.deps.accounting.revision, revision);
  assert.equal((await answer(false)).doubts, undefined);
  const { id, ...after } = await describe("zlang");
  assert.deepEqual([id === before.id, after, findOld()?.closed], [false, { balance: 0, cards: 1 }, true]);
  assert.doesNotMatch(JSON.stringify(findOld()), /zlang/i);
  assert.equal((await read([remade.email])).doubts, undefined);
});

test("an entry that comes after the old one has left gets an account, to which a yes brings the money", async (t) => {
  const { read, describe, answer, preview } = await setUp(t);
  await read([]);
  await read([remade.login]);
  assert.partialDeepStrictEqual((await read([remade.login])).doubts, [{ entry: { hasLeft: true } }]);
  assert.partialDeepStrictEqual(await describe("zoe"), { balance: 0, cards: 1 });
  assert.match((await preview(true)).join(), /credit changes/);
  assert.equal((await answer(true)).doubts, undefined);
  assert.partialDeepStrictEqual(await describe("zoe"), { balance: 30_000, cards: 1 });
  assert.equal((await read([remade.login])).doubts, undefined);
});

test("an entry that came before the old one goes is asked about then, and a yes joins the two accounts", async (t) => {
  const { read, skip, describe, before, answer, preview } = await setUp(t);
  skip(dayMs);
  assert.equal((await read([zoe, remade.email])).doubts, undefined);
  assert.partialDeepStrictEqual((await read([remade.email])).doubts, [{ entry: { shares: "email" } }]);
  assert.deepEqual(await describe("zoe"), { ...before, cards: 0 });
  assert.doesNotMatch((await preview(true)).join(), /would be left/);
  assert.equal((await answer(true)).doubts, undefined);
  assert.partialDeepStrictEqual(await describe("zlang"), { balance: 30_000, cards: 1 });
  assert.equal((await read([remade.email])).doubts, undefined);
});

const leavers = { deleted: [], disabled: [{ ...zoe, nsAccountLock: "true" }] };

for (const [how, left] of Object.entries(leavers))
  test(`the card of a ${how} entry goes to a new hire without a question`, async (t) => {
    const { read, describe, findOld } = await setUp(t);
    assert.equal((await read([...left, newHire], { full: false })).doubts, undefined);
    assert.partialDeepStrictEqual(
      [await describe("walt"), findOld()],
      [{ balance: 0, cards: 1 }, { closed: true }],
    );
  });

test("a reading of changes gives a deleted entry's card to somebody who was there before", async (t) => {
  const { read, describe, findOld } = await setUp(t, [zoe, entry("new", "walt")]);
  assert.equal((await read([newHire], { full: false })).doubts, undefined);
  assert.deepEqual([(await describe("walt")).cards, findOld()?.closed], [1, true]);
});

test("a login that is given again months later raises no question", async (t) => {
  const { read, skip } = await setUp(t);
  await read([]);
  skip(100 * dayMs);
  assert.equal((await read([remade.login])).doubts, undefined);
});

test("the question ends when the old entry is back, and one that is restored after a yes gets a new account", async (t) => {
  const { read, describe, before, answer, findAddress } = await setUp(t);
  await read([remade.login]);
  assert.equal((await read([zoe])).doubts, undefined);
  assert.deepEqual([findAddress(), await describe("zoe")], [mail.mail, before]);
  await read([remade.email]);
  await answer(true);
  await read([remade.email, entry("old", "restored")]);
  assert.deepEqual(await describe("zlang"), before);
  assert.partialDeepStrictEqual(await describe("restored"), { balance: 0, cards: 0 });
});

const many = (id: string) => Array.from({ length: maxDoubts + 2 }, (_, n) => entry(`${id}${n}`, `p${n}`));

test("entries for which no question has room are not closed without a confirmation", async (t) => {
  const { read } = await setUp(t, [zoe, ...many("old")]);
  const { doubts, awaits, counts } = await read([zoe, ...many("new")]);
  assert.deepEqual([doubts?.length, awaits, counts?.added, counts?.left], [maxDoubts, 2, 0, 0]);
  const confirmed = await read([zoe, ...many("new")], { leavers: 2 });
  assert.deepEqual([confirmed.doubts?.length, confirmed.counts?.left], [maxDoubts + 2, 2]);
});

test("closed accounts for which no question has room are listed, and new questions push no earlier one out", async (t) => {
  const { it, read } = await setUp(t, [zoe, ...many("old")]);
  await read([zoe], { leavers: maxDoubts + 2 });
  const { doubts = [] } = await read([zoe, ...many("new")]);
  const { text } = await ask(it.socket, "GET /sources/school");
  assert.deepEqual([doubts.length, text.match(/Join to another account/g)?.length], [maxDoubts, 2]);
  const later = (await read([remade.login, ...many("new")])).doubts ?? [];
  const listTitles = (asked: typeof doubts): string[] => asked.map(({ title }) => title).sort();
  assert.deepEqual(listTitles(later), [...listTitles(doubts), "ZOE"]);
});

test("a no closes its account while other leavers wait for a confirmation", async (t) => {
  const { read, answer, describe, findOld } = await setUp(t, [zoe, ...many("old")]);
  await read([remade.login]);
  const { doubts, awaits } = await answer(false);
  assert.deepEqual([doubts, awaits, findOld()?.closed], [undefined, maxDoubts + 2, true]);
  assert.partialDeepStrictEqual(await describe("zoe"), { balance: 0, cards: 1 });
});

test("a yes changes nothing while another run is under way", async (t) => {
  const { it, read, toAnswer, findOld } = await setUp(t);
  const run = (await read([remade.login])).run + 1;
  it.box.world.must({
    name: "begin-run",
    by: operator,
    source: "school" as SourceName,
    run,
    box,
    full: true,
  });
  const refused = await ask(it.socket, "POST /sources/school/runs", toAnswer(true));
  assert.deepEqual([refused.json.code, findOld()?.sources?.[0]?.id], ["run-under-way", "old"]);
});

test("an account in doubt gets mail again once its directory is removed", async (t) => {
  const { it, read, findAddress } = await setUp(t);
  await read([remade.login]);
  await must(it.socket, "DELETE /sources/school");
  assert.equal(findAddress(), mail.mail);
});

test("the account of a disabled entry is closed before the question", async (t) => {
  const { read, findOld } = await setUp(t);
  const { doubts } = await read([{ ...zoe, nsAccountLock: "true" }, remade.email]);
  assert.partialDeepStrictEqual([doubts, findOld()], [[{ entry: { hasLeft: true } }], { closed: true }]);
});

test("an account with a role is closed before the question", async (t) => {
  const { boss, read, findOld } = await setUp(t);
  await must(boss, "PATCH /users/zoe", { roles: ["cashier"] });
  const { doubts } = await read([remade.email]);
  assert.partialDeepStrictEqual([doubts, findOld()], [[{ entry: { hasLeft: true } }], { closed: true }]);
});

test("an account is closed after 30 days without an answer, and a later yes brings its money", async (t) => {
  const { read, skip, answer, describe, findOld } = await setUp(t);
  await read([remade.login]);
  skip(29 * dayMs);
  assert.partialDeepStrictEqual((await read([remade.login])).doubts, [{ entry: { hasLeft: false } }]);
  skip(2 * dayMs);
  await read([remade.login]);
  assert.equal(findOld()?.closed, true);
  await answer(true);
  assert.partialDeepStrictEqual(await describe("zoe"), { balance: 30_000, cards: 1 });
});

test("a key that may import people cannot give the account of somebody with a role to a new entry", async (t) => {
  const { boss, withToken, read, toAnswer, findOld } = await setUp(t);
  await read([remade.login]);
  await must(boss, "PATCH /users/zoe", { roles: ["cashier"] });
  const { token } = await must(boss, "POST /api-keys", { name: "lists", scopes: ["people"] });
  const refused = await ask(withToken(token), "POST /sources/school/runs", toAnswer(true));
  assert.deepEqual([refused.json.code, findOld()?.sources?.[0]?.id], ["account-authorization-failed", "old"]);
});

test("an answer's preview is refused while the directory cannot be read, and the question stays", async (t) => {
  const { it, read, script, toAnswer, fetchRun } = await setUp(t);
  await read([remade.login]);
  script.pages = ["close"];
  const refused = await ask(it.socket, "POST /previews/sources/school/runs", toAnswer(false));
  assert.deepEqual([refused.json.code, (await fetchRun()).doubts?.length], ["source-unread", 1]);
});
