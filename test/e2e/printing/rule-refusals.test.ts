// Tests what people read of a refusing rule without a message, and what `quoin` says of a rule without effect.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { startModule } from "#test/fakes/devices/io-module.ts";
import { needs } from "#test/setup/tools.ts";
import { printJob } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openPortalAsAmelie } from "../support/browser/portal-person.ts";
import { pressKeys, startHall, waitForPricedJobs, waitForScreen } from "../support/hall.ts";
import { addLockedCopier } from "../support/locked-copier.ts";

const card = { params: { terminal: "hall" }, body: { number: "C0FFEE" } };

test("a refusing rule's conditions are the reason at the terminal and in the portal", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Exposé"), "amelie", "Exposé");
  await waitForPricedJobs(box, 1);
  await box.quoin("rule", "add", "long", "--when", "pages>2 printer=hall", "--then", "refuse");
  const saved = await box.quoin("rule", "add", "longer", "--when", "pages>9 printer=hall", "--then", "black");
  assert.partialDeepStrictEqual(saved["ineffective"], [{ rule: "longer", reason: "refused-before" }]);
  await box.client.call("POST /api/v1/terminals/{terminal}/card", card);
  await waitForScreen(box, /Exposé/);
  await pressKeys(box, "#");
  await waitForScreen(box, /more\s+than\s+2\s+pages/);
  const { page, picture } = await openPortalAsAmelie(t, box, { size: "phone" });
  await page
    .getByText("Une règle refuse ce document, car il fait plus de 2 pages et est imprimé à hall.")
    .first()
    .waitFor();
  await picture("portal-rule-refused");
});

test("a copier that a rule keeps locked gives the rule's reason", async (t) => {
  const module = await startModule();
  const { box } = await startHall(t);
  t.after(() => module.close());
  await addLockedCopier(box, module);
  await box.quoin("rule", "add", "dear", "--when", "cost>0.10", "--then", "refuse");
  await box.client.call("POST /api/v1/terminals/{terminal}/card", card);
  await waitForScreen(box, /costs\s+more\s+than\s+€0\.10/);
  assert.equal(module.isOpen(), false);
});
