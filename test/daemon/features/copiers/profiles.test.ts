// Tests how a copier's profile is shown, and copiers whose counters were stored by Quoin's second release.
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { counterFeatures } from "#domain/printers/copier.ts";
import { applyCounterReading } from "#features/copiers/attribution.ts";
import { CopierFile } from "#features/copiers/copier-state-file.ts";
import type { Counts } from "#features/copiers/counts.ts";
import { copierProfiles } from "#features/copiers/profiles.ts";
import { isCountedByCopier } from "#features/scans/scanners.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { needs } from "#test/setup/tools.ts";
import { library, startSnmpCopierBox } from "./copier-fixture.ts";

const skip = needs("snmpd");

/** Waits until the box has reported the copier's detected counters. */
const waitForReport = ({ it, passUntil }: Awaited<ReturnType<typeof startSnmpCopierBox>>): Promise<void> =>
  passUntil("the report", () => it.box.deps.accounting.query({ name: "copiers" })[0]?.found !== undefined);

test("counters that a copier lacks are shown as unknown, and its scans are charged when their files arrive", {
  skip,
}, async (t) => {
  const place = await startSnmpCopierBox(t, "xerox-totals", { profile: "xerox" });
  await waitForReport(place);
  const { proof, counters, countersFound, version } = await place.status();
  assert.deepEqual([proof, countersFound, version], ["programs", true, 1]);
  assert.deepEqual(Object.values(counters), [
    "unknown",
    "programs",
    "programs",
    "unknown",
    "unknown",
    "unknown",
  ]);
  assert.equal(isCountedByCopier(place.it.box.deps.accounting, library, false), false);
  const { stdout } = await runQuoinInProcess(["copier", "list", "--data", place.it.data]);
  assert.match(stdout, /Other programs only +Copies apart from prints, Scans, Faxes sent, Faxes received/);
  const profiles = await runQuoinInProcess(["copier", "profiles", "--data", place.it.data]);
  assert.match(
    profiles.stdout,
    /^sharp +counters +Sharp +Recording of a real device +Paper size of copies$/m,
  );
});

test("a Sharp copier set to read generic page counters raises a warning that recommends the Sharp counter profile", {
  skip,
}, async (t) => {
  const place = await startSnmpCopierBox(t, "sharp", { profile: "standard" });
  await waitForReport(place);
  assert.match((await place.call("GET", "findings")).text, /Choose the profile sharp/);
  const typo = await place.call("PUT", "copiers/library", { profile: "shrap" });
  assert.deepEqual([typo.status, /Choose from: brother, canon/.test(typo.text)], [400, true]);
  const { json } = await place.call("PUT", "copiers/library", { profile: "Triumph-Adler" });
  assert.deepEqual([json.profile, json.betterProfile, json.control], ["kyocera", undefined, "none"]);
});

/**
 * Simulates an upgrade from Quoin's second release. `stored` is the reading of the copier's counters that
 * this release saved, and `counts` is the first reading after the upgrade. Returns the pages counted and the
 * alarm raised by that reading.
 */
function afterUpgrade(stored: Counts, counts: Counts): readonly unknown[] {
  const record = { visits: [], unbooked: [], look: { at: 0, counts: stored } };
  const { alarm, unbooked } = applyCounterReading(record, {
    at: 1,
    counts,
    lateMs: 0,
    control: "counted",
    hasPrinted: false,
  });
  return [alarm?.why, ...unbooked.map(({ service, mono, color }) => `${service} ${mono}+${color}`)];
}

test("after an upgrade changes how a copier's counter is read, the jump in its value charges nobody and raises no alert", () => {
  const kyocera = { layout: "kyocera", copy: 12, "copy-color": 5, scan: 300, "copy:a3": 9 };
  assert.deepEqual(afterUpgrade({ copy: 10, "copy-color": 5, scan: 1_320 }, kyocera), [
    undefined,
    "copy 2+0",
  ]);
  assert.deepEqual(
    afterUpgrade(
      { copy: 7_000, "copy-color": 200 },
      { layout: "xerox", copy: 900, "copy-color": 300, scan: 9 },
    ),
    [undefined],
  );
  assert.deepEqual(afterUpgrade({ copy: 7_000 }, { layout: "xerox-totals", copy: 7_004 }), [
    undefined,
    "copy 4+0",
  ]);
  // Quoin's second release did not know this copier profile, and stored the copier's lifetime page counter
  // instead.
  assert.deepEqual(afterUpgrade({ copy: 500 }, { layout: "sharp", copy: 900, "copy-color": 40 }), [
    undefined,
  ]);
  assert.deepEqual(afterUpgrade({ layout: "xerox", copy: 900 }, { layout: "xerox-totals", copy: 7_000 }), [
    "other",
  ]);
});

test("a copier counter reading saved during a rollback to an older version is the baseline after the next upgrade", async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-copier-file-"));
  t.after(() => rm(directory, { recursive: true }));
  const path = join(directory, "library.json");
  const look = { at: 1, counts: { layout: "kyocera", copy: 10, scan: 300 } };
  await CopierFile.open(path).change((record) => ({ ...record, look }));
  assert.deepEqual(CopierFile.open(path).record.look, look);
  const stored = JSON.parse(await readFile(path, "utf8"));
  assert.equal(stored.look, undefined);
  const older = { at: 2, counts: { copy: 50, scan: 1_400 } };
  await writeFile(path, JSON.stringify({ ...stored, look: older }));
  assert.deepEqual(CopierFile.open(path).record, { visits: [], unbooked: [], look: older });
});

test("the documented table of copier makes matches the profiles in the code", async () => {
  const text = await readFile(new URL("../../../../docs/devices.md", import.meta.url), "utf8");
  const marks = { recording: "R", programs: "P", none: "N", unknown: "–" };
  for (const { interface: way, name, counters } of copierProfiles.filter(
    (each) => each.interface !== "coin-box",
  )) {
    const table = text.slice(text.indexOf(way === "codes" ? "### Files of user codes" : "## Makes"));
    const cells = counterFeatures.map((feature) => marks[counters[feature]]).join(" | ");
    assert.ok(table.includes(`| \`${name}\` | ${cells} |`), `${way} ${name}: ${cells}`);
  }
});

test("A3 copies keep their size when an upgrade renames their counter", () => {
  const stored = { layout: "any", copy: 10, "copy:a3": 4 };
  for (const renamed of ["copy:oversize", "copy:a3/ledger"]) {
    const counts: Counts = { layout: "any", copy: 13, [renamed]: 6 };
    const { unbooked } = applyCounterReading(
      { visits: [], unbooked: [], look: { at: 0, counts: stored } },
      { at: 1, counts, lateMs: 0, control: "counted", hasPrinted: false },
    );
    assert.deepEqual(unbooked[0]?.sizes, [{ color: false, size: "a3", count: 2 }]);
  }
});
