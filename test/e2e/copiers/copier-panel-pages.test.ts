// Tests the set-up of a copier's panel in a real browser. A sweep goes on through its trial, which takes real time.
import assert from "node:assert/strict";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { startCopier } from "#test/fakes/copiers/copier.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import { fill, type Key } from "#words/index.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";
import { addCopier, connectPanel, panelConfig } from "../support/panel-box.ts";

const skip = needs("chromium-headless-shell") || needs("ldapsearch") || needs("snmpd");
const words = (key: Key): string => fill("fr", key, {});
/** The box reads the counters once before the operator begins. */
const walkMs = 3_000;

test("an administrator enables sign-in on a copier's panel, gets the settings for a Ricoh and sees the copier's requests", {
  skip,
  timeout,
}, async (t) => {
  const copier = await startCopier("kyocera");
  t.after(() => copier.close());
  const { box } = await startHall(t, { box: { config: `${panelConfig}snmp:\n  port: ${copier.port}\n` } });
  await addCopier(box, "127.0.0.1");
  const { page, picture, assertAccessible } = await openConsole(
    t,
    box,
    {},
    "/admin/devices?open=copier:library",
  );
  const press = (key: Key) => page.getByRole("button", { name: words(key), exact: true }).click();
  const see = (key: Key) => page.getByText(words(key)).first().waitFor();
  await press("panel.on");
  const { panel } = await connectPanel(box, await page.getByLabel(words("panel.field.secret")).inputValue());
  await page.getByLabel(words("panel.make")).selectOption("ricoh");
  await page.getByText("Login Name Attribute").waitFor();
  await panel.showCard("EEFFC0");
  await see("panel.outcome.unknown-card");
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 1700 });
    await picture(`copier-panel-${width}`);
  }
  await assertAccessible();

  if (isSweep) {
    await press("admin.copier.trial.start");
    await copier.press({ copy: 3 }, walkMs);
    await see("copier.control.counted");
    await press("panel.trial.start.admitted");
    await systemClock.sleep(walkMs);
    assert.equal((await panel.showCard("C0FFEE")).code, 0);
    await copier.press({ copy: 1 });
    await press("panel.trial.start.refused");
    await systemClock.sleep(walkMs);
    assert.equal((await panel.showCard("C0FFEE")).code, 49);
    assert.equal(await page.getByText(words("copier.control.locked")).count(), 0);
    await see("panel.trial.locked");
    await see("copier.control.locked");
  }

  await press("panel.off");
  await see("panel.confirm");
  await press("panel.off");
  await see("panel.hint");
  assert.equal((await panel.showCard("C0FFEE")).code, 255);
});
