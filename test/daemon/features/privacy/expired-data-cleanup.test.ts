// Tests deleting personal data at one box, by age and after an erasure, with a real store, ledger and log.
import assert from "node:assert/strict";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { ErasedPeople, findFieldsDueForDeletion, hashUserIdentifiers, Keeper } from "#books/index.ts";
import { type BoxId, type CommandId, type UserId, uuidTimeOf } from "#domain/ids.ts";
import type { Actor, Row } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { defaultRetention } from "#domain/people/personal-data-retention.ts";
import { isRefusal } from "#domain/refusal.ts";
import { finishUndoWithinMs } from "#domain/undo.ts";
import { eraseUser, readErasedList, repeatErasures, saveErasedList } from "#features/privacy/erasing.ts";
import { PrivacyUpkeep } from "#features/privacy/expired-data-cleanup.ts";
import type { Clock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { openLogFiles } from "#runtime/logs/log-files.ts";
import type { Command } from "#state/commands.ts";
import { type BooksFixture, incarnation, openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { buildDocumentFacts, jobOf } from "#test/daemon/state/school.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { trimStore } from "#upkeep/expired-record-cleanup.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-privacy-"));
after(() => rmSync(root, { recursive: true }));
const log = createLog({ level: "error", sink: { write: () => undefined } });
const by: Actor = { kind: "operator", name: "api" };
const day = 24 * 60 * 60_000;
/** The time on the test store's clock when its first command runs. */
const start = 1_750_000_000_000;
const zoe = "u-zoe" as UserId;

/** Lists the files under a directory that contain the text in any likely encoding. */
const findFilesContaining = (directory: string, text: string): string[] =>
  readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((path) => readFileSync(path).includes(text));

async function withZoe(name: string): Promise<
  BooksFixture & {
    readonly data: string;
    keep(): Promise<void>;
    upkeepAt(now: number, isClockRight?: boolean, isLedgerSound?: boolean): Promise<void>;
  }
> {
  const data = join(root, name);
  mkdirSync(data);
  const place = await openBooksFixture(data);
  const must = async (command: Command): Promise<void> => {
    const outcome = await place.accounting.execute(command);
    assert.ok(!isRefusal(outcome), JSON.stringify(outcome));
  };
  await must({
    name: "add-user",
    by,
    user: zoe,
    login: "zoe.quartz",
    displayName: "Zoé Quartz",
    limited: true,
    email: "zoe@school.example",
  });
  await must({
    name: "top-up",
    by,
    id: "http.zoe.one" as CommandId,
    user: zoe,
    amount: money(500),
    reason: "Paid by Zoé",
  });
  await must({
    name: "adjust",
    by,
    id: "http.zoe.two" as CommandId,
    user: zoe,
    amount: money(-500),
    reason: "Paid out",
  });
  const logFiles = await openLogFiles(data);
  logFiles.write(
    `${JSON.stringify({ level: 30, time: new Date(start).toISOString(), msg: "signed in", by: "zoe.quartz" })}\n`,
  );
  return {
    ...place,
    data,
    keep: async () => {
      const keeper = new Keeper({
        books: place.books.file,
        outbox: place.accounting,
        incarnation,
        clock: new ManualClock(),
        log,
      });
      await keeper.settled();
      await keeper.close();
    },
    upkeepAt: (now, isClockRight = true, isLedgerSound = true) =>
      new PrivacyUpkeep({
        data,
        accounting: place.accounting,
        books: place.books,
        ledgerCaughtUp: async () => undefined,
        isLedgerSound: async () => isLedgerSound,
        logFiles,
        log,
        mayTrim: () => true,
        box: "box" as BoxId,
        repeatErasures: async () => undefined,
        forgetPasswords: () => undefined,
        forgetInFiles: async () => undefined,
        forgetInPushes: async () => undefined,
        isClockRight: () => isClockRight,
        forgetJournal: async () => undefined,
        rewriteState: () => place.store.rewrite(),
        clock: { now: () => now } as unknown as Clock,
      }).run(),
  };
}

test("what was kept for an undo goes with the erasure of the person whom it names, or after a while", async () => {
  const place = await withZoe("kept");
  const { accounting, books, store } = place;
  const change = { department: "maths" };
  await accounting.execute({ name: "change-user", by, user: zoe, change, partOf: { id: "one" } });
  await accounting.execute({
    name: "set-unit",
    by,
    unit: { kind: "site", name: "north" },
    partOf: { id: "two" },
  });
  const listKept = async () => (await store.range("/k/kept-step/")).items.map(({ key }) => key);
  assert.deepEqual(await listKept(), ["/k/kept-step/one/0", "/k/kept-step/two/0"]);
  const user = accounting.query({ name: "user", id: zoe }) ?? assert.fail();
  await eraseUser(accounting, { user, by, formerLogins: [], salt: "box", now: 0 });
  await place.keep();
  await place.upkeepAt(start + 60_000);
  assert.deepEqual(await listKept(), ["/k/kept-step/two/0"]);
  await trimStore({ accounting, books, clock: { now: () => start + 30 * 60_000 } });
  assert.deepEqual([await listKept(), accounting.query({ name: "kept-act", act: "two" })], [[], undefined]);
});

test("what an interrupted undo still needs is kept for a day", async () => {
  const { accounting, books, store } = await withZoe("begun");
  const partOf = { id: "large" };
  for (let n = 0; n < 260; n++)
    await accounting.execute({ name: "change-user", by, user: zoe, change: { department: `d${n}` }, partOf });
  await accounting.execute({ name: "undo-act", by, act: partOf.id });
  const trimAfter = async (ms: number) => {
    await trimStore({ accounting, books, clock: { now: () => start + ms } });
    const steps = (await store.range("/k/kept-step/")).items.length;
    return [accounting.query({ name: "kept-act", act: partOf.id })?.state, steps];
  };
  assert.deepEqual(await trimAfter(finishUndoWithinMs / 2), ["kept", 260]);
  assert.deepEqual(await trimAfter(finishUndoWithinMs + 60_000), [undefined, 0]);
});

test("erasure removes a person's names from state, ledger and log, but keeps totals and the hash chain", async () => {
  const place = await withZoe("erased");
  const { accounting, books, data } = place;
  await place.keep();
  const user = accounting.query({ name: "user", id: zoe });
  assert.ok(user);
  const end = books.hashOf(books.rows);
  assert.ok(findFilesContaining(data, "zoe.quartz").length >= 3, "store, ledger and log");
  assert.deepEqual(await eraseUser(accounting, { user, by, formerLogins: [], salt: "box", now: 0 }), {
    done: true,
  });
  await place.keep();
  await place.upkeepAt(start + 60_000);
  assert.deepEqual(findFilesContaining(data, "Quartz"), []);
  // Advance the clock by a day. The records that keep a command from running twice (idempotency records) last
  // that long, and they contain the reason that the operator typed.
  const clock = { now: () => start + 25 * 60 * 60_000 };
  await trimStore({ accounting, books, clock });
  await place.upkeepAt(start + 3 * day);
  for (const word of ["zoe.quartz", "Zoé", "Quartz", "zoe@school.example"])
    assert.deepEqual(findFilesContaining(data, word), [], word);
  assert.equal(books.verify().ok, true);
  assert.equal(books.hashOf(books.rows - 2), end, "the chain is the same");
  assert.equal(books.balances().find(({ account }) => account.includes(zoe))?.balance, 0);
  assert.deepEqual(await readErasedList(data), [
    { user: zoe, at: accounting.query({ name: "user", id: zoe })?.erasedAt },
  ]);
  const next = {
    name: "add-user",
    by,
    user: "u-2" as UserId,
    login: "zoe.quartz",
    displayName: "Another",
    limited: true,
  } as const;
  assert.ok(!isRefusal(await accounting.execute(next)));
  await place.keep();
  await place.upkeepAt(start + 4 * day);
  assert.equal(
    [...books.rowsAfter(0)].filter((row) => row.kind === "audit" && row.subject === "zoe.quartz").length,
    1,
    "of the new person",
  );
  await place.close();
});

test("a box with a stale replica erases nobody, since it could miss an open payment", async () => {
  const place = await withZoe("lagging");
  const { accounting } = place;
  const user = accounting.query({ name: "user", id: zoe });
  assert.ok(user);
  const lagging: Pick<typeof accounting, "query" | "execute"> = {
    query: (query) => (query.name === "user" ? user : accounting.query(query)),
    execute: (command) => accounting.execute(command),
  };
  const refused = await eraseUser(lagging, { user, by, formerLogins: [], salt: "box", now: 0 });
  assert.deepEqual(refused, { refused: "changed-meanwhile", with: { kind: "user", name: user.login } });
  assert.equal(accounting.query({ name: "user", id: zoe })?.erasedAt, undefined);
  await place.close();
});

test("a user's personal data is not erased while their account still has credit", async () => {
  const place = await withZoe("credit");
  await place.accounting.execute({
    name: "top-up",
    by,
    id: "http.zoe.more" as CommandId,
    user: zoe,
    amount: money(70),
    reason: "cash",
  });
  const user = place.accounting.query({ name: "user", id: zoe });
  assert.ok(user);
  const refused = await eraseUser(place.accounting, { user, by, formerLogins: [], salt: "box", now: 0 });
  assert.deepEqual(refused, { refused: "credit-left", with: { balance: 70 } });
  assert.equal(place.accounting.query({ name: "user", id: zoe })?.closed, false);
  await place.close();
});

test("a person erased after a backup was made is erased again, and their balance zeroed, when that backup is restored", async () => {
  const place = await withZoe("restored");
  await place.accounting.execute({
    name: "top-up",
    by,
    id: "http.zoe.more" as CommandId,
    user: zoe,
    amount: money(70),
    reason: "cash",
  });
  writeFileSync(join(place.data, "erased.json"), JSON.stringify([{ user: zoe, at: start + day }]));
  const parts = { data: place.data, box: "box", accounting: place.accounting, log };
  await repeatErasures(parts);
  const gone = place.accounting.query({ name: "user", id: zoe });
  assert.deepEqual(
    [gone?.name, gone?.login, place.accounting.query({ name: "user-credit", user: zoe })?.balance],
    ["", "", 0],
  );
  const { revision } = place.accounting;
  await repeatErasures(parts);
  assert.equal(place.accounting.revision, revision, "once");
  await place.close();
});

test("names are deleted from audit rows after a year and from money rows after ten, or sooner if set", async () => {
  const place = await withZoe("old");
  const { accounting, books } = place;
  await place.keep();
  const names = (kind: string): string[] =>
    [...books.rowsAfter(0)].filter((row) => row.kind === kind).map((row) => row.by.name);
  await place.upkeepAt(start + 360 * day);
  assert.deepEqual(
    [new Set(names("audit")), new Set(names("top-up"))],
    [new Set(["cli", "api"]), new Set(["api"])],
  );
  await place.upkeepAt(start + 370 * day);
  assert.deepEqual([new Set(names("audit")), new Set(names("top-up"))], [new Set([""]), new Set(["api"])]);
  assert.deepEqual(findFilesContaining(join(place.data, "log"), "zoe"), []);
  const changed = await accounting.execute({ name: "set-retention", by, retention: { money: 300 } });
  assert.deepEqual(changed, { ...defaultRetention, money: 300 });
  await place.upkeepAt(start + 370 * day);
  assert.deepEqual(new Set(names("top-up")), new Set([""]));
  assert.equal(books.verify().ok, true);
  await place.close();
});

test("a box that has run for a year forgets the ended jobs whose names the ledger has deleted", async () => {
  const place = await withZoe("remembered");
  const { accounting } = place;
  const job = jobOf("j1", buildDocumentFacts(2), "named", zoe);
  await accounting.execute({ name: "accept-job", by: { kind: "box", name: "box" }, job });
  await accounting.execute({ name: "cancel-job", by, job: job.id, reason: "old" });
  await place.keep();
  const readOwners = () => accounting.query({ name: "ended-jobs" }).map((ended) => ended.job.sender.user);
  await place.upkeepAt(start + 360 * day);
  assert.deepEqual(readOwners(), [zoe]);
  await place.upkeepAt(start + 370 * day);
  assert.deepEqual(readOwners(), []);
  await place.close();
});

test("clean-up deletes old import records, and after 90 days the data that a restore set aside, but never the live database", async () => {
  const place = await withZoe("leftovers");
  for (const name of ["replaced-1", "quarantine-2", "imports"]) mkdirSync(join(place.data, name));
  writeFileSync(join(place.data, "imports/1.json"), "{}");
  const left = (): string[] =>
    ["replaced-1", "quarantine-2", "imports/1.json", "store", "books.sqlite"].filter((name) =>
      existsSync(join(place.data, name)),
    );
  utimesSync(join(place.data, "imports/1.json"), 0, 0);
  const made = Math.ceil(statSync(join(place.data, "quarantine-2")).mtimeMs);
  await place.upkeepAt(made + 31 * day);
  assert.deepEqual(left(), ["replaced-1", "quarantine-2", "store", "books.sqlite"]);
  await place.upkeepAt(made + 91 * day);
  assert.deepEqual(left(), ["store", "books.sqlite"]);
  await place.close();
});

test("a ledger that was set aside outlasts an erasure and its age, until the present one is verified", async () => {
  const place = await withZoe("only-copy");
  const folder = join(place.data, "quarantine-books-1");
  mkdirSync(folder);
  const user = place.accounting.query({ name: "user", id: zoe });
  assert.ok(user);
  await eraseUser(place.accounting, { user, by, formerLogins: [], salt: "box", now: 0 });
  await place.keep();
  for (const now of [start + 60_000, statSync(folder).ctimeMs + 91 * day])
    await place.upkeepAt(now, true, false);
  assert.equal(existsSync(folder), true);
  await place.upkeepAt(start + 120_000);
  assert.equal(existsSync(folder), false);
  await place.close();
});

test("the records that note a person's erasure do not reveal the erased name", () => {
  const { hashes } = hashUserIdentifiers("salt", {
    user: zoe,
    logins: [],
    names: ["Zoé Quartz", undefined, "", "zoe quartz"],
  });
  assert.equal(new Set(hashes).size, 1, "accents and capitals do not matter");
  assert.ok(!hashes.some((each) => /zo/i.test(each) && each.length < 10));
});

test("erasing a person does not affect others with the same name", () => {
  const [first, second] = [
    "0197a000-0000-7000-8000-000000000001",
    "0197b000-0000-7000-8000-000000000002",
  ] as UserId[];
  assert.ok(first !== undefined && second !== undefined);
  const later = uuidTimeOf(second);
  const marks = hashUserIdentifiers("box", { user: second, logins: ["amelie"], names: ["odile"] });
  const erased = new ErasedPeople([{ user: second, at: later + 10 * day, marks }]);
  const due = (row: object, at: number): readonly string[] =>
    findFieldsDueForDeletion({ at, by: { kind: "operator", name: "paul" }, ...row } as unknown as Row, {
      retention: defaultRetention,
      erased,
      now: later,
    });
  const added = { kind: "audit", subject: "amelie", detail: "" };
  assert.deepEqual(due(added, later + day), ["subject", "detail", "reason"]);
  assert.deepEqual(due(added, later - day), [], "of whoever had the login before");
  assert.deepEqual(
    due({ ...added, subject: "hall", by: { kind: "operator", name: "odile" } }, later + day),
    [],
    "a name is no login",
  );
  assert.deepEqual(
    due({ ...added, subject: "12 to amelie", by: { kind: "user", name: "amelie at 10.0.0.5" } }, later + day)
      .length,
    4,
  );
  const payment = {
    kind: "top-up",
    user: first,
    login: "amelie",
    reason: "cash",
    by: { kind: "user", name: "amelie" },
  };
  assert.deepEqual(due(payment, later + day), [], "the id says that it is another");
});

test("while the clock is wrong nothing is deleted by its age, but an erasure is applied", async () => {
  const place = await withZoe("skewed");
  await place.keep();
  await place.upkeepAt(start + 4000 * day, false);
  assert.ok([...place.books.rowsAfter(0)].every((row) => row.by.name !== ""));
  const namesZoe = (): boolean =>
    [...place.books.rowsAfter(0)].some((row) => "login" in row && row.login === "zoe.quartz");
  assert.ok(namesZoe());
  const user = place.accounting.query({ name: "user", id: zoe }) ?? assert.fail();
  await eraseUser(place.accounting, { user, by, formerLogins: [], salt: "box", now: 0 });
  await place.keep();
  await place.upkeepAt(start + 4000 * day, false);
  assert.equal(namesZoe(), false);
  await place.close();
});

test("erasing a person cleans import records at once, and the erasure request is kept until every box has applied it", async () => {
  const place = await withZoe("confirmed");
  const { accounting, data } = place;
  const imports = join(data, "imports");
  mkdirSync(imports);
  const change = (user: string, name: string) => ({ user, before: { name }, after: { name: "Other" } });
  const record = {
    added: [zoe],
    changed: [change(zoe, "Zoé Quartz"), change("u-2", "Ines")],
    cards: [],
    ended: true,
  };
  writeFileSync(join(imports, "1.json"), JSON.stringify(record));
  const other = {
    name: "init-box",
    by,
    box: "other" as BoxId,
    boxName: "other",
    incarnation: "i-1",
    currency: "EUR",
  } as const;
  await accounting.execute(other);
  const user = accounting.query({ name: "user", id: zoe });
  assert.ok(user);
  await eraseUser(accounting, { user, by, formerLogins: [], salt: "box", now: 0 });
  await place.keep();
  await place.upkeepAt(start + 60_000);
  const left = JSON.parse(readFileSync(join(imports, "1.json"), "utf8")) as typeof record;
  assert.deepEqual(
    [left.added, left.changed.map(({ before }) => before.name), left.ended],
    [[], ["Ines"], true],
  );
  const marks = (): number => accounting.query({ name: "erasures" }).length;
  await place.upkeepAt(start + 400 * day);
  assert.equal(marks(), 1, "the other box was off all the time");
  const erasedUpTo = accounting.query({ name: "box", id: "box" as BoxId })?.erasedUpTo;
  assert.ok(erasedUpTo);
  await accounting.execute({ name: "report-box", by, box: "other" as BoxId, erasedUpTo });
  await place.upkeepAt(start + 401 * day);
  assert.equal(marks(), 0);
  await place.close();
});

test("somebody who came back after an erasure and was erased again is erased after a restore, too", async () => {
  const place = await withZoe("again");
  const { data } = place;
  await saveErasedList(data, [{ user: zoe, at: start }]);
  await saveErasedList(data, [{ user: zoe, at: start + 2 * day }]);
  await saveErasedList(data, [{ user: zoe, at: start + day }]);
  assert.deepEqual(await readErasedList(data), [{ user: zoe, at: start + 2 * day }]);
  await place.close();
});

test("erasing a person removes them as manager or member of budgets, and deletes the setting for who pays for them", async () => {
  const place = await withZoe("budgets");
  const { accounting } = place;
  const owner = { kind: "department", name: "Lettres" } as const;
  await accounting.execute({ name: "set-unit", by, unit: { ...owner, manager: zoe } });
  await accounting.execute({ name: "set-budget", by, owner, change: {} });
  await accounting.execute({ name: "set-budget-member", by, owner, member: zoe, isMember: true });
  await accounting.execute({
    name: "set-payer",
    by,
    owner: { kind: "user", name: zoe },
    setting: { pays: "credit" },
  });
  const readFacts = () => accounting.query({ name: "paying-facts", user: zoe });
  assert.partialDeepStrictEqual(readFacts(), { payer: { pays: "credit" }, joined: [owner], headed: [owner] });
  const user = accounting.query({ name: "user", id: zoe })!;
  await eraseUser(accounting, { user, by, formerLogins: [], salt: "box", now: 0 });
  await place.keep();
  await place.upkeepAt(start + 60_000);
  assert.deepEqual(readFacts(), { joined: [], left: [], headed: [], approvals: [] });
  await place.close();
});

test("a clock that is known to be wrong removes no voucher that is still good", async () => {
  const place = await withZoe("vouchers");
  const { accounting } = place;
  const batch = { id: "autumn", title: "Autumn", endsAt: start + 90 * day };
  await accounting.execute({ name: "add-vouchers", by, batch, cards: [{ index: "a", amount: money(500) }] });
  const hasVoucher = () => accounting.query({ name: "voucher", voucher: "a" }) !== undefined;
  await place.keep();
  await place.upkeepAt(start + 3_650 * day, false);
  assert.equal(hasVoucher(), true);
  await place.upkeepAt(start + 3_650 * day);
  assert.equal(hasVoucher(), false);
  await place.close();
});
