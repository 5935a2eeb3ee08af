// Tests how a declared command becomes a request and an output, and which declarations do not compile.
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { Client } from "#cli/client.ts";
import { amount, command, reasonOption, text } from "#cli/declare.ts";
import { runQuoinInProcess } from "./quoin.ts";

/** Runs a command against a box that gives `answer`, and returns its first request as it would be sent. */
async function record(line: string, answer: object = {}) {
  const call = mock.method(Client.prototype, "call", async () => answer);
  const { stdout } = await runQuoinInProcess(line.split(" "));
  const request = JSON.parse(JSON.stringify(call.mock.calls[0]?.arguments[1]));
  call.mock.restore();
  return { request, stdout };
}

test("a CLI command puts its first argument into the API request's path, and its options into the body", async () => {
  const { request } = await record("till add desk --most 2 --pays-out");
  assert.deepEqual(request, { params: { till: "desk" }, body: { mostHeld: 20_000, paysOut: true } });
});

test("a CLI command that sends a DELETE request puts its options into the query string", async () => {
  const { request } = await record("job delete 7 --reason twice");
  assert.deepEqual(request, { params: { job: "7" }, query: { reason: "twice" } });
});

test("one CLI argument can fill two parameters of the API request's path", async () => {
  const { request } = await record("budget add-member department:Physics ann");
  assert.deepEqual(request, { params: { kind: "department", name: "Physics", login: "ann" } });
});

test("`quoin topup` marks a payment as sent to this box only, unless the user supplied the idempotency key", async () => {
  const made = await record("topup ann 5 --reason cash", { balance: 70_000 });
  assert.match(made.request.once, /^[\da-f-]{36}$/);
  assert.equal(made.request.body.onlyHere, true);
  assert.match(made.stdout, /5\.00.*7\.00/);
  const typed = await record("topup ann 5 --reason cash --key receipt-12", { balance: 70_000 });
  assert.equal(typed.request.once, "receipt-12");
  assert.deepEqual(typed.request.body, { amount: 50_000, reason: "cash" });
});

test("the CLI's import command passes the value of --header-row to the API", async () => {
  const { request } = await record("import package.json --header-row 3 --dry-run", { refused: [] });
  assert.deepEqual(request.query, { headerRow: 3 });
});

test("a CLI command whose declared options do not match its API route does not compile", () => {
  const usage = "adjust <login> <amount>";
  const route = "POST /api/v1/users/{login}/adjustments";
  const options = { amount: amount(), reason: reasonOption.required() };
  const repeat = "by-key";
  assert.equal(command(usage, { route, options, repeat, done: "cli.adjusted" }).usage, usage);
  // @ts-expect-error: no idempotency key
  command(usage, { route, options });
  // @ts-expect-error: the amount is not parsed
  command(usage, { route, repeat, options: { ...options, amount: text() } });
  // @ts-expect-error: the route requires the reason
  command(usage, { route, repeat, options: { ...options, reason: reasonOption } });
  // @ts-expect-error: the route has no such field
  command(usage, { route, repeat, options: { ...options, color: text() } });
  // @ts-expect-error: the route has no such field
  command(usage, { route, repeat, options, input: (args) => ({ ...args, color: 1 }) });
  // @ts-expect-error: nothing fills {login}
  command("adjust", { route, repeat, input: () => ({ amount: 1, reason: "" }) });
  // @ts-expect-error: nothing fills {file}
  command(usage, { route, repeat, options, done: "cli.archived" });
});
