// Tests taking a backup while the box is working, and restoring it: the ledger and the state must continue
// from the same point.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { after, describe, test } from "node:test";
import { Keeper } from "#books/index.ts";
import { dumpStore, restoreEngine, type StateStore } from "#cluster/index.ts";
import type { RestoreInput } from "#domain/boxes/backup.ts";
import type { AccountId, BoxId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { fingerprintOf, loadBackupAuthority } from "#features/backup/authority.ts";
import { decryptBackup } from "#features/backup/backup-encryption.ts";
import {
  type BackupEnd,
  type BackupHead,
  type BackupParts,
  backupBox,
  splitBackupLines,
} from "#features/backup/backup-file.ts";
import { UnusableBackup } from "#features/backup/flaw.ts";
import { resumeRestore } from "#features/backup/restore/data-swap.ts";
import { restoreBox } from "#features/backup/restore/restore.ts";
import { systemClock } from "#runtime/clock.ts";
import { isFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import { systemRandom } from "#runtime/random.ts";
import { ann, type BooksFixture, incarnation, openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { deleteFields } from "#test/daemon/books/personal-data/delete-fields.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-backup-"));
after(() => rmSync(root, { recursive: true }));

const made = { madeAt: 1_700_000_000_000, box: "b-1", name: "corridor", version: "0.1.0" };
const passphrase = "correct horse battery";

/** Returns the inputs of a backup, as a box with this store provides them. */
const partsOf = (
  data: string,
  { store, books }: Pick<BooksFixture, "store" | "books">,
  slow: StateStore = store,
): BackupParts => ({
  data,
  books,
  moment: async () => {
    const { rows } = books;
    return { rows, journals: [], state: dumpStore(slow, (await store.status()).revision) };
  },
  made: () => made,
  authority: () =>
    loadBackupAuthority(data, {
      box: "b-1" as BoxId,
      boxName: "corridor",
      clock: systemClock,
      random: systemRandom,
    }),
  random: systemRandom,
});

let ids = 0;
const restore = (file: string, data: string, overrides: Partial<RestoreInput> = {}) =>
  restoreBox(
    file,
    data,
    { engine: restoreEngine, newId: () => `i-${++ids}` },
    { passphrase: async () => passphrase, ...overrides },
  );

const silent: Log = {
  debug: () => undefined,
  info: () => undefined,
  warn: () => undefined,
  error: (event) => assert.fail(event),
  child: () => silent,
};
const keeperOf = ({ accounting, books }: BooksFixture): Keeper =>
  new Keeper({ books: books.file, outbox: accounting, incarnation, clock: new ManualClock(), log: silent });

/** Creates a box's data directory with its identity and its card secret. */
function boxAt(name: string): string {
  const data = join(root, name);
  mkdirSync(join(data, "secrets"), { recursive: true });
  writeFileSync(join(data, "box.json"), "{}");
  writeFileSync(join(data, "secrets", "pepper.key"), "pepper");
  return data;
}

test("a backup into a missing directory fails and names the directory", async () => {
  const file = join(root, "nowhere", "b");
  const place = await openBooksFixture(boxAt("nowhere-to"));
  const refused = await backupBox(file, partsOf(join(root, "nowhere-to"), place));
  await place.close();
  assert.ok(isRefusal(refused));
  const whole = "“file” isn't valid: there is no folder";
  assert.equal(
    refusalSentence("en", refused, "EUR").slice(0, whole.length + root.length + 10),
    `${whole} ${join(root, "nowhere")}.`,
  );
});

describe("a backup of a running box", () => {
  test("a backup taken while users are paying restores to a valid ledger that accepts new payments", async () => {
    const place = await openBooksFixture(boxAt("busy"));
    const keeper = keeperOf(place);
    await Promise.all(Array.from({ length: 30 }, (_, i) => place.topUp(`before-${i}`, 100)));
    await keeper.settled();
    await place.topUp("in-the-outbox", 100);
    const file = join(root, "busy.backup");
    // Make the backup pause after it has chosen the store revision and before it reads the store's keys.
    // During the pause, users pay and the ledger is written.
    const slow: StateStore = Object.assign(Object.create(place.store) as StateStore, {
      range: async (...which: Parameters<StateStore["range"]>) => {
        for (let i = 0; i < 20; i++) await place.topUp(`later-${i}`, 7);
        await keeper.settled();
        return place.store.range(...which);
      },
    });
    await backupBox(file, partsOf(join(root, "busy"), place, slow), passphrase);
    await keeper.close();
    await place.close();

    const data = join(root, "fresh");
    mkdirSync(data);
    writeFileSync(join(data, "restore.unfinished"), "what another restore left, and nobody can read");
    await assert.rejects(
      resumeRestore(data),
      (error: Error) => isFault(error, "data-damaged") && /quoin restore FILE/.test(error.message),
    );
    await restore(file, data);
    const restored = await openBooksFixture(data);
    const again = keeperOf(restored);
    // The fixture's clock starts over after the restore. So the ledger rows of these top-ups differ from the
    // rows that the original box wrote after the backup, although they have the same ids.
    for (let i = 0; i < 20; i++) await restored.topUp(`later-${i}`, 7);
    await again.settled();
    assert.equal(restored.accounting.rows(10).length, 0, "the keeper took them all");
    assert.equal(restored.books.verify().ok, true);
    const ids = restored.books
      .statement(`user.${ann}` as AccountId, { limit: 1000 })
      .map(({ id }) => id as string);
    for (let i = 0; i < 30; i++) assert.ok(ids.includes(`before-${i}/0`));
    assert.ok(ids.includes("in-the-outbox/0"));
    assert.equal(
      restored.books.balances().find(({ account }) => account === `user.${ann}`)?.balance,
      restored.accounting.query({ name: "user-credit", user: ann })?.balance,
    );
    assert.equal(readFileSync(join(data, "secrets", "pepper.key"), "utf8"), "pepper");
    await again.close();
    await restored.close();
  });

  test("a backup restarts if the database discards the snapshot being read, and gives up the third time", async () => {
    const data = boxAt("compacted");
    const place = await openBooksFixture(data);
    let compactions = 0;
    const forgetful: StateStore = Object.assign(Object.create(place.store) as StateStore, {
      range: async (...which: Parameters<StateStore["range"]>) => {
        if (++compactions <= 5) {
          await place.topUp(`meanwhile-${compactions}`, 7);
          await place.store.compact((await place.store.status()).revision);
        }
        return place.store.range(...which);
      },
    });
    const file = join(root, "compacted.backup");
    const backup = () => backupBox(file, partsOf(data, place, forgetful), passphrase);
    await assert.rejects(backup, (error) => isFault(error, "store-unavailable"));
    await backup();
    const credit = place.accounting.query({ name: "user-credit", user: ann });
    await place.close();
    await restore(file, join(root, "compacted-restored"));
    const restored = await openBooksFixture(join(root, "compacted-restored"));
    assert.deepEqual(restored.accounting.query({ name: "user-credit", user: ann }), credit);
    await restored.close();
  });

  test("top-ups not yet written to the ledger at backup time are written to it in their original order after a restore", async () => {
    const place = await openBooksFixture(boxAt("waiting"));
    for (const id of ["z-first", "m-second", "a-third"]) await place.topUp(id, 100);
    const file = join(root, "waiting.backup");
    await backupBox(file, partsOf(join(root, "waiting"), place), passphrase);
    await place.close();
    const data = join(root, "waiting-restored");
    await restore(file, data);
    const restored = await openBooksFixture(data);
    const keeper = keeperOf(restored);
    await restored.topUp("later", 100);
    await keeper.settled();
    assert.deepEqual(restored.books.verify(), { ok: true, rows: restored.books.rows });
    const ids = restored.books
      .statement(`user.${ann}` as AccountId, { limit: 10 })
      .map(({ id }) => id as string);
    assert.deepEqual(ids, ["later/0", "a-third/0", "m-second/0", "z-first/0"]);
    await keeper.close();
    await restored.close();
  });

  test("names in old-format ledger rows can be erased after a restore", async () => {
    const place = await openBooksFixture(boxAt("clear"));
    await place.topUp("in-clear", 100);
    const clear = (value: string): string =>
      JSON.stringify({ ...(JSON.parse(value) as object), salt: undefined });
    const writes = Array.from(place.store.projection.scan("/k/row/"), ({ key, value }) => ({
      key,
      value: clear(value),
    }));
    await place.store.commit({ compares: [], writes });
    const keeper = keeperOf(place);
    await keeper.settled();
    await keeper.close();
    const deleteNames = ({ books }: Pick<BooksFixture, "books">): string[] => {
      deleteFields(
        books.file,
        Array.from({ length: books.rows }, (_, i) => i + 1),
        ["by", "login", "reason"],
      );
      assert.equal(books.verify().ok, true);
      return [...books.rowsAfter(0)].flatMap((row) => ("login" in row && row.login ? [row.login] : []));
    };
    const file = join(root, "clear.backup");
    await backupBox(file, partsOf(join(root, "clear"), place), passphrase);
    assert.deepEqual(deleteNames(place), ["ann"]);
    await place.close();
    const data = join(root, "clear-restored");
    await restore(file, data);
    const restored = await openBooksFixture(data);
    assert.deepEqual(deleteNames(restored), []);
    await restored.close();
  });

  test("a partial backup left by a crash is replaced by the next, and only one is written at a time", async () => {
    const place = await openBooksFixture(boxAt("half"));
    const file = join(root, "half.backup");
    writeFileSync(`${file}.partial`, "half", { mode: 0o644 });
    const backup = () => backupBox(file, partsOf(join(root, "half"), place));
    const [first, second] = await Promise.all([backup(), backup()]);
    assert.ok("bytes" in first, JSON.stringify(first));
    assert.ok("refused" in second, JSON.stringify(second));
    assert.equal(existsSync(`${file}.partial`), false);
    assert.deepEqual([statSync(file).mode & 0o777, statSync(file).size], [0o600, first.bytes]);
    assert.ok("bytes" in (await backup()));
    const nowhere = await backupBox(join(root, "no", "such.backup"), partsOf(join(root, "half"), place));
    assert.ok("refused" in nowhere);
    await place.close();
  });

  test("a damaged backup or a wrong passphrase gives a specific error and restores nothing", async () => {
    const { file, data } = await getOurBackup();
    const whole = readFileSync(file);
    const flaws = async (bytes: Buffer, overrides?: Partial<RestoreInput>): Promise<string> => {
      writeFileSync(file, bytes);
      const into = join(root, "cut-into");
      const result = await restore(file, into, overrides).catch((error: unknown) => error);
      assert.equal(existsSync(join(into, "box.json")), "keys" in (result as object));
      return result instanceof UnusableBackup
        ? result.flaw
        : isRefusal(result)
          ? String(result.with?.["detail"])
          : "none";
    };
    const altered = (at: number): Buffer => Buffer.from(whole).fill((whole[at] ?? 0) ^ 1, at, at + 1);
    for (const length of [60, 400, whole.length >> 1, whole.length - 1])
      assert.equal(
        await flaws(whole.subarray(0, length)),
        length === 60 ? "no-backup" : "backup-cut",
        `${length}`,
      );
    for (const at of [200, whole.length >> 1, whole.length - 30])
      assert.equal(await flaws(altered(at)), "backup-damaged", `${at} of ${whole.length}`);
    assert.equal(
      await flaws(Buffer.concat([whole.subarray(0, -21), whole.subarray(-21)])),
      "none",
      "the same again",
    );
    rmSync(join(root, "cut-into"), { recursive: true });
    assert.equal(
      await flaws(whole, { passphrase: async () => "correct horse batterie" }),
      "backup-passphrase",
    );
    assert.equal(await flaws(whole, { passphrase: async () => undefined }), "backup-sealed");
    assert.ok(
      !whole.includes("corridor") && !readFileSync(join(data, "box.json"), "utf8").includes("sealed"),
    );
  });

  test("a backup without a passphrase gets a generated key file, which also decrypts it manually", async () => {
    const { file, key = "" } = await getForeignBackup();
    assert.match(readFileSync(key, "utf8"), /^([A-Z0-9]{6}-){4}[A-Z0-9]{6}\n$/);
    assert.equal(statSync(key).mode & 0o777, 0o600);
    const none = { passphrase: () => assert.fail("nobody is asked") };
    assert.ok("keys" in (await restore(file, join(root, "drawn-1"), none)));
    const text = readFileSync(key, "utf8");
    rmSync(key);
    assert.ok(
      "keys" in (await restore(file, join(root, "drawn-2"), { passphrase: async () => ` ${text.trim()}` })),
    );
    writeFileSync(key, text);
  });

  test("a backup signed by another CA is refused unless its fingerprint is given", async () => {
    const own = await getOurBackup();
    const foreign = await getForeignBackup();
    const refused = await restore(foreign.file, own.data);
    assert.ok(isRefusal(refused));
    assert.deepEqual(
      [refused.refused, refused.with?.["detail"], refused.with?.["authority"]],
      ["backup-unusable", "backup-foreign", foreign.authority],
    );
    assert.deepEqual(
      await restore(own.file, join(root, "checked"), { authority: foreign.authority }).then(isRefusal),
      true,
      "also on a new box",
    );
    const again = await restore(own.file, own.data);
    assert.ok("keys" in again);
    assert.deepEqual(
      again.lost,
      { rows: 1, in: join(own.data, "replaced-1") },
      "what came after it is kept, and said",
    );
    assert.ok(
      "keys" in (await restore(foreign.file, own.data, { authority: foreign.authority.toLowerCase() })),
    );
  });

  test("an old unencrypted and unsigned backup can still be restored", async () => {
    const { file } = await getOurBackup();
    const { text } = await decryptBackup(file, async () => passphrase);
    const lines = await Readable.from(splitBackupLines(text)).toArray();
    const { authority: certificate = "", ...head } = JSON.parse(lines.shift() ?? "") as BackupHead;
    const { rows } = JSON.parse(lines.pop() ?? "") as BackupEnd;
    const before = [JSON.stringify({ ...head, format: 1 }), ...lines].map((line) => `${line}\n`).join("");
    const sha256 = createHash("sha256").update(before).digest("hex");
    writeFileSync(file, `${before}${JSON.stringify({ section: "end", rows, sha256 })}\n`);
    assert.match(fingerprintOf(certificate), /^([0-9A-F]{2}:){31}[0-9A-F]{2}$/);
    const restored = await restore(file, join(root, "old-into"));
    assert.ok("keys" in restored, JSON.stringify(restored));
    assert.equal(restored.authority, undefined);
  });
});

test("a backup is split into lines correctly wherever its chunks end", async () => {
  const lines = ["one", "José\u2028Ana", "", "last"];
  for (const size of [1, 7, 1000]) {
    const whole = lines.join("\n");
    const chunks = Array.from({ length: Math.ceil(whole.length / size) }, (_, i) =>
      whole.slice(i * size, (i + 1) * size),
    );
    const given = (async function* () {
      yield* chunks;
    })();
    assert.deepEqual(await Readable.from(splitBackupLines(given)).toArray(), lines);
  }
});

type SmallBackup = Awaited<ReturnType<typeof createSmallBackup>>;
const cachedBackups: { ours?: Promise<SmallBackup>; theirs?: Promise<SmallBackup> } = {};
const getOurBackup = () => (cachedBackups.ours ??= createSmallBackup("ours"));
/** Another box's backup, encrypted with a random key instead of a passphrase. */
const getForeignBackup = () => (cachedBackups.theirs ??= createSmallBackup("theirs", null));

/** Creates a backup of a box with a few payments. */
async function createSmallBackup(name: string, under: string | null = passphrase) {
  const data = boxAt(name);
  const place = await openBooksFixture(data);
  const keeper = keeperOf(place);
  for (let i = 0; i < 5; i++) await place.topUp(`c-${i}`, 100);
  await keeper.settled();
  const file = join(root, `${name}.backup`);
  const written = await backupBox(file, partsOf(data, place), under ?? undefined);
  await place.topUp("after-it", 100);
  await keeper.settled();
  await keeper.close();
  await place.close();
  if (isRefusal(written)) throw new Error(written.refused);
  return { file, data, ...written };
}
