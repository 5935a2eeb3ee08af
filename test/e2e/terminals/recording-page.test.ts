// Tests the button that records a device in the console.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startRecordedAgent } from "#test/fakes/printers/recorded-agent.ts";
import { parseRecording } from "#test/recordings/replay.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { hallConfig } from "../support/box-process.ts";
import { readDownloadText, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

test("an administrator reads a printer's recording, and downloads exactly that text", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const counters = { "1.3.6.1.4.1.367.3.2.1.2.19.4.0": 4711 };
  using agent = await startRecordedAgent(counters);
  const { box } = await startHall(t, { box: { config: `${hallConfig}snmp: { port: ${agent.port} }\n` } });
  const { page, picture, assertAccessible } = await openConsole(t, box, {}, "/admin/printers/hall");
  await page.getByRole("button", { name: say("fr", "page.more-acts") }).click();
  await page.getByRole("menuitem", { name: say("fr", "recording.title") }).click();
  const shown = (await page.getByText('"quoinRecording"').textContent()) ?? "";
  assert.deepEqual(parseRecording(shown).snmp, counters);
  await picture("recording");
  await assertAccessible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: say("fr", "recording.download") }).click();
  assert.equal(await readDownloadText(await download), shown);
});
