// Tests that a reader profile stays while a device of another box uses it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { removeReaderProfile } from "#features/terminals/device-settings.ts";
import { operator } from "#test/daemon/state/school.ts";
import { fakeThreeBoxes } from "../diagnosis/three-boxes.ts";

test("a reader profile that another box uses is removed only after that box", async () => {
  const { deps, setBox } = fakeThreeBoxes();
  const value = [{ name: "loft", devices: [{ driver: "network-line", profile: "office" }] }];
  const state = {
    find: () => undefined,
    resolve: (box: string) => (box === "attic" ? { value } : undefined),
  };
  Object.assign(deps, { sharedSettings: { state } });
  const remove = () => removeReaderProfile(deps, "office", operator);
  assert.deepEqual(await remove(), {
    refused: "still-in-use",
    with: {
      kind: "terminal",
      name: "loft",
      titles: "loft",
      removedKind: "reader-profile",
      removed: "office",
    },
  });
  setBox("attic", { removed: { at: 1, reason: "dead" } });
  assert.partialDeepStrictEqual(await remove(), { refused: "no-such-thing" });
});
