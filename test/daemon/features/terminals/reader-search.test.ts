// Tests to which plugged-in devices the search for a reader listens.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

test("the search for a reader listens to a device that may be a keyboard only when asked to", async () => {
  await using it = await startFurnishedApi();
  const { terminals } = it.box.deps;
  const keyboard = { driver: "keyboard-wedge", kind: "reader", vendorId: "046d", productId: "c31c" } as const;
  const reader = { ...keyboard, vendorId: "09d8", productId: "0410", known: true } as const;
  terminals.unused = async () => [keyboard, reader, { ...reader, driver: "number-pad", kind: "keypad" }];
  const heard: unknown[] = [];
  terminals.findReader = async (candidates) => void heard.push(candidates);
  for (const body of [{}, { unrecognised: true }])
    assert.deepEqual(
      (await requestApi(it.socket, "POST", "/api/v1/discovery/card-readings", { body })).json,
      {},
    );
  assert.deepEqual(heard, [[reader], [keyboard, reader]]);
});
