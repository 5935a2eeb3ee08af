// Tests that a change of certificate either keeps the computers that print by CUPS, or names them beforehand.
import assert from "node:assert/strict";
import type { X509Certificate } from "node:crypto";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import { dayMs } from "#domain/time-units.ts";
import type {
  CertificateChange,
  Certificates,
} from "#features/network/certificates/certificate-selection.ts";
import { handOver } from "#test/daemon/settings/site-fixture.ts";
import { host, readShown, SiteBoxes } from "./site-boxes.ts";

const address = "10.0.0.7";

/** Returns a function that prints at a box with the check of CUPS 2.4, and says whether the job arrived. */
function setUpComputer(name = host): (box: Certificates) => Promise<boolean> {
  let first: X509Certificate | undefined;
  return async (box) => {
    const shown = await readShown(box, name);
    first ??= shown;
    const isNewer = shown.validToDate > first.validToDate && shown.checkHost(name) !== undefined;
    if (!isNewer && shown.fingerprint256 !== first.fingerprint256) return false;
    box.tls?.noteCupsJob?.(address, name, shown);
    return true;
  };
}

async function listWarned(box: Certificates, change: CertificateChange): Promise<string[]> {
  const pins = await box.preview(change);
  assert.ok(Array.isArray(pins));
  return pins.map((pin) => pin.address ?? pin.host);
}

const toUpload = (files: Buffer[]): CertificateChange => ({ source: "uploaded", files, passphrase: "" });

test("a computer that a shorter certificate stops is named at any box, and reported until it prints", async () => {
  await using boxes = new SiteBoxes();
  const [a, b, print] = [await boxes.start("a"), await boxes.start("b"), setUpComputer()];
  await print(b);
  const short = await boxes.buy(90);
  assert.deepEqual(await listWarned(a, toUpload(await boxes.buy(400))), []);
  assert.deepEqual(await listWarned(a, toUpload(short)), [address]);
  assert.deepEqual(await listWarned(a, { source: "acme", names: [host] }), [address]);
  await a.upload(short, "");
  await boxes.settle();
  assert.deepEqual([await print(b), b.state().stopped?.[0]?.address], [false, address]);
  await setUpComputer()(b);
  assert.deepEqual(b.state().stopped, []);
});

test("the box's own certificate outlasts a removed one, or the removal warns", async () => {
  for (const [days, warned] of [
    [700, []],
    [3_000, [address]],
  ] as const) {
    await using boxes = new SiteBoxes();
    const [a, b, print] = [await boxes.start("a"), await boxes.start("b"), setUpComputer()];
    await a.upload(await boxes.buy(days), "");
    await print(a);
    assert.deepEqual(await listWarned(a, { source: "own" }), warned);
    await a.backToOwn();
    await boxes.settle();
    for (const box of [a, b]) assert.equal(await print(box), warned.length === 0);
  }
});

test("a former name and an alias go on printing after a rename and a renewal, but are not vouched for", async () => {
  await using boxes = new SiteBoxes();
  const a = await boxes.start("a");
  const computers = [host, "alias.local", "localhost"].map(setUpComputer);
  for (const print of computers) await print(a);
  boxes.names = ["copy.school.example"];
  for (const days of [0, 300]) {
    boxes.clock.advance(days * dayMs);
    await a.checkNow();
    if (days > 0)
      assert.ok(!(await readFile(join(boxes.root, "a/cups-computers.json"), "utf8")).includes(address));
    for (const print of computers) assert.ok(await print(a));
  }
  for (const name of [host, "alias.local"])
    assert.match((await readShown(a, name)).issuer, /not to be trusted/);
});

test("a spare box with an older certificate keeps the computers of the box that it replaces", async () => {
  await using boxes = new SiteBoxes();
  const [spare, print] = [await boxes.start("a"), setUpComputer()];
  boxes.clock.advance(100 * dayMs);
  await print(await boxes.start("b"));
  await boxes.settle();
  await boxes.stop("b");
  handOver(boxes.site, "b" as BoxId, "a" as BoxId);
  await boxes.settle();
  assert.ok(await print(spare));
});

test("an upgrade changes no box's certificate, and later changes warn of computers that are not known", async () => {
  await using boxes = new SiteBoxes();
  boxes.names = [];
  const [short, print] = [await boxes.buy(90), setUpComputer()];
  // An earlier release shared no certificate.
  for (const name of ["a", "b"]) boxes.site.cutOff.add(name);
  await (await boxes.start("a")).upload(short, "");
  await print(await boxes.start("b"));
  for (const name of ["a", "b"]) {
    await boxes.stop(name);
    await rm(join(boxes.root, name, "cups-computers.json"));
  }
  await writeFile(join(boxes.root, "a/secrets/tls/chosen.json"), '{"source":"uploaded"}');
  boxes.site.cutOff.clear();
  const [a, b] = [await boxes.start("a"), await boxes.start("b")];
  await boxes.settle();
  assert.deepEqual(await listWarned(a, toUpload(short)), [host]);
  assert.deepEqual([await print(b), b.state().apart, a.state().stopped], [true, true, []]);
  assert.equal((await boxes.start("c")).state().source, "uploaded");
});
