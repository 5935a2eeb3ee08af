// Tests the settings that the previous release has and this one has retired, while boxes of both share the state.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Document } from "yaml";
import { retiredSettings } from "#config/migrations.ts";
import type { BoxId } from "#domain/ids.ts";
import { checkSharedSettings } from "#features/diagnosis/findings/settings.ts";
import { keys } from "#state/storage/keys.ts";
import { Site, type TestBox } from "./site-fixture.ts";

const old = "old" as BoxId;
const change = { revision: 1, at: 1_000, by: "ada" };
const byName = <T>(value: T): Record<string, T> =>
  Object.fromEntries(retiredSettings.map((name) => [name, value]));
const ofSite = byName({ ...change, value: true });
const ofOldBox = byName({ ...change, value: false, isOverride: true });

/** Starts the deciding box on the state and the file that the previous release left, beside a box that still runs it. */
async function startUpdated(site: Site, refused: readonly string[] = []): Promise<TestBox> {
  const report = { startedWith: 1, waiting: [], refused: [], isRestartDue: false };
  site.world.apply(
    new Map<string, object>([
      [keys.box(old), { id: old, name: old, role: "voter" }],
      [keys.settingsHead, { revision: 1, isCompared: true }],
      [keys.settings("site"), { entries: ofSite }],
      [keys.settings(old), { entries: ofOldBox }],
      [keys.settingsReport("a" as BoxId), report],
      [keys.settingsReport(old), { ...report, waiting: retiredSettings, refused }],
    ]),
  );
  const own = new Document({ revision: 1, changed: byName({ ...change, checksum: 1 }) });
  for (const name of retiredSettings) own.setIn(name.split("."), true);
  return site.start("a", { own: own.toString() });
}

const listFindings = ({ shared }: TestBox): string[] =>
  Array.from(
    checkSharedSettings({ sharedSettings: shared, currency: "EUR", clock: { now: () => 0 } }, "en"),
    ({ code, subject }) => `${code} ${subject}`,
  );

test("a retired setting causes no finding, even if an old box overrides or refuses it", async () => {
  using site = new Site();
  const box = await startUpdated(site, retiredSettings);
  assert.deepEqual([listFindings(box), box.settings.waiting], [[], []]);
});

test("an old box's refusal of a setting that still exists is a finding", async () => {
  using site = new Site();
  const box = await startUpdated(site, [...retiredSettings, "language"]);
  assert.deepEqual(listFindings(box), ["settings-refused old"]);
});

test("the values of retired settings stay in the state for old boxes when other settings change", async () => {
  using site = new Site();
  const box = await startUpdated(site);
  assert.equal(await box.set({ language: "en", "spool.holdHours": "5" }), undefined);
  await site.settle();
  assert.partialDeepStrictEqual(site.world.get(keys.settings("site")), { entries: ofSite });
  assert.deepEqual(site.world.get(keys.settings(old)), { entries: ofOldBox });
});

test("a rewritten file forgets who changed a retired setting, so a rollback finds no reset by hand", async () => {
  using site = new Site();
  const box = await startUpdated(site);
  await box.set({ language: "en" });
  assert.deepEqual(Object.keys(box.settings.own.changed), ["language"]);
});
