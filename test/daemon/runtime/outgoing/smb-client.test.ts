// Tests delivering scans into folders on a real Samba server.
import assert from "node:assert/strict";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { resolveScanFolder } from "#domain/jobs/scans/scan.ts";
import { systemClock } from "#runtime/clock.ts";
import { deliverToFolder, type FolderOutcome, toSafeFileName } from "#runtime/outgoing/smb-client.ts";
import { type FileServer, startFileServer } from "#test/fakes/smbd.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("smbd", "smbclient", "root");
const document = Buffer.alloc(1_500_000, "scan");

function deliver(
  { share, user }: FileServer,
  folder: string,
  { name = "Scan.pdf", password = "secret" } = {},
): Promise<FolderOutcome> {
  const place = resolveScanFolder({ path: `${share}${folder}` }, "amelie");
  assert(place);
  const open = async function* () {
    for (let at = 0; at < document.length; at += 65_536) yield document.subarray(at, at + 65_536);
  };
  return deliverToFolder(
    { ...place, user, password },
    { name: toSafeFileName(name), id: "0001", bytes: document.length, open },
    systemClock,
  );
}

const problemOf = (outcome: FolderOutcome): string =>
  "problem" in outcome ? outcome.problem : `saved as ${outcome.name}`;

test("a scan is saved in the person's folder, and never replaces a file of its name", { skip }, async () => {
  await using server = await startFileServer({ password: "secret" });
  const folder = join(server.folder, "amelie");
  await mkdir(folder);
  await writeFile(join(folder, 'Été; "1".pdf'.replaceAll(/[;"]/g, "-")), "");
  await writeFile(join(folder, "Scan.pdf"), "older");
  assert.deepEqual(await deliver(server, "/{login}"), { name: "Scan (2).pdf" });
  assert.deepEqual(await deliver(server, "/{login}"), { name: "Scan (3).pdf" });
  assert.equal(await readFile(join(folder, "Scan.pdf"), "utf8"), "older");
  assert.deepEqual(await readFile(join(folder, "Scan (2).pdf")), document);
  assert.deepEqual(
    (await readdir(folder)).filter((name) => name.startsWith(".quoin")),
    [],
  );
});

test("SMB file names are sanitised so that they cannot act as commands or paths", () => {
  assert.equal(toSafeFileName('a";rm x;"../b.pdf'), "a-rm x-..-b.pdf");
  assert.equal(toSafeFileName("..\\..\\"), "scan");
  assert.equal(toSafeFileName("Été 2.pdf"), "Été 2.pdf");
});

test("each kind of SMB server failure has its own error code", { skip }, async () => {
  await using server = await startFileServer({ password: "secret" });
  await mkdir(join(server.folder, "amelie"));
  assert.equal(problemOf(await deliver(server, "/{login}", { password: "wrong" })), "folder-password");
  assert.equal(problemOf(await deliver(server, "/nowhere")), "folder-missing");
  await server.stop();
  assert.equal(problemOf(await deliver(server, "/{login}")), "folder-away");
  await server.start();
  assert.equal(problemOf(await deliver(server, "/{login}")), "saved as Scan.pdf");
});

test("a full SMB server is left with no partial scan", { skip }, async () => {
  await using server = await startFileServer({ password: "secret", maxKiB: 1_000 });
  assert.equal(problemOf(await deliver(server, "")), "folder-full");
  assert.deepEqual(await readdir(server.folder), []);
});
