// Tests that a browser which was left open gives no large amount and no access, by whichever route.
import assert from "node:assert/strict";
import { test } from "node:test";
import { contract } from "#contract.ts";
import type { UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs, hourMs } from "#domain/time-units.ts";
import type { Endpoint } from "#http/handler.ts";
import type { Route } from "#http/route.ts";
import { handleWithSafeguards, type RouteRequest } from "#http/safeguards.ts";
import { password, signInBrowser } from "./api-fixture.ts";
import { ask, chosenPassword, must, startWithTwoAdministrators } from "./safeguards-fixture.ts";

const large = 9_000_000;
type Request = readonly [string, (object | string)?];

test("an old browser session cannot grant large amounts or access without re-authentication", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss } = site;
  const { world } = it.box;
  await signInBrowser(it, "clerk", ["cashier"], { sites: ["north"] });
  await must(boss, "PATCH /users/clerk", { endsAt: world.now + dayMs });
  await must(boss, "PUT /grants/rich", { amount: large, span: "year" });
  await must(boss, "PUT /payers/group/staff", { pays: "establishment" });
  await must(boss, "POST /users/boss/top-ups", { amount: large, reason: "own" });
  await must(boss, "PUT /transfers", { open: true });
  const { batch } = await must(boss, "POST /vouchers", { title: "Prize", amount: large, count: 1 });
  const imported = await must(boss, "POST /imports", "login\nzoe\n");
  const { id: ann } = await must(boss, "GET /users/ann");
  const { queues } = await must(boss, "GET /queues");
  site.skip(hourMs);
  const until = new Date(world.now + 30 * dayMs).toISOString().slice(0, 10);
  const requests: Request[] = [
    ["POST /users/ann/top-ups", { amount: large, reason: "gift" }],
    ["POST /users/ann/grants", { amount: large, until, reason: "gift" }],
    ["PUT /grants/all", { amount: 100_000, span: "month" }],
    ["PATCH /users/ann", { groups: ["rich"] }],
    ["PUT /groups/poor", { parents: ["rich"] }],
    ["PUT /groups/poor", { parents: ["staff"] }],
    ["PATCH /users/ann", { overdraft: large }],
    ["PATCH /users/ann", { limited: false }],
    ["POST /users", { login: "free", limited: false }],
    ["POST /users/acts", { users: [ann], what: { act: "limit", limited: false } }],
    ["POST /users/acts", { users: [ann], what: { act: "groups", groups: ["rich"] } }],
    ["POST /vouchers", { title: "Gift", amount: 100_000, count: 10 }],
    [`GET /vouchers/${batch.id}/sheets`],
    ["POST /guests", { endsAt: world.now + dayMs, credit: large }],
    ["POST /guests", { endsAt: world.now + dayMs, groups: ["rich"] }],
    ["POST /imports", "login,credit\nrich,900\npoor,-900\n"],
    ["POST /imports", "login,groups\nnew,rich\n"],
    ["POST /imports", "login,email\nnew,\nother,me@elsewhere.example\n"],
    [`DELETE /imports/${imported.id}`],
    ["POST /me/transfers", { to: "ann", amount: large }],
    ["PATCH /users/ann", { roles: ["auditor"] }],
    ["PATCH /users/clerk", { scope: { sites: [] } }],
    ["PATCH /users/clerk", { endsAt: world.now + 9 * dayMs }],
    ["PATCH /users/other", { email: "me@elsewhere.example" }],
    ["PATCH /users/other", { logins: ["me"] }],
    ["PUT /users/boss/password", { password: chosenPassword }],
    ["POST /users/ann/queue-tokens", { queue: queues[0].name }],
    ["POST /api-keys", { name: "mine", scopes: ["read"] }],
    ["PUT /sign-in-services/mine", { kind: "cas", address: "https://cas.example/cas" }],
    ["PATCH /settings", { values: { "people.secondFactorForHeads": "false" } }],
    ["POST /backup", { passphrase: chosenPassword }],
    ["POST /site-export", {}],
    ["POST /restore", "a backup"],
    ["PATCH /settings", { values: { "people.secondFactor": "false" } }],
    ["PATCH /settings", { values: { "people.recoveryByStick": "true" } }],
    ["PUT /establishment", { publicAddress: "elsewhere.example" }],
    ["PUT /establishment", { networks: { named: [], elsewhere: "console" } }],
    ["PATCH /settings", { values: { "registration.group": "rich" } }],
  ];
  const rows = world.rows.length;
  for (const [request, body] of requests)
    assert.equal(
      (await ask(boss, request, body)).json.code,
      "proof-needed",
      `${request} ${JSON.stringify(body)}`,
    );
  assert.equal(world.rows.length, rows);

  await must(boss, "POST /users/ann/top-ups", { amount: 500_000, reason: "small" });
  await must(boss, "POST /guests", { endsAt: world.now + dayMs, credit: 10_000 });
  await must(boss, "PUT /establishment", { name: "School" });
  await must(boss, "POST /imports", "login,credit\nmodest,5\n");
  await must(boss, "PATCH /users/clerk", { name: "Clerk", roles: [] });
  await must(it.web, "PATCH /users/ann", { overdraft: large });
  await must(boss, "POST /session/proof", { secret: password });
  await must(boss, "PATCH /users/ann", { roles: ["auditor"] });
});

test("a PIN, code, card or mail address changes in an old browser session only after re-authentication", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss } = site;
  const ann = await signInBrowser(it, "ann");
  await must(ann, "PATCH /me", { email: "ann@school.example" });
  const requests = [
    [ann, "PUT /me/pin", { pin: "4829" }],
    [ann, "POST /me/code", {}],
    [ann, "POST /me/cards", { number: "04A1B2C3" }],
    [ann, "POST /me/cards/reading", { terminal: "hall" }],
    [ann, "POST /me/addresses", { queue: "main", device: "Phone" }],
    [ann, "PATCH /me", { email: "ann@elsewhere.example" }],
    [boss, "PUT /users/ann/pin", { pin: "9371" }],
    [boss, "PUT /users/ann/code", { code: "83920174" }],
    [boss, "POST /users/ann/cards", { number: "04FFEE11" }],
    [boss, "POST /users/ann/cards/remove", { number: "04FFEE11" }],
    [boss, "POST /imports", "login,card\nann,04DDCC22\n"],
  ] as const;
  for (const [caller, request, body] of requests) {
    site.skip(hourMs / 4);
    assert.equal((await ask(caller, request, body)).json.code, "proof-needed", request);
    await must(caller, "POST /session/proof", { secret: password });
    await must(caller, request, body);
  }
  await must(ann, "PATCH /me", { language: "fr", email: "ann@elsewhere.example" });
  await must(it.web, "PUT /users/ann/pin", { pin: "5820" });
});

test("approving, lifting approval limits and submitting a request for approval need re-authentication", async () => {
  await using site = await startWithTwoAdministrators();
  const { it, boss, other } = site;
  await site.switchOnApprovals();
  const gift = { amount: large, reason: "gift" };
  await ask(it.web, "POST /users/ann/top-ups", gift);
  site.skip(hourMs);
  assert.equal((await ask(boss, "POST /users/ann/top-ups", gift)).json.code, "proof-needed");
  assert.equal((await ask(boss, "PUT /approvals", { amount: 0, people: 0 })).json.code, "proof-needed");
  assert.equal(await site.judge(other), "proof-needed");
  assert.equal(await site.judge(other, false), undefined);
  await must(boss, "PUT /me/password", { before: password, password: chosenPassword });
});

test("every API route refuses to grant a role without a recent sign-in, except eight that check the sign-in themselves", async () => {
  await using site = await startWithTwoAdministrators();
  const { deps } = site.it.box;
  const user = deps.accounting.query({ name: "user-by-login", login: "ann" })?.id as UserId;
  const endpoint: Endpoint = {
    handle: async ({ accounting }, { by }) => {
      const outcome = await accounting.execute({
        name: "change-user",
        by,
        user,
        change: { roles: ["auditor"] },
      });
      await accounting.execute({ name: "change-user", by, user, change: { roles: [] } });
      return outcome;
    },
  };
  const passed: string[] = [];
  for (const [name, route] of Object.entries<Route>(contract)) {
    const call = { by: { kind: "operator", name: "boss" }, session: {} } as RouteRequest["call"];
    const answer = await handleWithSafeguards(
      deps,
      { proofs: { isRecent: () => false } },
      {
        name,
        route,
        endpoint,
        call,
      },
    );
    if (!isRefusal(answer) || answer.refused !== "proof-needed") passed.push(name);
  }
  assert.deepEqual(passed.toSorted(), [
    "PATCH /api/v1/settings",
    "POST /api/v1/me/second-factor",
    "POST /api/v1/me/second-factor/remove",
    "POST /api/v1/session/proof",
    "POST /api/v1/session/proof/entry",
    "POST /api/v1/settings/choice",
    "PUT /api/v1/me/password",
    "PUT /api/v1/me/second-factor",
  ]);
});
