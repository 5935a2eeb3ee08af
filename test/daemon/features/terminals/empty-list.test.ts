// Tests when a card with nothing to print leaves the copier shut.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { TerminalName, UserId } from "#domain/ids.ts";
import { hourMs } from "#domain/time-units.ts";
import { keepsCopierShut } from "#features/terminals/empty-list.ts";
import { Site } from "../jobs/senders/site.ts";

test("somebody whose job may be the one without an owner does not get an open copier", () => {
  const site = new Site();
  const isShut = (): boolean =>
    keepsCopierShut({ ...site.box.deps, copiers: { isOnlyCounted: () => true } }, "karim" as UserId, {
      name: "hall" as TerminalName,
      printers: [],
    });
  site.send("odile");
  assert.equal(isShut(), false);
  site.send("mobile");
  assert.equal(isShut(), true);
  site.wait(hourMs);
  assert.equal(isShut(), false);
});
