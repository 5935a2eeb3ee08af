// Tests that a running copier reserves money for its session.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type TerminalName, userAccount } from "../../../../daemon/domain/ids.ts";
import { keys } from "../../../../daemon/state/keys.ts";
import { goodTrial, startCopierBox } from "./copier-fixture.ts";

test("a session reserves at sign-in, more while pages come out, and nothing after its end", async (t) => {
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
  await place.passUntil("its renewal", () => Boolean(findSlice()?.made));
  assert.partialDeepStrictEqual(findSlice(), { amount: 11_000, made: 1_000 });
  session?.end();
  await place.passUntil("its end", () => findSlice() === undefined);
  assert.deepEqual([await readReserved(), place.jobs().length], [undefined, 1]);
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
  await place.passUntil("the count", () => place.record()?.unbooked.length === 1);
  await copiers.bookBeforeRelease(it.box.hold("Essay", bob).id);
  assert.deepEqual(place.jobs(), []);
  await copiers.bookBeforeRelease(it.box.hold("Letter", place.ann).id);
  assert.partialDeepStrictEqual(place.jobs(), [{ login: "ann", impressions: 2, charged: 1_000 }]);
});
