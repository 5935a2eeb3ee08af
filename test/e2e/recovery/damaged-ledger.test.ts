// A main box with real etcd, whose ledger is damaged while the ordinary box is off, or before there is one.

import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { withLogFiles } from "#books/ledger-files.ts";
import { decryptBackup } from "#features/backup/backup-encryption.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import {
  annex,
  assertMended,
  changeRow,
  listLedgerRemedies,
  listSetAside,
  main,
  pay,
  query,
  readLedgerStatus,
} from "../support/ledger-damage.ts";

test("a damaged ledger takes no money, and is repaired from a box that was off", {
  skip: needs("etcd"),
}, async () => {
  await using site = await Site.start({ boxes: 2, links: proxyLinks() });
  await site.sendWithRetries(main, "POST", "users", { login: "ann", name: "Ann", limited: true });
  await site.formCluster(1);
  assert.equal((await pay(site, main, "first")).outcome, "done");

  await until(
    async () => query(site, annex, "SELECT 1 FROM row WHERE kind = 'top-up'")[0],
    "the annex has it",
  );
  await site.stop(annex);
  await pay(site, main, "missed");
  await untilEqualInCluster(
    "it is in the ledger",
    async () => (await readLedgerStatus(site, main)).behind,
    0,
  );
  await changeRow(site, main, "first");
  assert.equal((await site.sendWithRetries(main, "GET", "ledger/verification"))["ok"], false);
  assert.equal((await pay(site, main, "refused")).code, "ledger-damaged");
  const backup = await runQuoinInProcess([
    "backup",
    join(site.at(main).data, "refused.backup"),
    "--data",
    site.at(main).data,
  ]);
  assert.match(backup.stderr, /ledger is damaged/);
  assert.equal((await pay(site, main, "missed")).outcome, "done", "a repeat gets its answer");
  await until(async () => /no sound copy/.test(site.running(main).log()), "an attempt has failed");
  assert.match((await listLedgerRemedies(site, main)).join("|"), /^Don't restore a backup[^|]*$/);
  assert.deepEqual(listSetAside(site, main), []);
  await site.restart(annex);
  await assertMended(site, main, "third");
  assert.equal((await site.sendWithRetries(main, "GET", "users/ann"))["balance"], 30_000);
  assert.equal(listSetAside(site, main).length, 1);
});

/** Makes a backup at the main box, and returns the text of its state and of its ledger. */
async function readBackup(site: Site): Promise<{ state: string; rows: string }> {
  const { data } = site.at(main);
  const [file, passphrase] = [join(data, "read.backup"), "twelve letters and more"];
  const { code, stderr } = await runQuoinInProcess(["backup", file, "--passphrase", "--data", data], {
    input: passphrase,
  });
  assert.equal(code, 0, stderr);
  const content = await text((await decryptBackup(file, async () => passphrase)).text);
  rmSync(file);
  const [state = "", rows = ""] = content.split('{"section":"books"}');
  return { state, rows };
}

/** Leaves the payment "missed" at the main box alone, in a ledger whose last row stops the next start. */
async function spoilStart(site: Site, change?: string): Promise<void> {
  await site.sendWithRetries(main, "POST", "users", { login: "ann", name: "Ann", limited: true });
  await site.formCluster(1);
  await pay(site, main, "first");
  await site.stop(annex);
  await pay(site, main, "missed");
  await until(
    async () => !/\/k\/row\/.*missed/.test((await readBackup(site)).state),
    "it has left the outbox",
  );
  await site.stop(main);
  if (change !== undefined) await changeRow(site, main, change);
  query(site, main, "UPDATE row SET at = 1 << 62 WHERE seq = (SELECT max(seq) FROM row)");
  await site.restart(main);
  assert.equal(listSetAside(site, main).length, 1);
  await site.restart(annex);
}

test("a ledger that was set aside at the start gives the repair the rows that no other box has", {
  skip: needs("etcd"),
}, async () => {
  await using site = await Site.start({ boxes: 2, links: proxyLinks() });
  await spoilStart(site);
  await assertMended(site, main, "third");
  assert.equal(query(site, main, "SELECT 1 FROM row WHERE kind = 'top-up'").length, 3);
});

test("a backup saves the sound rows of a ledger that was set aside and cannot be repaired", {
  skip: needs("etcd"),
}, async () => {
  await using site = await Site.start({ boxes: 2, links: proxyLinks() });
  await spoilStart(site, "missed");
  const readStage = async () => (await readLedgerStatus(site, main)).repair;
  await untilEqualInCluster("the repair is given up", readStage, "impossible");
  const { rows } = await readBackup(site);
  assert.deepEqual(rows.match(/"(reason":"first|means":"carried-over)"/g), [
    '"reason":"first"',
    '"means":"carried-over"',
  ]);
});

test("a cluster's only box asks where copies go, and repairs a deleted ledger from its mirror", {
  skip: needs("etcd"),
}, async () => {
  await using site = await Site.start({ boxes: 1, links: proxyLinks() });
  await site.sendWithRetries(main, "POST", "users", { login: "ann", name: "Ann", limited: true });
  await pay(site, main, "alone");
  await site.formCluster(1);
  await pay(site, main, "founded");
  await until(async () => query(site, main, "SELECT 1 FROM row WHERE kind = 'top-up'")[1], "it is booked");
  const read = () => query(site, main, "SELECT seq, hex(hash) AS hash FROM row WHERE kind = 'top-up'");
  const before = read();
  await site.stop(main);
  for (const file of withLogFiles(join(site.at(main).data, "books.sqlite"))) rmSync(file, { force: true });
  await site.restart(main);
  await until(async () => (await readLedgerStatus(site, main)).verified?.ok, "the ledger is mended");
  assert.deepEqual(read(), before);
  assert.equal((await pay(site, main, "mended")).outcome, "done");
  assert.equal((await site.sendWithRetries(main, "GET", "users/ann"))["balance"], 30_000);
  assert.equal((await site.sendWithRetries(main, "GET", "ledger/verification"))["ok"], true);
  const { findings } = await site.sendWithRetries(main, "GET", "findings");
  const codes = (findings as { code: string }[]).map(({ code }) => code);
  assert.deepEqual(codes.filter((code) => /^(backup|data|books)-/.test(code)).sort(), [
    "backup-none",
    "data-mended",
  ]);
});
