// Tests whose scan it is at a copier that has sign-in on its panel, and a terminal beside it.
import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { type TestContext, test } from "node:test";
import type { Copier } from "#domain/printers/copier.ts";
import { panelPlaceOf } from "#domain/printers/copier-panel.ts";
import { isRefusal } from "#domain/refusal.ts";
import { amelie, createScanFixture, hall, hugo, pdf, scanner } from "./scan-fixture.ts";

async function signInAtPanel(t: TestContext, locked: boolean, box = "here") {
  const site = await createScanFixture(t);
  site.copiers.push({
    name: scanner,
    box,
    interface: "counters",
    trial: { made: 3, counted: 3 },
    panel: { trial: { locked } },
  } as unknown as Copier);
  site.visits.begin(panelPlaceOf(scanner), amelie);
  const scan = async () => {
    const taken = await site.scans.take({ scanner, document: Readable.from([pdf]), isProvisional: true });
    assert.ok(!isRefusal(taken));
    return [taken.owner ?? taken.claimants?.[0], taken.near];
  };
  return { site, scan };
}

for (const locked of [true, false])
  test(`a scan at ${locked ? "a locked" : "an unlocked"} copier panel is not assigned to the user at the nearby terminal`, async (t) => {
    const { site, scan } = await signInAtPanel(t, locked);
    assert.deepEqual(await scan(), locked ? [amelie, [amelie]] : [undefined, [amelie]]);
    site.visits.begin(hall, hugo);
    assert.deepEqual(await scan(), [undefined, [amelie, hugo]]);
  });

test("scans sent to a box that does not handle that copier's sign-ins are assigned to no user", async (t) => {
  const { site, scan } = await signInAtPanel(t, true, "elsewhere");
  site.visits.begin(hall, hugo);
  assert.deepEqual(await scan(), [undefined, undefined]);
});
