// Tests that saving a print rule tells when it cannot have an effect, and only then.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import { defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

/** Beside the hall: a dearer black printer, one with the hall's prices, one with its own queue, and a tracked one. */
async function startSite() {
  const it = await startFurnishedApi();
  const send = async (method: "PUT" | "PATCH" | "POST", path: string, body: object) => {
    const answer = await requestApi(it.socket, method, `/api/v1/${path}`, { body });
    assert.equal(answer.status, 200, answer.text);
    return answer.json;
  };
  await send("PUT", "prices/dear", { mono: 3000, color: 9000 });
  await send("PUT", "printers/desk", { uri: "folder:/srv/desk", price: "dear" });
  for (const name of ["twin", "far", "counted"])
    await send("PUT", `printers/${name}`, { uri: `folder:/srv/${name}` });
  await send("PUT", "queues/main", { mode: "pull", printers: ["hall", "desk", "twin"] });
  await send("PUT", "queues/far", { mode: "pull", printers: ["far"] });
  await send("PUT", "queues/counted", { mode: "tracked", printers: ["counted"] });
  await send("PATCH", "users/ann", { groups: ["Élèves"], department: "Chimie" });
  await send("PUT", "quotas/user/ann", { pages: 10 });
  for (const name of ["hall", "twin", "desk"])
    it.box.world.must({
      name: "report-printer",
      by: { kind: "operator", name: "cli" },
      printer: name as PrinterName,
      capabilities: { ...defaultCapabilities, color: name !== "desk", duplex: name !== "desk" },
    });
  const judge = async (...rules: readonly (readonly [when: object, action: object, more?: object])[]) => {
    const body = { rules: rules.map(([when, action, more], n) => ({ id: `r${n}`, when, action, ...more })) };
    const { ineffective = [] } = await send("PUT", "rules", body);
    return ineffective.map(({ rule, reason }: Record<string, string>) => `${rule} ${reason}`).join();
  };
  return Object.assign(it, { send, judge });
}

const [refuse, black, ask] = [{ do: "refuse" }, { do: "black" }, { do: "ask" }];
const suggest = (printer: string) => ({ do: "suggest", printer });

test("a saved rule that cannot act gets its reason, and the nearest one that can act gets none", async () => {
  await using it = await startSite();
  const [hall, desk] = [{ printers: ["hall"] }, { printers: ["desk"] }];
  const approve = (name: string) => ({ do: "approve", approver: { kind: "group", name } });
  for (const [reason, idle, working] of [
    [
      "black-with-color",
      [{ color: false, colorPagesOver: 0 }, ask],
      [{ color: true, colorPagesOver: 0 }, ask],
    ],
    ["unchanged", [{ twoSided: true }, { do: "two-sided" }], [{ twoSided: false }, { do: "two-sided" }]],
    ["unchanged", [{}, { do: "price", permille: 1000 }], [{}, { do: "price", permille: 0 }]],
    ["empty-group", [{ groups: ["staff"] }, ask], [{ groups: ["staff", "eleves"] }, ask]],
    ["empty-department", [{ departments: ["Droit"] }, ask], [{ departments: ["chimie"] }, ask]],
    ["no-quota", [{ colorPagesLeftUnder: 5 }, ask], [{ pagesLeftUnder: 5 }, ask]],
    ["no-approver", [{}, approve("staff")], [{}, approve("Élèves")]],
    ["no-mail-server", [{}, { do: "mail", to: "a@example.org" }], [{}, ask]],
    ["no-route", [{ printers: ["gone"] }, ask], [{ printers: ["gone", "hall"] }, ask]],
    ["no-route", [{ ...hall, queues: ["far"] }, ask], [{ ...hall, queues: ["main"] }, ask]],
    ["only-counted", [{ queues: ["counted"] }, refuse], [{ queues: ["counted"] }, { do: "watermark" }]],
    ["no-color", [{ ...desk, color: true }, refuse], [{ printers: ["desk", "far"], color: true }, refuse]],
    ["no-color", [desk, black], [hall, black]],
    ["no-duplex", [desk, { do: "two-sided" }], [{}, { do: "two-sided" }]],
    ["same-printer", [desk, suggest("desk")], [desk, suggest("hall")]],
    ["missing-printer", [desk, suggest("gone")], [{}, suggest("hall")]],
    ["other-queue", [desk, { do: "redirect", printer: "far" }], [desk, { do: "redirect", printer: "hall" }]],
    ["same-prices", [hall, suggest("twin")], [hall, { do: "redirect", printer: "twin" }]],
  ] as const) {
    assert.equal(await it.judge(idle), `r0 ${reason}`);
    assert.equal(await it.judge(working), "", reason);
  }
  await it.send("PUT", "queues/desk", { mode: "direct", printers: ["desk"] });
  assert.equal(await it.judge([{ queues: ["main"] }, suggest("far")]), "r0 other-queue");
  assert.equal(
    await it.judge([{ queues: ["desk"] }, suggest("far")]),
    "",
    "a direct job may leave its queue",
  );
  assert.equal(await it.judge([hall, suggest("twin")], [hall, { do: "price", permille: 2000 }]), "");
});

test("a rule is shadowed only by one that is on and fits whenever it does", async () => {
  await using it = await startSite();
  const [long, longer] = [{ pagesOver: 10 }, { pagesOver: 50, groups: ["Élèves"] }];
  assert.equal(await it.judge([long, refuse], [longer, black]), "r1 refused-before");
  assert.equal(await it.judge([longer, refuse], [long, black]), "");
  assert.equal(await it.judge([long, refuse, { off: true }], [longer, black]), "");
  assert.equal(await it.judge([long, refuse], [longer, { do: "watermark" }]), "");
  assert.equal(await it.judge([long, black], [longer, black]), "r1 done-before");
  assert.equal(await it.judge([longer, ask], [long, ask]), "r0 replaced-later");
  assert.equal(await it.judge([{ queues: ["counted"] }, refuse], [long, black]), "");
  const secret = { label: "confidential" };
  assert.equal(await it.judge([secret, refuse], [long, { do: "confidential" }], [secret, ask]), "");
});

test("the trial, the save, the list and `quoin` give the same sentence, until its cause is gone", async () => {
  await using it = await startSite();
  const rule = { id: "staff", when: { groups: ["staff"] }, action: black };
  const { ineffective } = await it.send("POST", "rules/trial", { rule });
  assert.match(ineffective[0].sentence, /(no effect|sans effet)\. .* staff\.$/);
  assert.deepEqual((await it.send("PUT", "rules", { rules: [rule] })).ineffective, ineffective);
  const list = async () => (await requestApi(it.socket, "GET", "/api/v1/rules")).json.now.ineffective;
  assert.deepEqual(await list(), ineffective);
  const { stdout } = await runQuoinInProcess(["rule", "on", "staff", "--data", it.data], {});
  assert.match(stdout, /^staff · This rule has no effect\. Nobody is in the group staff\.$/m);
  await it.send("PATCH", "users/ann", { groups: ["staff"] });
  assert.equal(await list(), undefined);
});
