// Tests that a running copier reserves money for its session.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type TerminalName, type UserId, userAccount } from "#domain/ids.ts";
import { money, zero } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import type { CopierRecord } from "#features/copiers/copier-state-file.ts";
import type { PageBookingParts } from "#features/copiers/page-booking.ts";
import { computeSlice, SliceKeeper } from "#features/copiers/slice-keeper.ts";
import { keys } from "#state/storage/keys.ts";
import { toPricedTerms } from "#test/daemon/state/printers/copier-fixtures.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { goodTrial, startCopierBox } from "./copier-fixture.ts";

/** The clock moves on while the box writes to its disk, and must not end the run meanwhile. */
const shortStepMs = 5;

test("a slice covers five more sides while pages come out, and only what is copied in a pause", () => {
  const prices = { copy: money(500), "copy-color": money(2_000), scan: zero, fax: zero };
  const terms = {
    functions: ["copy", "copy-color"],
    ...toPricedTerms(prices),
    credit: money(50_000),
  } as const;
  const pages = [{ service: "copy", mono: 2, color: 0, at: 0 }] as const;
  const amountAt = (now: number) => computeSlice("ann" as UserId, terms, pages, now)?.amount;
  assert.deepEqual([amountAt(2_000), amountAt(20_000)], [11_000, 1_000]);
});

test("a session reserves at sign-in, follows the pages that come out, and reserves nothing after its end", async (t) => {
  const place = await startCopierBox(t, {
    address: "simulated:hall",
    interface: "counters",
    trial: goodTrial,
  });
  const findSlice = () => place.world.reader.get(keys.account(userAccount(place.ann)))?.slices?.[0];
  const readReserved = async (): Promise<unknown> =>
    (await place.call("GET", "users/ann")).json.reservedAtCopier;
  const session = await place.signIn();
  await place.passUntil("the slice", () => findSlice() !== undefined);
  assert.equal(await readReserved(), 10_000);
  place.copiers.panel("hall" as TerminalName)?.press("copy", 2);
  await place.passUntil("its renewal", () => Boolean(findSlice()?.made), shortStepMs);
  assert.equal(findSlice()?.made, 1_000);
  session?.end();
  await place.passUntil("its end", () => findSlice() === undefined);
  assert.deepEqual([await readReserved(), place.jobs().length], [undefined, 1]);
});

test("a cut-off box keeps back the next sides of a run behind a lock, until the run pauses", async (t) => {
  const place = await startCopierBox(t, {
    address: "simulated:hall",
    interface: "coin-box",
    trial: { ...goodTrial, locked: true },
  });
  const account = userAccount(place.ann);
  const findSlice = () => place.world.reader.get(keys.account(account))?.slices?.[0];
  await place.signIn();
  await place.passUntil("the slice", () => findSlice() !== undefined);
  assert.equal(place.copiers.sumUnbookedCost(account), 0);
  place.copiers.panel("hall" as TerminalName)?.press("copy", 1);
  await place.passUntil("its renewal", () => Boolean(findSlice()?.made), shortStepMs);
  assert.equal(place.copiers.sumUnbookedCost(account), 10_500);
  place.clock.advance(6_000);
  assert.equal(place.copiers.sumUnbookedCost(account), 500);
});

/** A copier's disk, and a cluster that answers as `answer` says. */
function createKeepers(answer: (request: number) => unknown) {
  const clock = new ManualClock();
  const amounts: number[] = [];
  const file = {
    record: { visits: [], unbooked: [] } as CopierRecord,
    change: async (change: (record: CopierRecord) => CopierRecord): Promise<void> => {
      file.record = change(file.record);
    },
  };
  const execute = async ({ amount }: { amount: number }): Promise<unknown> => answer(amounts.push(amount));
  const parts = {
    clock,
    copier: { name: "hall" },
    file,
    accounting: { execute },
    log: { info: () => undefined },
  };
  return {
    amounts,
    start: () => new SliceKeeper(parts as unknown as PageBookingParts),
    async idle(keeper: SliceKeeper): Promise<void> {
      for (let minute = 0; minute < 5; minute++) {
        await keeper.keep(undefined);
        clock.advance(60_000);
      }
    },
  };
}

const running = { user: "ann" as UserId, purse: "credit", amount: money(3_000), made: money(500) } as const;

test("a slice whose renewal had no answer is ended once more, since the renewal may arrive after the end", async () => {
  const { amounts, start, idle } = createKeepers((request) =>
    request === 1 ? Promise.reject(new Error("no answer")) : {},
  );
  const keeper = start();
  await keeper.keep({ ...running, made: zero });
  await idle(keeper);
  assert.deepEqual(amounts, [3_000, 0, 0]);
});

test("a slice whose end is refused during a cut is ended again, until the cluster confirms that", async () => {
  const { amounts, start, idle } = createKeepers((request) =>
    [2, 3].includes(request) ? refuse("box-cut-off") : {},
  );
  const keeper = start();
  await keeper.keep(running);
  await idle(keeper);
  assert.deepEqual(amounts, [3_000, 0, 0, 0]);
});

test("a box that crashed during a run of copies ends its slice after the restart", async () => {
  const { amounts, start, idle } = createKeepers(() => ({}));
  await start().keep(running);
  await idle(start());
  assert.deepEqual(amounts, [3_000, 0]);
});

test("before a release at a cut-off box, its owner's run is booked and a stranger's stays whole", async (t) => {
  const place = await startCopierBox(t, {
    address: "simulated:hall",
    interface: "counters",
    trial: goodTrial,
  });
  const { copiers, it } = place;
  await place.call("POST", "users", { login: "bob", name: "Bob", limited: false });
  const bob = it.box.deps.accounting.query({ name: "user-by-login", login: "bob" })?.id ?? assert.fail();
  await place.signIn();
  copiers.panel("hall" as TerminalName)?.press("copy", 2);
  await place.passUntil("the count", () => place.record()?.unbooked[0] !== undefined, shortStepMs);
  assert.equal(place.record()?.unbooked.length, 1);
  await copiers.bookBeforeRelease(it.box.hold("Essay", bob).id);
  assert.deepEqual(place.jobs(), []);
  await copiers.bookBeforeRelease(it.box.hold("Letter", place.ann).id);
  assert.partialDeepStrictEqual(place.jobs(), [{ login: "ann", impressions: 2, charged: 1_000 }]);
});
