// Tests the way back for a patron whose account was closed: add them again, then join the accounts.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { type FakePatron, sipAccount, startLibrarySystem } from "#demo/library-system.ts";
import { type CommandId, type UserId, userAccount } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { keys } from "#state/storage/keys.ts";
import { operator as by } from "#test/daemon/state/school.ts";
import { barcode, nameOf, startSignIn } from "./library-sign-in.ts";

const into = "u-returned" as UserId;

async function setUp(t: TestContext, login: string, dialect: "koha" | "sipserver" = "koha") {
  const zoe: FakePatron = { barcode, name: "Zoé Lang", pin: "4711", internalId: "77" };
  const server = await startLibrarySystem({ dialect, patrons: [zoe] });
  t.after(() => server.close());
  const box = await startSignIn(t, { ...sipAccount, url: server.url });
  const { world } = box;
  await box.enter();
  const from = box.account().id;
  world.must({
    name: "top-up",
    by,
    id: "c-zoe" as CommandId,
    user: from,
    amount: money(500),
    reason: "cash",
  });
  world.must({ name: "close-user", by, user: from, jobs: [], reason: "left" });
  assert.equal(await box.enter(), "account-closed");
  world.must({ name: "add-user", by, user: into, login, displayName: "Mrs Lang", limited: true });
  return { ...box, zoe, join: () => world.must({ name: "join-users", by, from, into }) };
}

for (const login of [barcode, "zoe.lang"])
  for (const card of ["never", "before", "after"])
    test(`a closed patron who is added again as ${login} and joined has card, PIN and credit back (number under Cards: ${card})`, async (t) => {
      const { world, signIn, enter, account, join } = await setUp(t, login);
      const addCard = () => world.must({ name: "add-card", by, user: into, index: barcode });
      if (card === "before") addCard();
      join();
      if (card === "after") addCard();
      assert.equal(nameOf(await signIn.byCard(barcode, "hall")), "patron-needs-pin");
      assert.equal(nameOf(await signIn.byCardAndSecret(barcode, "4711", "hall")), "Zoé Lang");
      assert.deepEqual([await enter(barcode, "0000"), await enter()], ["sign-in-failed", "Zoé Lang"]);
      assert.partialDeepStrictEqual(account(login), { id: into, login: barcode });
      assert.partialDeepStrictEqual(world.get(keys.account(userAccount(into))), { balance: 500 });
      assert.deepEqual(world.breaches(), []);
    });

test("a patron who comes back with a new card is found by the library's patron id", async (t) => {
  const { zoe, enter, account, join } = await setUp(t, "zoe.lang", "sipserver");
  zoe.barcode = "B200";
  join();
  assert.deepEqual([await enter("B200"), account("b200").id], ["Zoé Lang", into]);
});

test("an account with a password of its own does not become a patron's by a joining", async (t) => {
  const { world, account, join } = await setUp(t, "zoe.lang");
  world.must({ name: "change-user", by, user: into, change: { password: "hash" } });
  join();
  const { login, name, patron } = account();
  assert.deepEqual([login, name, patron], ["zoe.lang", "Mrs Lang", undefined]);
});
