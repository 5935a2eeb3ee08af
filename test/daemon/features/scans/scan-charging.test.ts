// Tests that a scan is charged once: through the copier's counters if those count scans, and otherwise when
// the scan arrives at the box.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Copier } from "#domain/printers/copier.ts";
import { ScanBookings, type ScanBookingsParts } from "#features/scans/scan-charging.ts";
import type { Scan } from "#features/scans/scan-store.ts";
import { createLog } from "#runtime/logs/log.ts";
import type { Command } from "#state/commands.ts";
import { ManualClock } from "#test/fakes/clock.ts";

/** Returns the commands that one scan from this copier's scanner causes. */
async function commandsForScan(
  copier: Partial<Copier>,
  scan: Partial<Scan> = {},
): Promise<readonly Command<"book-copies">[]> {
  const proposed: Command<"book-copies">[] = [];
  const done: string[] = [];
  const clock = new ManualClock();
  const bookings = new ScanBookings({
    clock,
    log: createLog({ level: "error" }),
    box: "box",
    nextNumber: async () => 1,
    title: () => "Scan",
    store: {
      unbooked: () => [{ id: "scan", scanner: "library", owner: "u-ann", pages: 5, ...scan }],
      booked: async (id: string) => void done.push(id),
    },
    scans: { follow: () => () => undefined },
    accounting: {
      query: () => [{ name: "library", address: "192.0.2.30", ...copier }],
      execute: async (command: Command<"book-copies">) => {
        proposed.push(command);
        return { impressions: 5, charged: 0 };
      },
    },
  } as unknown as ScanBookingsParts);
  clock.advance(30_000);
  await bookings.close();
  assert.deepEqual(done, ["scan"]);
  return proposed;
}

test("a scan already counted by the copier is not charged again on arrival", async () => {
  assert.deepEqual(await commandsForScan({ interface: "counters", profile: "kyocera" }), []);
  assert.deepEqual(await commandsForScan({ interface: "codes", profile: "ricoh" }), []);
});

test("a scan started at a terminal is charged on arrival, since the copier's per-user counters do not include it", async () => {
  assert.equal(
    (await commandsForScan({ interface: "codes", profile: "ricoh" }, { isFromTerminal: true })).length,
    1,
  );
  assert.deepEqual(
    await commandsForScan({ interface: "counters", profile: "kyocera" }, { isFromTerminal: true }),
    [],
  );
});

test("scans are charged on arrival if the copier does not count them", async () => {
  for (const copier of [
    { interface: "counters", profile: "standard" },
    { interface: "coin-box" },
    { interface: "none" },
  ] as const)
    assert.deepEqual(
      (await commandsForScan(copier)).map(({ service, sides, review }) => [service, sides[0]?.count, review]),
      [["scan", 5, undefined]],
    );
});

test("a scan by a user who has no right to send scans anywhere is still charged, and flagged for review", async () => {
  const [booked] = await commandsForScan({ interface: "none" }, { problem: "right-missing" });
  assert.equal(booked?.review, "copied-without-right");
});

test("a scan whose maker is unknown is booked to nobody, and not to its recipient", async () => {
  const booked = await commandsForScan(
    { interface: "none" },
    { isMakerUnknown: true, problem: "right-missing" },
  );
  assert.deepEqual(
    booked.map(({ user, review }) => [user, review]),
    [[undefined, undefined]],
  );
});
