// Tests the rules for system updates: signatures, release versions, the two system partitions ("slots"), and
// the checks that a new system must pass.
import assert from "node:assert/strict";
import { generateKeyPairSync } from "node:crypto";
import { test } from "node:test";
import {
  type BoxStatusReport,
  findTrialFailures,
  toUpdateBaseline,
} from "#features/updates/boot-health-check.ts";
import {
  formatGrubEnvironment,
  parseGrubEnvironment,
  parseRunningSlot,
  withDefaultSlot,
  withTrialSlot,
} from "#update-format/boot-choice.ts";
import {
  type BundleHeader,
  findReleaseProblem,
  isOlderRelease,
  openBundle,
  signUpdateHeader,
} from "#update-format/bundle.ts";

const header: BundleHeader = {
  version: "0.2.0",
  built: 1_800_000_000,
  architecture: "x64",
  bytes: 5,
  sha256: "ab",
};
const running = { version: "0.2.0", built: 1_800_000_000, architecture: "x64" };

test("an update bundle is accepted only unaltered and with the right signing key", () => {
  const ours = generateKeyPairSync("ed25519");
  const theirs = generateKeyPairSync("ed25519");
  const signed = signUpdateHeader(header, ours.privateKey);
  const bundle = Buffer.concat([signed, Buffer.from("hello")]);
  assert.deepEqual(openBundle(bundle, [theirs.publicKey, ours.publicKey]), { header, start: signed.length });
  assert.equal(openBundle(bundle, [theirs.publicKey]), "unsigned");
  assert.equal(openBundle(bundle, []), "unsigned");
  for (let at = 0; at < signed.length - 1; at++) {
    const corrupted = Buffer.from(bundle);
    corrupted[at] = (corrupted[at] ?? 0) ^ 4;
    const opened = openBundle(corrupted, [ours.publicKey]);
    // A changed bundle may still open, because different base64 characters can decode to the same bytes.
    if (typeof opened !== "string") assert.deepEqual(opened.header, header, `byte ${at}`);
  }
  for (const other of ["", "quoin update 1", "quoin update 1\n{}", "PK\u0003\u0004"])
    assert.equal(openBundle(Buffer.from(other), [ours.publicKey]), "no-bundle");
});

test("an older update or one for other hardware is refused, but the same version is accepted", () => {
  assert.equal(findReleaseProblem(header, running), undefined);
  assert.equal(findReleaseProblem(header, { ...running, built: running.built + 1 }), "older");
  assert.equal(findReleaseProblem(header, { ...running, version: "0.10.0", built: 0 }), "older");
  assert.equal(findReleaseProblem(header, { ...running, architecture: "arm64" }), "other-machine");
  assert.equal(findReleaseProblem(header, { ...running, edition: "office" }), "other-edition");
  assert.equal(isOlderRelease({ version: "1.0", built: 9 }, { version: "1.0.1", built: 1 }), true);
  assert.equal(isOlderRelease({ version: "2.0.0", built: 1 }, { version: "1.9.9", built: 9 }), false);
});

test("marking a system partition for a trial boot, then as the default, leaves GRUB's other variables unchanged", () => {
  const before = new Map([
    ["slot", "a"],
    ["arguments", "console=ttyS0"],
  ]);
  const tried = parseGrubEnvironment(formatGrubEnvironment(withTrialSlot(before, "b")));
  assert.deepEqual(Object.fromEntries(tried), { slot: "a", arguments: "console=ttyS0", trial: "b" });
  const block = formatGrubEnvironment(withDefaultSlot(tried, "b"));
  assert.equal(block.length, 1024);
  assert.deepEqual(Object.fromEntries(parseGrubEnvironment(block)), {
    slot: "b",
    arguments: "console=ttyS0",
    trial: "",
  });
  assert.equal(parseGrubEnvironment(Buffer.from("")).size, 0);
  assert.throws(() => formatGrubEnvironment(new Map([["arguments", "x".repeat(600)]])));
  assert.deepEqual(parseRunningSlot("BOOT_IMAGE=x quiet quoin.slot=b quoin.trial\n"), {
    slot: "b",
    onTrial: true,
  });
  assert.deepEqual(parseRunningSlot("quoin.slot=a"), { slot: "a", onTrial: false });
  assert.equal(parseRunningSlot("root=/dev/sda1 quoin.slot=abc"), undefined);
});

test("to pass its health check, an updated system must serve requests, hold the data, convert documents and reach its printers", () => {
  const answer = (printers: BoxStatusReport["printers"], rows = 7): BoxStatusReport => ({
    store: { breaches: [] },
    books: { rows },
    users: 2,
    selfTest: "passed",
    printers,
  });
  const before = toUpdateBaseline(
    answer([
      { name: "hall", state: "idle" },
      { name: "attic", state: "unreachable" },
    ]),
  );
  assert.deepEqual(findTrialFailures(before, undefined), [{ is: "silent" }]);
  assert.deepEqual(findTrialFailures(before, answer([{ name: "hall", state: "stopped" }])), []);
  assert.deepEqual(findTrialFailures(before, answer([{ name: "hall", state: "unreachable" }])), [
    { is: "printer", name: "hall" },
  ]);
  assert.deepEqual(findTrialFailures(before, answer([], 6)), [
    { is: "data" },
    { is: "printer", name: "hall" },
  ]);
  const { selfTest: _, ...untested } = answer([{ name: "hall", state: "idle" }]);
  for (const broken of [
    untested,
    { ...untested, selfTest: "running" },
    { ...untested, selfTest: "failed" },
  ] as const)
    assert.deepEqual(findTrialFailures(before, broken), [{ is: "documents" }]);
  assert.deepEqual(
    findTrialFailures(before, { ...untested, selfTest: "passed", users: 1 }),
    [],
    "a user was deleted during the trial",
  );
  assert.deepEqual(findTrialFailures(before, { ...untested, selfTest: "passed", users: 0 }), [
    { is: "data" },
  ]);
});
