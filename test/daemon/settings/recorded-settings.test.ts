// Tests that changes to audited settings are recorded in the ledger, both on a standalone box and in a
// cluster, even if they cannot be recorded at the first attempt.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import type { BoxId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import type { NoticeDefaults } from "#domain/reports/user-notification.ts";
import { readSettings } from "#settings/layered-settings.ts";
import { recordNotices, recordSettingsChanges, type SettingsRecord } from "#settings/recorded-settings.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { discardingLog } from "../printing/spool-fixture.ts";

const root = mkdtempSync(join(tmpdir(), "quoin-recorded-"));
after(() => rmSync(root, { recursive: true }));

const by = { by: "odile", at: 1_764_180_000_000 };
const open = () => readSettings({ data: mkdtempSync(join(root, "box-")), flags: {}, judge: () => [] });

test("a changed notification setting is shared with the cluster without overwriting other boxes' changes", async () => {
  const settings = await open();
  let shared: NoticeDefaults = { events: { printed: "confirm", refunded: "none" }, lowCredit: money(7) };
  const accounting = {
    query: () => shared,
    execute: async ({ notices }: { notices: NoticeDefaults }) => {
      shared = notices;
      return { done: true };
    },
  } as unknown as SettingsRecord["accounting"];
  const recorded = { accounting, box: "b-1" as BoxId, config: settings.config, keys: {}, newId: () => "id" };
  recordSettingsChanges(settings, (changed) => recordNotices(recorded, changed), {
    clock: new ManualClock(),
    log: discardingLog,
  });
  await settings.change({
    values: { "messages.refunded": "confirm", "messages.creditLow": "none", "box.name": "hall" },
    ...by,
  });
  assert.deepEqual(shared, {
    events: { printed: "confirm", refunded: "confirm", "credit-low": "none" },
    lowCredit: money(7),
  });
  const before = shared;
  await settings.change({ values: { "box.name": "library" }, ...by });
  assert.equal(shared, before, "nothing to write");
});

test("a settings change succeeds while the ledger is unwritable, and is audited later", async () => {
  const settings = await open();
  const clock = new ManualClock();
  const recorded: (readonly string[])[] = [];
  const second = Promise.withResolvers<void>();
  let isReachable = false;
  const record = async (changed: readonly string[]): Promise<undefined> => {
    if (!isReachable) throw new Error("out of reach");
    recorded.push(changed);
    second.resolve();
  };
  recordSettingsChanges(settings, record, { clock, log: discardingLog });
  assert.equal(await settings.change({ values: { "box.name": "library" }, ...by }), undefined);
  assert.deepEqual([settings.config.box.name, recorded], ["library", []]);
  isReachable = true;
  clock.advance(10_000);
  await second.promise;
  assert.deepEqual(recorded, [["box.name"]]);
});

test("a box whose settings change is refused by the cluster does not send that change again", async () => {
  const settings = await open();
  const clock = new ManualClock();
  let attempts = 0;
  const record = async () => {
    attempts += 1;
    return refuse("box-observes");
  };
  recordSettingsChanges(settings, record, { clock, log: discardingLog });
  assert.equal(await settings.change({ values: { "messages.printed": "none" }, ...by }), undefined);
  clock.advance(60_000);
  await settings.change({ values: { "log.level": "debug" }, ...by });
  assert.equal(attempts, 2, "once for each change");
});
