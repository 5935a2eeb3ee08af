// Tests that an import can be undone completely, including cards and codes, even if the box was killed during
// it.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { BoxId, CommandId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { ImportedPins } from "#features/lists/imported-pins.ts";
import { PeopleImporter } from "#features/lists/importer.ts";
import { ImportRecords } from "#features/lists/undo-records.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom as random } from "#runtime/random.ts";
import { ann, openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { fakeBookedCredit } from "#test/fakes/booked-credit.ts";

const by: Actor = { kind: "operator", name: "cli" };
const list = (text: string) =>
  (async function* () {
    yield Buffer.from(text);
  })();
const indexes = (number: string): readonly string[] => [`1.${number}`];
const index = (number: string): string => `1.${number}`;
const secrets = {
  cardIndex: index,
  cardIndexes: indexes,
  codeIndex: index,
  codeIndexes: indexes,
  mac: index,
};

const encryption = {
  encrypt: (text: string) => `sealed ${text}`,
  decrypt: (text: string) => text.slice(7),
  hashSecret: async (text: string) => `hash ${text}`,
};

async function setUp(t: TestContext) {
  const data = await mkdtemp(join(tmpdir(), "quoin-import-"));
  const { accounting, close } = await openBooksFixture(data);
  const booked = {
    ...fakeBookedCredit(() => accounting.rows(Number.POSITIVE_INFINITY).map(({ row }) => row)),
    hasPrintedSince: () => false,
    listActivitiesUsedSince: () => [],
  };
  t.after(async () => {
    await stop();
    await close();
    await rm(data, { recursive: true, force: true });
  });
  const pins = new ImportedPins({
    accounting,
    secrets: encryption,
    clock,
    log: createLog({ level: "error" }),
    box: "box" as BoxId,
    data,
  });
  const stop = pins.start();
  const importer = (over: Partial<Pick<Accounting, "execute">> = {}): PeopleImporter => {
    const door = {
      query: accounting.query.bind(accounting),
      execute: accounting.execute.bind(accounting),
      ...over,
    };
    return new PeopleImporter({
      currency: "EUR",
      zone: "UTC",
      accounting: door,
      secrets,
      clock,
      random,
      pins,
      records: new ImportRecords(join(data, "imports")),
      ...booked,
    });
  };
  return { accounting, importer, pins, data };
}

const choices = { from: "list", reason: "Opening credit" };
const people = "login;name;department;card;code\nann;ANN;3eA;C0FFEE;87654321\nbob;Bob;3eA;BEEF01;\n";
/** Number of commands in the import: Ann's name, card and code, and Bob and his card. */
const commands = 5;

test("undoing an import restores people's previous names, cards and codes", async (t) => {
  const { accounting, importer } = await setUp(t);
  await accounting.execute({ name: "set-code", by, user: ann, index: index("12345678"), digits: 8 });
  const one = importer();
  const done = await one.run(list(people), by, choices);
  assert.ok("id" in done, JSON.stringify(done));
  assert.deepEqual([done.added, done.changed, done.refused], [1, 1, []]);
  const { code, cards, name } = accounting.query({ name: "user", id: ann }) ?? {};
  assert.deepEqual([code, cards, name], [index("87654321"), [index("C0FFEE")], "ANN"]);
  assert.deepEqual(
    (await one.past()).map(({ id, added, changed, partial }) => [id, added, changed, partial]),
    [[done.id, 1, 1, false]],
  );
  assert.deepEqual(await one.undo(done.id, by), { undone: 2, kept: 0 });
  const after = accounting.query({ name: "user", id: ann });
  assert.deepEqual(
    [after?.code, after?.cards, after?.name, after?.department],
    [index("12345678"), [], "Ann\u2028", undefined],
  );
  assert.equal(accounting.query({ name: "user-by-login", login: "bob" }), undefined);
  assert.deepEqual(await one.past(), []);
});

test("undoing an import removes a sign-in code that it added, unless the code has changed since", async (t) => {
  const { accounting, importer } = await setUp(t);
  const one = importer();
  for (const [later, left, kept] of [
    [undefined, undefined, 0],
    ["99999999", "99999999", 1],
  ] as const) {
    const done = await one.run(list("login;code\nann;87654321\n"), by, choices);
    assert.ok("id" in done, JSON.stringify(done));
    if (later) await accounting.execute({ name: "set-code", by, user: ann, index: index(later), digits: 8 });
    assert.deepEqual(await one.undo(done.id, by), {
      undone: 1 - kept,
      kept,
      ...(later && { keptPeople: [{ login: "ann", name: "Ann\u2028", why: "changed" }] }),
    });
    assert.equal(accounting.query({ name: "user", id: ann })?.code, left && index(left));
    assert.equal(accounting.query({ name: "user-by-code", indexes: [index("87654321")] }), undefined);
  }
});

/** Imports lists of cards and codes, and tries them as a reader would. */
async function setUpCards(t: TestContext) {
  const { accounting, importer } = await setUp(t);
  const one = importer();
  const send = async (rows: string, replaceCards = false) => {
    const done = await one.run(list(`login;card;card;code\n${rows}\n`), by, { ...choices, replaceCards });
    assert.ok("id" in done, JSON.stringify(done));
    assert.deepEqual(done.refused, []);
    const notes = done.reading.credentials?.map(({ login, kind, ends = "" }) => `${login} ${kind} ${ends}`);
    return { ...done, notes };
  };
  const holders = (...numbers: string[]) =>
    numbers.map((number) => accounting.query({ name: "user-by-card", indexes: indexes(number) })?.login);
  const add = (number: string, more: { replace?: true } = {}) =>
    accounting.execute({ name: "add-card", by, user: ann, index: index(number), ...more });
  const remove = (number: string) =>
    accounting.execute({ name: "remove-card", by, user: ann, index: index(number) });
  return { accounting, send, holders, add, remove, undo: (id: string) => one.undo(id, by) };
}

test("a list names and leaves out a card that was removed or replaced, until it is added by hand", async (t) => {
  const { send, holders, add, remove } = await setUpCards(t);
  await send("ann;AA01;AA02;");
  await remove("AA01");
  await add("BB03", { replace: true });
  for (const replaceCards of [false, true]) {
    const { notes, changed } = await send("ann;AA01;AA02;", replaceCards);
    assert.deepEqual([notes, changed], [["ann card-revoked 01", "ann card-revoked 02"], 0]);
    assert.deepEqual(holders("AA01", "AA02", "BB03"), [undefined, undefined, "ann"]);
  }
  await add("AA01");
  assert.deepEqual((await send("ann;AA01;;", true)).notes, []);
  assert.deepEqual(holders("AA01", "BB03"), ["ann", "ann"]);
});

test("a list gives a removed card to a newcomer, even if its former owner's row still has it", async (t) => {
  const { send, holders, remove } = await setUpCards(t);
  await send("ann;AA01;;");
  await remove("AA01");
  await send("ann;AA01;;\nbob;AA01;;");
  assert.deepEqual(holders("AA01"), ["bob"]);
});

test("a list's new card ends the old one only on request, and an older list does not bring that back", async (t) => {
  const { send, holders } = await setUpCards(t);
  await send("ann;AA01;;");
  assert.deepEqual((await send("ann;BB02;;")).notes, ["ann card-kept 01"]);
  assert.deepEqual(holders("AA01", "BB02"), ["ann", "ann"]);
  assert.deepEqual((await send("ann;CC03;BB02;", true)).notes, ["ann card-replaced 01"]);
  await send("ann;AA01;;", true);
  assert.deepEqual(holders("AA01", "BB02", "CC03"), [undefined, "ann", "ann"]);
});

test("an undo gives back a replaced card unless the new one is gone, and the list can be imported again", async (t) => {
  const { send, holders, remove, undo } = await setUpCards(t);
  await send("ann;AA01;;");
  assert.deepEqual(await undo((await send("ann;BB02;;", true)).id), { undone: 1, kept: 0 });
  assert.deepEqual(holders("AA01", "BB02"), ["ann", undefined]);
  const again = await send("ann;BB02;;", true);
  assert.deepEqual(holders("AA01", "BB02"), [undefined, "ann"]);
  await remove("BB02");
  assert.partialDeepStrictEqual(await undo(again.id), { undone: 0, kept: 1 });
  assert.deepEqual(holders("AA01", "BB02"), [undefined, undefined]);
});

test("a list brings back a code that another list replaced, but not one that a person replaced", async (t) => {
  const { accounting, send } = await setUpCards(t);
  const code = () => accounting.query({ name: "user", id: ann })?.code;
  for (const listed of ["11112222", "33334444", "11112222"]) {
    await send(`ann;;;${listed}`);
    assert.equal(code(), index(listed));
  }
  await accounting.execute({ name: "set-code", by, user: ann, index: index("55556666"), digits: 8 });
  assert.deepEqual((await send("ann;;;11112222")).notes, ["ann code-revoked "]);
  assert.equal(code(), index("55556666"));
});

test("a past import counts as many changed people as the import did, also if it stored a birth date", async (t) => {
  const { accounting, importer } = await setUp(t);
  const one = importer();
  await one.run(list("login;name\nann;Ann\n"), by, choices);
  const done = await one.run(list("login;name;birth date\nann;Ann;2012-03-24\n"), by, choices);
  assert.ok("id" in done, JSON.stringify(done));
  assert.ok(accounting.query({ name: "user", id: ann })?.listKeys);
  assert.deepEqual([done.changed, (await one.past())[0]?.changed], [0, 0]);
});

test("an import that a full disk cuts says so, lists what exists, and is a task until it is repeated", async (t) => {
  const { accounting, importer, data } = await setUp(t);
  const records = new ImportRecords(join(data, "imports"));
  let room = 12;
  const execute = (command: never): Promise<never> =>
    room-- > 0
      ? (accounting.execute(command) as Promise<never>)
      : Promise.reject(new Fault("store-unavailable", "no space", { retry: "later" }));
  const pupils = ["login", ...Array.from({ length: 30 }, (_, n) => `pupil${n}`)].join("\n");
  await assert.rejects(importer({ execute }).run(list(pupils), by, choices), { code: "interrupted" });
  // The commands that were sent before this one are stored by then.
  await accounting.execute({ name: "set-code", by, user: ann, index: index("12345678"), digits: 8 });
  const [cut] = await importer().past();
  assert.deepEqual([cut?.added, cut?.partial, await records.findInterrupted()], [12, true, cut?.at]);
  await clock.sleep(2);
  assert.partialDeepStrictEqual(await importer().run(list(pupils), by, choices), { added: 18 });
  assert.equal(await records.findInterrupted(), undefined);
});

test("an import interrupted by a crash is listed after the restart and can be undone", async (t) => {
  const { accounting, importer } = await setUp(t);
  await accounting.execute({ name: "set-code", by, user: ann, index: index("12345678"), digits: 8 });
  for (let steps = 0; steps < commands; steps++) {
    let left = steps;
    const propose = (command: never): Promise<never> =>
      left-- > 0 ? (accounting.execute(command) as Promise<never>) : new Promise(() => undefined);
    void importer({ execute: propose }).run(list(people), by, choices);
    const next = importer();
    const started = async (): Promise<string> => {
      for (;;) {
        const [broken] = await next.past();
        if (broken && left < 0) return broken.id;
        await clock.sleep(5);
      }
    };
    const id = await started();
    assert.equal((await next.past())[0]?.partial, true);
    await next.undo(id, by);
    const { code, cards, name } = accounting.query({ name: "user", id: ann }) ?? {};
    assert.deepEqual([code, cards, name], [index("12345678"), [], "Ann\u2028"], `after ${steps} steps`);
    assert.equal(
      accounting.query({ name: "user-by-login", login: "bob" }),
      undefined,
      `after ${steps} steps`,
    );
    assert.deepEqual(await next.past(), []);
  }
});

test("importing users twice credits them once, and undo takes the credit back except from a user who has topped up since", async (t) => {
  const { accounting, importer } = await setUp(t);
  const balance = (login: string): number => {
    const user = accounting.query({ name: "user-by-login", login });
    return (user && accounting.query({ name: "user-credit", user: user.id })?.balance) ?? 0;
  };
  const export1 = "Nom;Nom affich\u00e9;Cr\u00e9dit\nann;Ann;12,50 EUR\nbob;Bob;1 000,00\neve;Eve;0,00\n";
  const one = importer();
  const gespage = { from: "gespage", reason: "Gespage" };
  const preview = await one.plan(list(export1), gespage);
  assert.ok("plan" in preview, JSON.stringify(preview));
  const sums = { listed: 10_125_000, refused: 0, unreadable: 0, after: 10_125_000 };
  assert.deepEqual(preview.credit?.sums, { ...sums, booked: 10_125_000, already: 0, before: 0 });
  const done = await one.run(list(export1), by, gespage);
  assert.ok("id" in done);
  assert.deepEqual([done.credit?.sums, done.refused], [preview.credit?.sums, []]);
  assert.deepEqual([balance("ann"), balance("bob")], [125_000, 10_000_000]);

  const again = await one.run(list(export1), by, gespage);
  assert.ok("id" in again);
  assert.deepEqual(again.credit?.sums, { ...sums, booked: 0, already: 10_125_000, before: 10_125_000 });

  const bob = accounting.query({ name: "user-by-login", login: "bob" });
  assert.ok(bob);
  await accounting.execute({
    name: "top-up",
    by,
    id: "c-bob" as CommandId,
    user: bob.id,
    amount: money(100),
    reason: "cash",
  });
  assert.deepEqual(await one.undo(done.id, by), {
    undone: 2,
    kept: 1,
    keptPeople: [{ login: "bob", name: "Bob", why: "changed" }],
  });
  assert.deepEqual([balance("ann"), balance("bob")], [0, 10_000_100]);
  const third = await one.run(list(export1), by, gespage);
  assert.ok("id" in third);
  assert.deepEqual(
    [balance("ann"), balance("bob")],
    [125_000, 10_000_100],
    "what was taken back may be given again",
  );
});

test("PaperCut's user export has no headers and is read by column order", async (t) => {
  const { importer } = await setUp(t);
  const preview = await importer().plan(
    list("bob\t4.50\tY\tBob Lee\tbob@school.example\t3eA\neve\t-1.00\tN\tEve\t\t\n"),
    choices,
  );
  assert.ok("plan" in preview, JSON.stringify(preview));
  assert.deepEqual(
    preview.columns.map(({ field }) => field),
    ["login", "credit", "limited", "name", "email", "department"],
  );
  assert.equal(preview.credit?.sums.after, 45_000, "an unrestricted user owes nothing");
});

test("Gespage's export is read by its headers, including aliases and release mode", async (t) => {
  const { accounting, importer } = await setUp(t);
  const heads = [
    "Nom",
    "Commentaire",
    "Limit\u00e9 ?",
    "Cr\u00e9dit",
    "D\u00e9partement",
    "Login associ\u00e9",
    "Email",
    "R\u00e9pertoire personnel",

    "Code d'impression",
    "Nom affich\u00e9",
    "Num\u00e9ro carte 1",
    "Num\u00e9ro carte 2",
    "Avec gestion d'activit\u00e9s",
    "Lib\u00e9ration des impressions",
  ];
  const row = [
    "hugo",
    "1er \u00e9tage",
    "Oui",
    "2,00",
    "3eA",
    "hugo.petit",
    "hugo@school.example",
    "\\\\nas\\hugo",
    "73915520",
    "Hugo Petit",
    "C0FFEE",
    "BEEF01",
    "Oui",
    "Manuelle",
  ];
  const done = await importer().run(list(`${heads.join(";")}\n${row.join(";")}\n`), by, {
    from: "gespage",
    reason: "Gespage",
  });
  assert.ok("id" in done, JSON.stringify(done));
  assert.deepEqual([done.added, done.refused], [1, []]);
  const user = accounting.query({ name: "user-by-login", login: "hugo.petit" });
  const { login, name, limited, comment, homeFolder, asksActivity, release, cards } = user ?? {};
  assert.deepEqual(
    { login, name, limited, comment, homeFolder, asksActivity, release, cards: cards?.length },
    {
      login: "hugo",
      name: "Hugo Petit",
      limited: true,
      comment: "1er \u00e9tage",
      homeFolder: "\\\\nas\\hugo",
      asksActivity: true,
      release: "manual",
      cards: 2,
    },
  );
});

test("a user import sets initial PINs in the background, and undoing it removes only those not changed since", async (t) => {
  const { accounting, importer, pins } = await setUp(t);
  const pinOf = (login: string): string | undefined =>
    accounting.query({ name: "user-by-login", login })?.pin;
  const arrived = async (): Promise<void> => {
    while (pins.waiting > 0) await clock.sleep(5);
  };
  const one = importer();
  const list_ = "login;Code PIN de la carte\nann;0420\nbob;4711\ncid;12\n";
  const done = await one.run(list(list_), by, choices);
  assert.ok("id" in done, JSON.stringify(done));
  assert.deepEqual([done.pins, done.refused.map(({ why }) => why)], [2, ["bad-pin"]]);
  await arrived();
  assert.deepEqual([pinOf("ann"), pinOf("bob")], ["hash 0420", "hash 4711"]);
  const again = await one.plan(list(list_.replace("0420", "9999")), { from: "list" });
  assert.ok("plan" in again && again.plan.changed.length === 0, "whoever has a PIN keeps it");
  assert.deepEqual(await one.undo(done.id, by), { undone: 2, kept: 0 });
  assert.equal(pinOf("ann"), undefined);
  const second = await one.run(list("login;pin\nann;0420\n"), by, choices);
  assert.ok("id" in second);
  await arrived();
  await accounting.execute({ name: "change-user", by, user: ann, change: { pin: "their own" } });
  assert.deepEqual(await one.undo(second.id, by), {
    undone: 0,
    kept: 1,
    keptPeople: [{ login: "ann", name: "Ann\u2028", why: "changed" }],
  });
  assert.equal(pinOf("ann"), "their own");
});

test("a list's column of Windows names leads their jobs to its people", async (t) => {
  const { accounting, importer } = await setUp(t);
  await importer().run(list("Login;Noms Windows\npaul;SCHOOL\\pmartin\npmartin;\n"), by, {
    from: "list",
    reason: "List",
  });
  const match = accounting.query({ name: "sent-name", sent: "SCHOOL\\pmartin" });
  assert.equal(match.fits === "one" && match.user.login, "paul");
});

test("a newcomer's alias that is taken is named, and the rest of the row is kept", async (t) => {
  const { accounting, importer } = await setUp(t);
  const done = await importer().run(list("login;alias;release\nbob;rob|ann|bobby;manual"), by, choices);
  assert.partialDeepStrictEqual(done, { added: 1, refused: [{ row: 2, why: "alias-twice", what: "ann" }] });
  const bob = accounting.query({ name: "user-by-login", login: "bob" });
  assert.deepEqual(bob?.logins, ["rob", "bobby"]);
  assert.notEqual(bob?.release, "default");
});

test("a login or a group that looks like a date is taken in brackets", async (t) => {
  const { accounting, importer } = await setUp(t);
  await importer().run(list("login;groups\njan-12;[2026-09-01]\n[mai-12];[2026-09-01]"), by, choices);
  for (const login of ["jan-12", "mai-12"])
    assert.deepEqual(accounting.query({ name: "user-by-login", login })?.groups, ["2026-09-01"]);
});
