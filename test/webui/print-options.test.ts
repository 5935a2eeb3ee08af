// Tests that the console and the box agree on print options.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as box from "#domain/jobs/options/option-choices.ts";
import { isFinishKind, unsetValue } from "#webui/admin/printers/print-options.ts";

test("the console has the box's default for each option, and knows the same finishes", () => {
  for (const name of box.optionNames)
    assert.deepEqual(
      [unsetValue(name), isFinishKind(name)],
      [box.unsetValue(name), box.isFinishKind(name)],
      name,
    );
});
