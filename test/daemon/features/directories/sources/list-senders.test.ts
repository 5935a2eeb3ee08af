// Tests that an uploaded list is applied with the rights of its sender, whoever has it read and whenever.
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import type { LedgerReader } from "#books/index.ts";
import { ErasedPeople, hashUserIdentifiers } from "#books/index.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { BoxId, SourceName, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { runPreviewView } from "#features/directories/source-view.ts";
import { noChanges } from "#features/directories/sources/run-changes.ts";
import { SourceRuns } from "#features/directories/sources/sync-runner.ts";
import { AccountImporter } from "#features/lists/accounts/account-importer.ts";
import { ImportedPins } from "#features/lists/imported-pins.ts";
import { ImportRecords } from "#features/lists/undo-records.ts";
import { Privacy } from "#features/privacy/privacy.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { systemRandom as random } from "#runtime/random.ts";
import { openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";

const owner: Actor = { kind: "operator", name: "cli" };
const key: Actor = { kind: "operator", name: "key:intranet" };
const staff = "staff" as SourceName;
const same = (text: string): string => text;

async function setUp(t: TestContext, tomsName = "Tom") {
  const data = await mkdtemp(join(tmpdir(), "quoin-senders-"));
  const { accounting, close } = await openBooksFixture(data);
  const folder = join(data, "lists");
  const log = createLog({ level: "error", sink: { write: () => undefined } });
  const hashing = Promise.withResolvers<string>();
  const secrets = {
    cardIndex: same,
    codeIndex: same,
    mac: same,
    encrypt: same,
    decrypt: same,
    hashSecret: () => hashing.promise,
  };
  const parts = { accounting, secrets, clock, log, box: "box" as BoxId };
  const pins = new ImportedPins({ ...parts, data });
  const stopPins = pins.start();
  const site = { currency: "EUR", zone: "UTC", language: () => "en" as const };
  const runs = new SourceRuns({
    ...parts,
    ...site,
    pins,
    accountImporter: new AccountImporter({
      ...parts,
      ...site,
      language: "en",
      random,
      records: new ImportRecords(data),
    }),
    folder,
    findBooking: () => undefined,
    mayRead: true,
    http: testHttpClient(),
  });
  t.after(async () => {
    hashing.resolve("hash");
    await stopPins();
    await close();
    await rm(data, { recursive: true, force: true });
  });
  /** Lets the schedule read the list, as it does when the upload itself could not start a run. */
  const readLater = async (): Promise<string[]> => {
    const run = accounting.query({ name: "run", source: staff })?.run ?? 0;
    await utimes(join(folder, staff), run + 1, run + 1);
    await runs.runDue();
    return runs
      .problems(staff)
      .map(({ why, what }) => `${what}: ${why}`)
      .sort();
  };
  const send = async (by: Actor, list: string): Promise<string[]> => {
    await runs.keepFile(staff, Buffer.from(list), by);
    return readLater();
  };
  const user = (login: string): User => accounting.query({ name: "user-by-login", login }) as User;
  await accounting.execute({
    name: "add-api-key",
    by: owner,
    key: { name: "intranet", hash: "h", scopes: ["people"] },
  });
  await accounting.execute({
    name: "set-source",
    by: owner,
    source: { name: staff, kind: "list", options: { file: staff } },
  });
  await send(owner, `login,name,email\nsue,Sue,sue@school.example\ntom,${tomsName},tom@school.example\n`);
  await accounting.execute({
    name: "change-user",
    by: owner,
    user: user("sue").id,
    change: { roles: ["administrator"] },
  });
  return { accounting, data, folder, runs, pins, hashing, send, readLater, user };
}

test("a file of activities is read at each change, with the rights of its sender, and gives no money", async (t) => {
  const { accounting, folder, runs } = await setUp(t);
  const [name, file] = ["projects" as SourceName, "projects.csv"];
  const source = { name, kind: "list", options: { file, holds: "activities" } } as const;
  await accounting.execute({ name: "set-source", by: owner, source });
  const read = async (at: number): Promise<unknown[]> => {
    await utimes(join(folder, file), at, at);
    await runs.runDue(name);
    return accounting.query({ name: "units", kind: "activity" }).map(({ unit }) => [unit.title, unit.closed]);
  };
  await writeFile(join(folder, file), "Code,Name,Status,Budget\n2421,Library,open,500\n2430,Surgery,open,\n");
  assert.deepEqual(await read(1), [
    ["Library", undefined],
    ["Surgery", undefined],
  ]);
  await runs.keepFile(file, Buffer.from("Code,Name,Status\n2421,Museum,closed\n"), key);
  assert.deepEqual(await read(2), [
    ["Library", undefined],
    ["Surgery", undefined],
  ]);
  await runs.keepFile(file, Buffer.from("Code,Name,Status\n2421,Museum,closed\n"), owner);
  assert.deepEqual(await read(3), [
    ["Museum", true],
    ["Surgery", undefined],
  ]);
  await writeFile(join(folder, file), "Name,Status\nSurgery,closed\n");
  await read(4);
  assert.equal(accounting.query({ name: "run", source: name })?.problem, "list-no-code");
  assert.deepEqual(accounting.query({ name: "budgets" }), []);
});

test("a watched file names the open activities that it lacks, and the closed ones that it has", async (t) => {
  const { accounting, folder, runs } = await setUp(t);
  const [name, file] = ["projects" as SourceName, "projects.csv"];
  const source = { name, kind: "list", options: { file, holds: "activities" } } as const;
  await accounting.execute({ name: "set-source", by: owner, source });
  const lists = ["Code,Name,Status\n2421,Library,closed\n2430,Surgery,\n", "Code,Name\n2421,Library\n"];
  for (const [i, list] of lists.entries()) {
    await runs.keepFile(file, Buffer.from(list), owner);
    await utimes(join(folder, file), i + 1, i + 1);
    await runs.runDue(name);
  }
  const run = { ...noChanges(), read: 1, memberships: [], problems: [], unused: runs.unused(name) };
  assert.partialDeepStrictEqual(runPreviewView(run, "en"), {
    unused: [
      "1 activity is not in the list, and stays open (2430 · Surgery). To close it, import the file under Activities.",
      "1 activity is in the list, but stays closed (2421 · Library). To reopen it, import the file under Activities.",
    ],
  });
  assert.partialDeepStrictEqual(accounting.query({ name: "run", source: name })?.counts, {
    changed: 0,
    refused: 0,
  });
});

test("a user list uploaded by API key cannot change administrators or grant credit, even if read later", async (t) => {
  const { accounting, folder, runs, send, readLater, user } = await setUp(t);
  const list = "login,name,email,balance\nsue,Sue,clerk@school.example,\ntom,Tom,new@school.example,5\n";
  const facts = () => [
    user("sue").email,
    user("tom").email,
    accounting.query({ name: "user-credit", user: user("tom").id })?.balance,
  ];
  assert.deepEqual(await send(key, list), ["sue: no-right-above", "tom: no-right-credit"]);
  assert.equal(accounting.query({ name: "run", source: staff })?.counts?.refused, 2);

  await runs.run(staff, { by: owner, full: true });
  while (accounting.query({ name: "run", source: staff })?.endedAt === undefined) await clock.sleep(5);
  assert.deepEqual(
    facts(),
    ["sue@school.example", "new@school.example", 0],
    "nor when an administrator has it read",
  );

  await accounting.execute({ name: "end-api-key", by: owner, key: "intranet" });
  assert.deepEqual(await readLater(), ["sue: no-right", "tom: no-right"]);
  const namesake = { name: "intranet", hash: "another", scopes: ["administrator"] } as const;
  await accounting.execute({ name: "add-api-key", by: owner, key: namesake });
  assert.deepEqual(
    await readLater(),
    ["sue: no-right", "tom: no-right"],
    "nor through a new key of that name",
  );

  await writeFile(join(folder, staff), `${list}\n`);
  assert.deepEqual(await readLater(), [], "a file on the box's disk is the box's own");
  assert.deepEqual(facts(), ["clerk@school.example", "new@school.example", 50_000]);
});

test("a user list uploaded by API key cannot set the PIN of an administrator, even a just promoted one", async (t) => {
  const { accounting, runs, pins, hashing, send, user } = await setUp(t);
  const list = "login,name,email,pin\nsue,Sue,sue@school.example,8642\ntom,Tom,tom@school.example,8642\n";
  assert.deepEqual(await send(key, list), ["sue: no-right-above"]);
  await accounting.execute({
    name: "change-user",
    by: owner,
    user: user("tom").id,
    change: { roles: ["administrator"] },
  });
  hashing.resolve("hash");
  while (pins.waiting > 0) await clock.sleep(5);
  assert.deepEqual([user("sue").pin, user("tom").pin], [undefined, undefined]);
  assert.deepEqual(runs.problems(staff).at(-1), { row: "3", why: "no-right-above", what: "tom" });
});

test("an API key for managing people cannot export an administrator's data or any job title", async (t) => {
  const { accounting, data, user } = await setUp(t);
  const row = { kind: "job", at: 0, title: "Dismissal.pdf", impressions: 1, charged: 0, ended: "completed" };
  const privacy = new Privacy({
    describeAct: ({ act }) => act,
    accounting,
    data,
    clock,
    box: "box",
    reading: { query: (async () => [row]) as LedgerReader["query"] },
    upkeep: { runNow: async () => undefined },
    scannerSignInsOf: () => [],
    scansOf: async () => [],
    pushedAbout: () => [],
    currency: "EUR",
    zone: "UTC",
  });
  assert.partialDeepStrictEqual(await privacy.exportFor(key, user("sue"), "en"), { with: { above: "sue" } });
  assert.match(String(await privacy.exportFor(owner, user("tom"), "en")), /Dismissal/);
  const page = String(await privacy.exportFor(key, user("tom"), "en"));
  assert.match(page, /tom@school\.example/);
  assert.doesNotMatch(page, /Dismissal/);
});

test("syncing an uploaded user list changes no account if the person who uploaded it has been erased", async (t) => {
  const { runs, readLater, user } = await setUp(t);
  const list = "login,name,email\nsue,Sue,sue@school.example\ntom,Tom,new@school.example\n";
  await runs.keepFile(staff, Buffer.from(list), { kind: "operator", name: "sue" });
  await runs.forgetLogins((login) => login === "sue");
  await readLater();
  assert.equal(user("tom").email, "tom@school.example");
});

test("erasing a person removes their row from a stored user list, whose other rows still sync with the uploader's rights", async (t) => {
  const { runs, folder, readLater, user } = await setUp(t, "Zoé Quartz");
  const rows = [
    "login,name,email,comment",
    "sue,Sue,new@school.example,",
    'tom,Zoé Quartz,tom@school.example,"=1; ""twin"" of Zoé Quartz"',
    "Zoe.Quartz,Zoé Quartz,quartz@school.example,",
  ];
  await runs.keepFile(staff, Buffer.from(rows.join("\n"), "latin1"), key);
  const eraseAt = (at: number): Promise<void> => {
    const zoe = "zoe" as UserId;
    // Tom has a login that was once hers.
    const marks = hashUserIdentifiers("salt", {
      user: zoe,
      logins: ["zoe.quartz", "tom"],
      names: ["Zoé Quartz"],
    });
    return runs.eraseFromLists(new ErasedPeople([{ user: zoe, at, marks }]));
  };
  await eraseAt(clock.now() - 60_000);
  assert.match(await readFile(join(folder, staff), "latin1"), /Zoe\.Quartz/, "a later list is left alone");
  await eraseAt(clock.now() + 60_000);
  assert.doesNotMatch(await readFile(join(folder, staff), "latin1"), /zoe\.quartz|quartz@/i);
  assert.equal((await readLater()).length, 1);
  assert.equal(user("sue").email, "sue@school.example", "the key still may not change an administrator");
  assert.partialDeepStrictEqual(user("tom"), { name: "Zoé Quartz", comment: '=1; "twin" of …' });
  assert.equal(user("zoe.quartz"), undefined);
});

test("erasing a person skips a missing folder of uploaded user lists, but fails on an unreadable one", async (t) => {
  const { runs, folder } = await setUp(t);
  const zoe = "zoe" as UserId;
  const marks = hashUserIdentifiers("salt", { user: zoe, logins: ["zoe.quartz"], names: [] });
  const erased = new ErasedPeople([{ user: zoe, at: clock.now(), marks }]);
  await rm(folder, { recursive: true, force: true });
  await runs.eraseFromLists(erased);
  await runs.forgetLogins(() => true);
  // Unlike a lack of permission, a link to itself also stops root.
  await symlink(folder, folder);
  await assert.rejects(runs.eraseFromLists(erased), { code: "ELOOP" });
  await assert.rejects(
    runs.forgetLogins(() => true),
    { code: "ELOOP" },
  );
});
