// Tests the joining of two accounts of one person. Amélie's account ends, and "twin" stays.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type JobId,
  type PriceName,
  type RowId,
  refundCommandId,
  type SourceName,
  type UserId,
  userAccount,
} from "#domain/ids.ts";
import type { Purse } from "#domain/limits/purse.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { movedChargeId } from "#domain/money/moved-charge.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { keys } from "#state/storage/keys.ts";
import { reviewWorld } from "#test/fakes/api/api-books.ts";
import { letters, setBudget } from "../limits/budget-fixtures.ts";
import { drawSteps } from "../money/money-sequences.ts";
import { Bursary, euro, pagePrice, zone } from "../money/pockets.ts";
import {
  acceptTestJob,
  addStaff,
  amelie,
  buildDocumentFacts,
  operator as by,
  byBox,
  hall,
  jobOf,
  pages,
} from "../school.ts";
import { box } from "../world.ts";

class TwoAccounts extends Bursary {
  readonly twin = this.add("twin");

  join(from = amelie, into = this.twin, login: string = by.name) {
    const outcome = this.world.execute({ name: "join-users", by: { ...by, name: login }, from, into });
    assert.deepEqual(this.world.breaches(), []);
    return isRefusal(outcome) ? [outcome.refused, ...Object.keys(outcome.with ?? {})].join(" ") : "joined";
  }

  user(id: UserId): User {
    return this.world.get(keys.user(id)) as User;
  }

  change(user: UserId, change: Partial<User>): void {
    this.world.must({ name: "change-user", by, user, change });
  }

  euros(user: UserId): number[] {
    return this.pockets(user).map((amount) => amount / euro);
  }
}

test("paid credit stays paid, free credit keeps its last day, and a debt stays a debt", () => {
  const school = new TwoAccounts();
  school.payAtTill(amelie, 5 * euro);
  school.grant(amelie, 2 * euro, "2026-02-01");
  school.grant(school.twin, euro);
  const debtor = school.add("debtor", { overdraft: 10 * euro });
  school.print(debtor, (8 * euro) / pagePrice);
  assert.equal(school.join(), "joined");
  assert.deepEqual([...school.euros(amelie), ...school.euros(school.twin)], [0, 0, 5, 3]);
  assert.equal(school.join(debtor), "joined");
  assert.deepEqual([...school.euros(debtor), ...school.euros(school.twin)], [0, 0, -3, 3]);
  school.wait(30, school.twin);
  assert.deepEqual(school.euros(school.twin), [-3, 1]);
});

test("a closed account brings the free credit that its closing took, and a later joining takes it along", () => {
  const school = new TwoAccounts();
  school.payAtTill(amelie, 5 * euro);
  const printed = school.print(amelie, euro / pagePrice);
  school.grant(amelie, 2 * euro);
  school.close(amelie);
  const third = school.add("third");
  assert.deepEqual([school.join(), school.join(school.twin, third)], ["joined", "joined"]);
  school.refund(amelie, printed, euro);
  assert.deepEqual(school.euros(third), [5, 2]);
  assert.deepEqual(school.user(third).joinedFrom, [amelie, school.twin]);
  assert.deepEqual(school.user(third).logins, ["twin", "amelie"]);
});

test("the person has one regular grant and one quota for the running period", () => {
  const school = new TwoAccounts();
  const { world, twin } = school;
  const plan = { amount: money(10 * euro), span: "month", zone } as const;
  world.must({ name: "set-grant-plan", by, group: "pupils", plan });
  const owner = { kind: "group", name: "pupils" } as const;
  world.must({ name: "set-quota", by, quota: { owner, limits: { pages: 100 }, span: "month", zone } });
  for (const user of [amelie, twin]) school.change(user, { groups: ["pupils"] });
  school.print(amelie, 60);
  school.print(twin, 20);
  school.join();
  assert.deepEqual(school.euros(twin), [0, 6]);
  assert.partialDeepStrictEqual(school.reserve(twin, 21), { refused: "quota-reached", with: { pages: 20 } });
});

test("cards, PIN, login, documents and whatever names the person pass to the account that stays", () => {
  const school = new TwoAccounts();
  const { world, twin } = school;
  world.must({ name: "add-card", by, user: amelie, index: "1.card" });
  world.must({ name: "set-code", by, user: amelie, index: "1.code", digits: 8 });
  world.must({ name: "add-queue-token", by, user: amelie, hash: "laptop", queue: pages });
  world.must({ name: "set-unit", by, unit: { kind: "department", name: "maths", manager: amelie } });
  const setting = { pays: "establishment" } as const;
  world.must({ name: "set-payer", by, owner: { kind: "user", name: amelie }, setting });
  const rule = { id: "r", when: { logins: ["amelie"] }, action: { do: "black" } } as const;
  world.must({ name: "set-rules", by, rules: [rule], zone });
  school.change(amelie, { pin: "hash" });
  acceptTestJob(world);
  assert.equal(school.join(), "joined");

  assert.partialDeepStrictEqual(school.user(twin), { cards: ["1.card"], code: "1.code", pin: "hash" });
  assert.partialDeepStrictEqual(school.user(amelie), { closed: true, joinedTo: twin });
  assert.equal(world.get(keys.login("local", "amelie")), twin);
  assert.partialDeepStrictEqual(world.get(keys.token("laptop")), { user: twin });
  assert.partialDeepStrictEqual(world.get(keys.payer(twin)), setting);
  const stillNaming = [...world.records]
    .filter(([key, { value }]) => key.startsWith("/q/") && `${key} ${JSON.stringify(value)}`.includes(amelie))
    .map(([key]) => key);
  assert.deepEqual(stillNaming, [keys.user(amelie), keys.account(userAccount(amelie)), keys.user(twin)]);
  const asTwin = { kind: "user", name: "twin" } as const;
  world.must({ name: "reserve", by: asTwin, job: "j1" as JobId, printer: hall, settler: box });
  assert.ok(world.rows.some((row) => row.kind === "audit" && row.act === "users joined"));
});

test("what a cut-off box prints, takes, accepts and gives back after the joining reaches the account that stays", () => {
  const school = new TwoAccounts();
  const { world, twin, journal } = school;
  school.payAtTill(amelie, 5 * euro);
  const lent = school.lend(amelie);
  acceptTestJob(world);
  journal.settle(journal.reserve("j1"));
  assert.equal(school.join(), "joined");
  assert.deepEqual([lent > 0, school.pockets(amelie)[0]], [true, lent]);
  journal.pay("cash", euro, { here: false });
  const job = jobOf("j2", buildDocumentFacts(1));
  journal.write({ kind: "act", command: { name: "accept-job", by: byBox, job } });
  journal.giveBack(lent - 3 * pagePrice);
  journal.drain();
  assert.deepEqual([...school.euros(amelie), ...school.euros(twin)], [0, 0, 5.85, 0]);
  assert.deepEqual(
    [...world.scan("/q/job/")].map(({ sender }) => sender.user),
    [twin],
  );
  assert.deepEqual(world.breaches(), []);
});

test("a confidential document that a cut-off box reports after the joining does not pass on", () => {
  const school = new TwoAccounts();
  const { world, journal } = school;
  assert.equal(school.join(), "joined");
  const job = { ...jobOf("j1", buildDocumentFacts(1)), confidential: true } as const;
  journal.write({ kind: "act", command: { name: "accept-job", by: byBox, job } });
  journal.drain();
  assert.deepEqual(
    [...world.scan("/q/job/")].map(({ sender }) => sender.user),
    [amelie],
  );
});

test("a joining is refused during a print, for a role, and for an account that has ended or was joined", () => {
  const school = new TwoAccounts();
  const gone = school.add("gone");
  school.close(gone);
  addStaff(school.world, "boss", ["cashier"]);
  school.payAtTill(amelie, euro);
  const printing = school.reserve(amelie, 1);
  assert.deepEqual(
    [school.join(amelie, amelie), school.join(amelie, gone), school.join("u-boss" as UserId), school.join()],
    ["cannot-join", "cannot-join closed", "cannot-join role", "cannot-join printing"],
  );
  if (!isRefusal(printing)) school.settle(printing, 1);
  assert.deepEqual([school.join(), school.join()], ["joined", "cannot-join"]);
});

test("a directory's account ends only once its entry is gone, and the entry never reopens it", () => {
  const school = new TwoAccounts();
  const { world } = school;
  const run = { by, source: "school" as SourceName, run: 1 };
  world.must({ name: "set-source", by, source: { name: run.source, kind: "directory" } });
  world.must({ name: "begin-run", ...run, box, full: true });
  const user = "u-paul" as UserId;
  const entry = {
    user,
    returning: "u-paul-again" as UserId,
    personId: "1",
    digest: "d",
    login: "paul",
    fields: {},
    adopts: false,
  };
  world.must({ name: "sync-person", ...run, ...entry });
  assert.equal(school.join(user), "cannot-join synced");
  world.must({ name: "leave-source", ...run, user });
  assert.equal(school.join(user), "joined");
  assert.equal(world.must({ name: "sync-person", ...run, ...entry }).user.id, entry.returning);
  assert.deepEqual([school.user(user).closed, school.user(school.twin).logins], [true, undefined]);
});

test("an entry that stays in its directory after a joining gets no account until it has left and is back", () => {
  for (const fields of [{}, { endsAt: 1 }]) {
    const school = new TwoAccounts();
    const { world } = school;
    const run = { by, source: "school" as SourceName, run: 1 };
    world.must({ name: "set-source", by, source: { name: run.source, kind: "directory" } });
    world.must({ name: "begin-run", ...run, box, full: true });
    const [user, returning] = ["u-paul" as UserId, "u-paul-again" as UserId];
    const entry = { user, returning, personId: "1", digest: "d", login: "paul", fields, adopts: true };
    const sync = { name: "sync-person", ...run, ...entry } as const;
    world.must(sync);
    world.must({ name: "close-user", by, user, jobs: [], reason: "left" });
    assert.equal(school.join(user), "joined");
    assert.deepEqual(world.execute(sync), { refused: "account-closed" });
    world.must({ name: "leave-source", ...run, user });
    assert.equal(world.must(sync).user.id, returning);
  }
});

test("an administrator of one site joins only their own people, and a card keeps the limits of whoever added it", () => {
  const school = new TwoAccounts();
  const { world, twin } = school;
  addStaff(world, "local", ["administrator"]);
  addStaff(world, "desk", ["operator"]);
  school.change("u-local" as UserId, { scope: { sites: ["north"] } });
  school.change(twin, { site: "north" });
  world.must({ name: "add-card", by: { ...by, name: "desk" }, user: amelie, index: "1.card" });
  assert.equal(school.join(amelie, twin, "desk"), "account-authorization-failed");
  assert.match(school.join(amelie, twin, "local"), /^no-such-thing/);
  assert.match(school.join(twin, amelie, "local"), /^no-such-thing/);
  school.change(amelie, { site: "north" });
  school.change(twin, { roles: ["administrator"] });
  assert.equal(school.join(amelie, twin, "local"), "account-authorization-failed above");
  school.change(twin, { roles: [] });
  const safeguards = { lacksProof: true } as const;
  const unproven = world.execute({ name: "join-users", by, from: amelie, into: twin, safeguards });
  assert.deepEqual(unproven, { refused: "proof-needed" });
  assert.equal(school.join(amelie, twin, "local"), "joined");
  assert.deepEqual(
    [...world.scan("/q/card/")].map(({ setWith }) => setWith),
    [{}],
  );
});

test("a confidential or PIN-protected document stops a joining, and nobody joins into their own account", () => {
  const school = new TwoAccounts();
  const { world, twin } = school;
  for (const [id, lock] of [
    ["j1", { confidential: true }],
    ["j2", { pin: "hash" }],
  ] as const) {
    acceptTestJob(world, { ...jobOf(id, buildDocumentFacts(1)), ...lock });
    assert.equal(school.join(), "cannot-join confidential");
    world.must({ name: "cancel-job", by: byBox, job: id as JobId, reason: "test" });
  }
  school.change(twin, { roles: ["administrator"] });
  addStaff(world, "boss", ["administrator"]);
  assert.deepEqual(
    [school.join(amelie, twin, "twin"), school.join(amelie, twin, "boss")],
    ["cannot-join own", "joined"],
  );
});

test("delegations end with a joining, and the addresses of a closed account stay dead", () => {
  const school = new TwoAccounts();
  const { world, twin } = school;
  const friend = school.add("friend");
  const endsAt = world.now + 60_000;
  world.must({ name: "add-queue-token", by, user: amelie, hash: "laptop", queue: pages });
  world.must({ name: "set-delegation", by, user: friend, to: amelie, endsAt });
  world.must({ name: "set-delegation", by, user: amelie, to: friend, endsAt });
  school.close(amelie);
  assert.equal(school.join(), "joined");
  const revived = [keys.delegation(friend, twin), keys.delegation(twin, friend), keys.token("laptop")];
  assert.deepEqual(
    revived.filter((key) => world.get(key)),
    [],
  );
});

test("an administrator of one site cannot open the establishment's purse by a joining", () => {
  const school = new TwoAccounts();
  const { world, twin } = school;
  addStaff(world, "local", ["administrator"]);
  school.change("u-local" as UserId, { scope: { sites: ["north"] } });
  for (const user of [amelie, twin]) school.change(user, { site: "north" });
  const setting = { pays: "establishment" } as const;
  world.must({ name: "set-payer", by, owner: { kind: "user", name: amelie }, setting });
  assert.equal(school.join(amelie, twin, "local"), "account-authorization-failed purses");
});

test("the refund of a joined account's charge undoes the write-off of the debt that passed on", () => {
  const school = new TwoAccounts();
  const debtor = school.add("debtor", { overdraft: 10 * euro });
  const printed = school.print(debtor, (5 * euro) / pagePrice);
  school.join(debtor);
  assert.deepEqual(school.writeOff(school.twin, 5 * euro), { balance: 0 });
  assert.deepEqual(school.refund(debtor, printed, 5 * euro), { balance: 0 });
  assert.deepEqual([...school.euros(debtor), ...school.euros(school.twin)], [0, 0, 0, 0]);
  assert.deepEqual([school.account(school.twin).writtenOff, school.world.breaches()], [undefined, []]);
});

test("a directory can still take away the card that it gave a joined account, and its alias ends", () => {
  const school = new TwoAccounts();
  const { world } = school;
  const run = { by, source: "school" as SourceName, run: 1 };
  world.must({ name: "set-source", by, source: { name: run.source, kind: "directory" } });
  world.must({ name: "begin-run", ...run, box, full: true });
  const sync = (login: string, cards: string[], aliases: string[] = []): UserId => {
    const user = `u-${login}` as UserId;
    const entry = {
      user,
      returning: user,
      personId: `#${login}`,
      digest: "d",
      login,
      fields: {},
      adopts: false,
    };
    world.must({ name: "sync-person", ...run, ...entry, cards: cards.map((index) => ({ index })), aliases });
    return user;
  };
  const [old, kept] = [sync("old", ["1.given"], ["head"]), sync("kept", [])];
  world.must({ name: "add-card", by, user: old, index: "1.own" });
  assert.equal(school.join(old, kept), "joined");
  assert.deepEqual([school.user(kept).cards, school.user(kept).logins], [["1.given", "1.own"], ["old"]]);
  sync("kept", []);
  assert.deepEqual([school.user(kept).cards, world.get(keys.card("1.given"))], [["1.own"], undefined]);
});

test("a till takes back a joined account's payment, as far as the account that stays still has it", async () => {
  const school = new TwoAccounts();
  const { world, twin } = school;
  world.must({ name: "set-vat", by, vat: { due: "payment", permille: 200 } });
  const [first, second] = [5, 3].map((amount) => school.payAtTill(amelie, amount * euro)) as [RowId, RowId];
  school.join();
  assert.partialDeepStrictEqual(school.takeBack(first), { balance: 3 * euro });
  school.print(twin, euro / pagePrice);
  assert.partialDeepStrictEqual(school.takeBack(second), { refused: "account-limit-reached" });
  assert.deepEqual([...school.euros(amelie), ...school.euros(twin)], [0, 0, 2, 0]);
  assert.deepEqual([...(await reviewWorld(world).mistakes()), ...world.breaches()], []);
});

test("a joined account's charge moves between a budget and the credit of the account that stays", async () => {
  const school = new TwoAccounts();
  const { world, twin } = school;
  school.payAtTill(amelie, 5 * euro);
  const [first, second] = [school.print(amelie, euro / pagePrice), school.print(amelie, euro / pagePrice)];
  setBudget(world, letters, { unlimited: true });
  for (const user of [amelie, twin]) school.change(user, { department: letters.name });
  const move = (reservation: typeof first, purse: Purse): object => {
    const id = refundCommandId(reservation);
    return world.must({ name: "move-charge", by, id, user: amelie, reservation, purse, reason: "test" });
  };
  move(first, "department:Lettres");
  school.grant(twin, 3 * euro);
  school.join();
  move(second, "department:Lettres");
  assert.deepEqual(school.euros(twin), [5, 3]);
  move(movedChargeId(first), "credit");
  assert.deepEqual([...school.euros(amelie), ...school.euros(twin)], [0, 0, 4, 3]);
  assert.deepEqual([...(await reviewWorld(world).mistakes()), ...world.breaches()], []);
});

test("whatever two accounts paid, printed and owed under changing VAT rules, each amount is taxed once", async () => {
  for (let seed = 1; seed <= 60; seed += 1) {
    const school = new TwoAccounts();
    const { world, twin } = school;
    const profile = {
      name: "default" as PriceName,
      mono: money(euro),
      color: money(euro),
      sizes: {},
      vat: 200,
    };
    world.must({ name: "set-price", by, profile });
    for (const user of [amelie, twin]) school.change(user, { overdraft: money(500 * euro) });
    const refunds: (() => unknown)[] = [];
    const print = (user: UserId) => (n: number) => {
      const printed = school.print(user, n);
      refunds.push(() => school.refund(user, printed, n * euro));
    };
    const steps: Record<string, (n: number) => unknown> = {
      print: print(amelie),
      printTwin: print(twin),
      pay: (n) => school.payAtTill(amelie, 3 * n * euro),
      payTwin: (n) => school.payAtTill(twin, 3 * n * euro),
      taxPayments: () => world.must({ name: "set-vat", by, vat: { due: "payment", permille: 200 } }),
      taxPrints: () => world.must({ name: "set-vat", by, vat: { due: "print", permille: 0 } }),
    };
    for (const step of drawSteps(seed, Object.keys(steps)).split(", ")) {
      const [name = "", n] = step.split(" ");
      world.now += 60_000;
      steps[name]?.(Number(n));
    }
    const together = school.pockets(amelie)[0] + school.pockets(twin)[0];
    school.join();
    assert.equal(school.pockets(twin)[0], together);
    for (const refund of refunds.slice(0, seed % 3)) refund();
    const [own] = school.pockets(twin);
    if (own < 0) school.payAtTill(twin, -own);
    else school.payOut(twin, own);

    const rows = world.rows.filter(isMoneyRow);
    const sumOf = (id: string): number =>
      sumBy(
        rows.flatMap(({ legs }) => legs),
        ({ account, amount }) => (account === id ? amount : 0),
      );
    const vat = rows.flatMap((row) => (row.vat ? [row.vat, ...(row.moreVat ?? [])] : []));
    assert.deepEqual(
      [sumBy(vat, ({ net, amount }) => net + amount), sumOf("transfers"), school.account(amelie).balance],
      [sumOf("revenue"), 0, 0],
      `seed ${seed}`,
    );
    assert.deepEqual([...(await reviewWorld(world).mistakes()), ...world.breaches()], [], `seed ${seed}`);
  }
});
