// Tests which changes of the kiosk's screen count as a new layout, and the change that it promises.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loadPlainModule } from "./plain-modules.ts";

test("the sign-in screens share a layout, and each page of a choice has its own", async () => {
  const { stageOf } = await loadPlainModule<{ stageOf(screen: object): string }>("kiosk/screens.ts");
  const countLayouts = (screens: readonly object[]): number => new Set(screens.map(stageOf)).size;
  assert.equal(
    countLayouts(["idle", "identify", "code", "checking", "pin", "message"].map((state) => ({ state }))),
    1,
  );
  const screens = [
    { state: "idle" },
    { state: "list" },
    { state: "job" },
    ...[1, 2].flatMap((page) => [
      { state: "pages", from: page },
      { state: "payer", page },
      { state: "told", place: page },
      { state: "choices", option: "tray", page },
      { state: "choices", option: "staple", page },
    ]),
  ];
  assert.equal(countLayouts(screens), screens.length);
});

test("the change that a visitor is promised leaves out the copies that are not booked yet", async () => {
  const { changeOf } = await loadPlainModule<{ changeOf(screen: object): number }>("kiosk/screens.ts");
  const paid = { slot: {}, coins: { amount: 5_000 }, credit: 3_000 };
  assert.equal(changeOf(paid), 3_000);
  assert.equal(changeOf({ ...paid, copied: { pages: 1, amount: 1_000, left: 2_000 } }), 2_000);
  assert.equal(changeOf({ ...paid, slot: undefined }), 0);
});
