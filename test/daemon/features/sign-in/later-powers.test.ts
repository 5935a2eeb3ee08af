// Tests that cards, personal addresses and passwords from somebody with fewer rights open no power that their
// owner gains later, while the owner goes on printing.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import type { CommandId, PrinterName, UserId } from "#domain/ids.ts";
import { signInBrowser } from "#test/daemon/http/api-fixture.ts";
import { ask, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";

/** Ann and the boss each have a document waiting. `key` may change people, and release nothing. */
async function startSchool() {
  const site = await startWithTwoAdministrators();
  const { box } = site.it;
  const { accounting } = box.deps;
  const ann: UserId = (await must(site.boss, "GET /users/ann")).id;
  const printer = "hall" as PrinterName;
  const salaries = box.hold("Salaries", (await must(site.boss, "GET /users/boss")).id);
  await must(site.it.web, "POST /users/boss/top-ups", { amount: 50_000, reason: "cash" });
  const lesson = box.hold("Lesson", ann);
  await must(site.boss, "PUT /rights/keyholders", { ticks: { admin: true } });
  const release = async ({ id: job }: typeof lesson): Promise<string | undefined> => {
    const by = { kind: "user", name: "ann" } as const;
    const outcome = await box.deps.release({ id: randomUUID() as CommandId, job, printer, by });
    return "refused" in outcome ? outcome.refused : undefined;
  };
  return Object.assign(site, {
    ann,
    key: await site.makeKey(site.boss, "intranet", "people"),
    /** The boss sets a new password, and its owner signs in. Hashes have no salt here, so it has to change. */
    renew: async (login: string) => {
      await must(site.boss, `PUT /users/${login}/password`, { password: "a quite different one" });
      return site.become(site.boss, login);
    },
    releaseOwn: () => release(lesson),
    releaseOthers: () => release(salaries),
    listOthers: (): string[] =>
      accounting
        .query({ name: "shared-jobs", user: ann, operates: true, printers: [printer] })
        .map(({ title }) => title),
  });
}

for (const [power, change] of [
  ["a role", { roles: ["operator"] }],
  ['the right "Admin"', { groups: ["keyholders"] }],
] as const)
  test(`a card added by an API key still prints, but unlocks ${power} only after confirmation`, async () => {
    await using site = await startSchool();
    assert.equal(
      (await must(site.key, "POST /users/ann/cards", { number: "04A1B2C3" })).untrusted,
      undefined,
    );
    assert.deepEqual((await must(site.boss, "PATCH /users/ann", change)).untrusted, ["cards"]);
    const { findings } = await must(site.boss, "GET /findings");
    assert.ok(findings.some(({ code }: { code: string }) => code === "credentials-untrusted"));
    assert.deepEqual(site.listOthers(), []);
    assert.notEqual(await site.releaseOthers(), undefined);
    assert.equal(await site.releaseOwn(), undefined);
    assert.equal((await ask(site.key, "POST /users/ann/confirmation")).status, 403);

    assert.equal((await must(site.boss, "POST /users/ann/confirmation")).untrusted, undefined);
    assert.deepEqual(site.listOthers(), ["Salaries"]);
    assert.equal(await site.releaseOthers(), undefined);
  });

test("a user whose card was added by an operator sees others' jobs once made an operator, without confirming that card", async () => {
  await using site = await startSchool();
  const secretary = await signInBrowser(site.it, "secretary", ["operator"]);
  await must(secretary, "POST /users/ann/cards", { number: "04A1B2C3" });
  const promoted = await must(site.boss, "PATCH /users/ann", { roles: ["operator"], groups: ["keyholders"] });
  assert.deepEqual([promoted.untrusted, site.listOthers()], [undefined, ["Salaries"]]);
});

test("a new operator whose card was added by an API key cannot see others' jobs until that card is removed", async () => {
  await using site = await startSchool();
  await must(site.boss, "POST /users/ann/cards", { number: "04FFFFFF" });
  await must(site.key, "POST /users/ann/cards", { number: "04A1B2C3" });
  await must(site.key, "POST /users/ann/confirmation");
  await must(site.boss, "PATCH /users/ann", { roles: ["operator"] });
  assert.deepEqual(site.listOthers(), []);
  await must(site.boss, "POST /users/ann/cards/remove", { number: "04A1B2C3" });
  assert.deepEqual(site.listOthers(), ["Salaries"]);
});

test("a new operator must confirm cards and print URLs that were added while their password was one set by an API key", async () => {
  await using site = await startSchool();
  const intruder = await site.become(site.key, "ann");
  await must(intruder, "POST /me/cards", { number: "04A1B2C3" });
  const { id: hash } = await must(intruder, "POST /me/addresses", { queue: "main", device: "Laptop" });
  const isOnHold = (): boolean => site.it.box.deps.accounting.query({ name: "address-on-hold", hash });
  assert.equal(isOnHold(), false);
  await must(site.boss, "PATCH /users/ann", { roles: ["operator"] });
  assert.equal((await ask(intruder, "POST /me/confirmation")).json.code, "confirmation-too-weak");

  const ann = await site.renew("ann");
  assert.deepEqual((await must(ann, "GET /me")).untrusted, ["cards", "addresses"]);
  assert.deepEqual([isOnHold(), site.listOthers()], [true, []]);
  assert.equal((await must(ann, "POST /me/confirmation")).untrusted, undefined);
  assert.deepEqual([isOnHold(), site.listOthers()], [false, ["Salaries"]]);
});

test("a password set by an API key gives no access to a class that the user manages later", async () => {
  await using site = await startSchool();
  const before = await site.become(site.key, "ann");
  await must(site.boss, "PUT /groups/5A", { manager: "ann", audience: "pupils" });
  await must(site.boss, "PATCH /users/other", { groups: ["5A"] });
  assert.deepEqual((await must(site.boss, "GET /users/ann")).untrusted, ["password"]);
  assert.deepEqual((await must(before, "GET /me/classes")).classes, []);
  assert.equal((await must(await site.renew("ann"), "GET /me/classes")).classes.length, 1);
});

test("a password set by an API key gives no access to a budget that the user manages later", async () => {
  await using site = await startSchool();
  const intruder = await site.become(site.key, "ann");
  await must(site.boss, "PUT /departments/letters", { manager: "ann" });
  await must(site.boss, "PATCH /budgets/department/letters", { pays: true });
  const join = "PUT /me/budgets/department/letters/members/other";
  assert.deepEqual((await must(site.boss, "GET /users/ann")).untrusted, ["password"]);
  assert.deepEqual((await must(intruder, "GET /me/budgets")).budgets, []);
  assert.equal((await ask(intruder, join)).status, 404);
  await must(await site.renew("ann"), join);
});

test("a password set by a site administrator gives no access to a department assigned later", async () => {
  await using site = await startSchool();
  const scope = { sites: ["north"] };
  const paul = await signInBrowser(site.it, "paul", ["administrator"], scope);
  await must(paul, "POST /users", { login: "nora" });
  const intruder = await site.become(paul, "nora");
  await must(paul, "PATCH /users/nora", { roles: ["department-head"], scope });
  await must(site.boss, "PATCH /users/ann", { site: "south", department: "letters" });
  await must(site.boss, "PUT /departments/letters", { manager: "nora" });
  assert.equal((await ask(intruder, "GET /users/ann")).status, 404);
  await must(await site.renew("nora"), "GET /users/ann");
});
