// Tests who gets the file of an order, what the audit log says of it, and which mails its owner gets.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type Endpoint,
  requestApi,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";

type Api = Awaited<ReturnType<typeof startFurnishedApi>>;
const room = { open: true, papers: [], bindings: [{ name: "Spiral", price: 1_000 }] };

async function placeOrder(it: Api, ben: Endpoint, title = "Exam") {
  await must(it.socket, "PUT /print-room", room);
  const user = it.box.deps.accounting.query({ name: "user-by-login", login: "ben" })?.id;
  return must(ben, "POST /me/orders", { job: it.box.hold(title, user).id, copies: 2, binding: "Spiral" });
}

test("only the print room and the owner get an order's file, while it is open, and each download is audited", async () => {
  await using it = await startFurnishedApi();
  const ben = await signInBrowser(it, "ben");
  const { id, job } = await placeOrder(it, ben, "../Exam.exe");
  const remi = await signInBrowser(it, "remi", ["print-room"]);
  const get = (caller: Endpoint, path: string) => requestApi(caller, "GET", `/api/v1/${path}`);
  const others = [
    await signInBrowser(it, "odile", ["administrator"]),
    await signInBrowser(it, "olga", ["operator"]),
    await signInBrowser(it, "lydia", ["print-room"], { sites: ["lyon"] }),
    await signInBrowser(it, "ann"),
    it.web,
    it.socket,
  ];
  for (const caller of others) {
    for (const path of [`orders/${id}/file`, `orders/${id}/picture`, `me/orders/${id}/file`])
      assert.match(String((await get(caller, path)).status), /^40[134]$/, path);
    assert.equal((await get(caller, "orders")).json.orders?.[0]?.file, undefined);
  }
  assert.equal((await get(remi, `me/orders/${id}/file`)).status, 404);
  assert.equal((await must(remi, "GET /orders")).orders[0].file.name, "..-Exam.pdf");
  assert.equal((await get(remi, `orders/${id}/file`)).text, `document ${job}`);
  assert.equal((await get(ben, `me/orders/${id}/file`)).text, `document ${job}`);
  await must(remi, `PUT /orders/${id}/quote`, {});
  assert.equal((await get(remi, `orders/${id}/file`)).json.code, "order-state");
  assert.equal((await get(ben, `me/orders/${id}/file`)).json.code, "order-state");
  const downloads = it.box.world.rows.flatMap((row) =>
    row.kind === "audit" && row.act === "order downloaded" ? [[row.by.name, row.subject, row.detail]] : [],
  );
  assert.deepEqual(downloads, [
    ["remi", "ben", "1"],
    ["ben", "ben", "1"],
  ]);
});

test("an operator who is given another's job can order it, but only the rest of the print room gets its file", async () => {
  await using it = await startFurnishedApi();
  await signInBrowser(it, "ben");
  const olga = await signInBrowser(it, "olga", ["operator", "print-room"]);
  const remi = await signInBrowser(it, "remi", ["print-room"]);
  await must(it.socket, "PUT /print-room", room);
  const job = it.box.hold(
    "Exam",
    it.box.deps.accounting.query({ name: "user-by-login", login: "ben" })?.id,
  ).id;
  assert.equal(
    (await ask(olga, `POST /jobs/${job}/assignment`, { login: "olga", reason: "mine" })).status,
    403,
  );
  await must(it.socket, `POST /jobs/${job}/assignment`, { login: "olga", reason: "mine" });
  const { id } = await must(olga, "POST /me/orders", { job, copies: 1 });
  for (const path of [`me/orders/${id}/file`, `orders/${id}/file`])
    assert.equal((await ask(olga, `GET /${path}`)).status, 403, path);
  assert.equal((await ask(remi, `GET /orders/${id}/file`)).text, `document ${job}`);
});

test("the print room serves somebody who has a role, and reaches no job that is not ordered", async () => {
  await using it = await startFurnishedApi();
  const ben = await signInBrowser(it, "ben", ["administrator"]);
  const remi = await signInBrowser(it, "remi", ["print-room"]);
  const [{ id, job }, refused] = [await placeOrder(it, ben), await placeOrder(it, ben)];
  await must(remi, `PUT /orders/${refused.id}/quote`, {});
  const send = async (method: string, path: string, body?: object) =>
    (await requestApi(remi, method, `/api/v1/${path}`, { body, headers: { "idempotency-key": path } }))
      .status;
  for (const path of ["jobs", `jobs/${refused.job}`, "printers", "leases", "meter-readings"])
    assert.equal(await send("GET", path), 403, path);
  for (const act of ["release", "stop", "rest"])
    assert.equal(await send("POST", `jobs/${refused.job}/${act}`, {}), 403, act);
  assert.equal(await send("DELETE", `jobs/${job}`), 403);
  assert.equal(await send("POST", `jobs/${job}/assignment`, { login: "remi", reason: "mine" }), 403);
  assert.equal((await must(remi, "GET /inbox")).tasks[0].of, "orders");
  assert.equal(await send("GET", `orders/${id}/file`), 200);
  await must(remi, `PUT /orders/${id}/quote`, { price: 0 });
  await must(ben, `PUT /me/orders/${id}`, { price: 0 });
  assert.equal(await send("POST", `jobs/${job}/release`, { printer: "hall" }), 200);
  assert.equal(await send("GET", `jobs/${job}`), 200);
});

test("an order keeps its number and ticket, and its owner is mailed each quote, a refusal, and when it is ready", async () => {
  await using it = await startFurnishedApi();
  const ben = await signInBrowser(it, "ben");
  await must(it.socket, "PATCH /users/ben", { email: "ben@school.example" });
  const [first, second] = [await placeOrder(it, ben), await placeOrder(it, ben, "Poster")];
  const { estimate } = (await must(it.socket, "GET /orders")).orders[0];
  const findFirst = async () =>
    (await must(ben, "GET /me/orders")).orders.find(({ id }: typeof first) => id === first.id);
  await must(it.socket, `PUT /orders/${first.id}/quote`, { price: estimate });
  assert.deepEqual((await findFirst()).breakdown.surcharges, [
    { name: "Spiral", count: 2, unitPrice: 1_000, amount: 2_000 },
  ]);
  await must(it.socket, `PUT /orders/${first.id}/quote`, { price: 0 });
  assert.equal((await findFirst()).breakdown, undefined);
  await must(ben, `PUT /me/orders/${first.id}`, { price: 0 });
  await must(it.socket, `PUT /orders/${first.id}/state`, { state: "printed" });
  await must(it.socket, `PUT /orders/${second.id}/quote`, { answer: "Too large" });
  assert.deepEqual([(await findFirst()).ticket, first.ticket.sides], [first.ticket, "one-sided"]);
  const mails = it.box.deps.accounting
    .query({ name: "mail-orders", ways: ["mail"] })
    .flatMap((mail) =>
      mail.kind === "message" ? `${mail.message.facts?.["number"]} ${mail.message.facts?.["order"]}` : [],
    );
  assert.deepEqual(mails.toSorted(), ["1 printed", "1 quoted", "1 quoted", "2 refused"]);
});

test("the estimate that a person sees while ordering is the one that the print room gets", async () => {
  await using it = await startFurnishedApi();
  const ben = await signInBrowser(it, "ben");
  const { id, job } = await placeOrder(it, ben);
  const { estimate } = (await must(it.socket, "GET /orders")).orders[0];
  await must(ben, `PUT /me/orders/${id}`, {});
  assert.deepEqual(await must(ben, `GET /me/order-trial?job=${job}&copies=6&binding=Spiral`), {
    estimate: 3 * estimate,
  });
});
