// Tests when printing by mail is shown as on.
import assert from "node:assert/strict";
import { test } from "node:test";
import { mailToPrint } from "#features/diagnosis/services/document-services.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { partial } from "#test/fakes/partial.ts";

test("printing by mail is off while the box has no address for it, although scanners can mail to the box", () => {
  const { config } = fakeBox();
  const isOn = (): boolean =>
    mailToPrint.isOn(partial({ config, mailbox: partial({ state: () => undefined }) }));
  Object.assign(config.mailToPrint, { listen: "0.0.0.0:2525" });
  assert.equal(isOn(), false);
  Object.assign(config.mailToPrint, { address: "documents@school.example" });
  assert.equal(isOn(), true);
});
