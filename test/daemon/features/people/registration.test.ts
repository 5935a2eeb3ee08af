// Tests accounts that people make themselves: proven by a mail, slowed for those who try many, and off unless the settings say so.
import assert from "node:assert/strict";
import { test } from "node:test";
import { mailSettings } from "../../../fakes/mail-settings.ts";
import { startSmtpServer } from "../../../fakes/smtp-server.ts";
import { ask, type Endpoint, served, type ServedBox } from "../../http/asking.ts";

const opened = (it: ServedBox, port: number, domains: string[] = []): Endpoint => {
  it.box.config.mail = mailSettings(port);
  it.box.config.registration = { open: true, domains, group: "visitor" };
  return { url: it.api.addresses.http };
};
const wish = { login: "Zoe", name: "Zoé <script>", email: "zoe@school.example" };
const password = "a long enough secret";

test("a code from the mail makes the account and signs in; the code is good for one account", async () => {
  await using server = await startSmtpServer();
  await using it = await served();
  assert.equal(
    (await ask({ url: it.api.addresses.http }, "POST", "/api/v1/registration", { body: wish })).status,
    403,
  );
  const door = opened(it, server.port);
  const begun = await ask(door, "POST", "/api/v1/registration", { body: wish });
  assert.equal(begun.status, 200, begun.text);
  const { text, to } = await server.mail();
  const [, code = ""] = /code is (\d{6})/.exec(text) ?? [];
  assert.deepEqual([to, code.length], [["zoe@school.example"], 6]);
  const confirm = (typed: string) =>
    ask(door, "POST", "/api/v1/registration/confirmation", {
      body: { token: begun.json.token, code: typed, password },
    });
  assert.equal((await confirm("000000")).json.code, "registration-code");
  const made = await confirm(code);
  assert.equal(made.status, 200, made.text);
  assert.deepEqual([made.json.login, made.json.name], ["zoe", "Zoé <script>"]);
  const { email, groups, limited } = (await ask(it.socket, "GET", "/api/v1/users/zoe")).json;
  assert.deepEqual([email, groups, limited], ["zoe@school.example", ["visitor"], true]);
  assert.equal((await confirm(code)).json.code, "already-exists");
  assert.equal(
    (await ask(door, "POST", "/api/v1/session", { body: { login: "zoe", password } })).status,
    200,
  );
});

test("fifty tries from one address are slowed, a login stays a login, and only the owner hears that an address is known", async () => {
  await using server = await startSmtpServer();
  await using it = await served();
  const door = opened(it, server.port, ["school.example"]);
  const begin = (body: object) => ask(door, "POST", "/api/v1/registration", { body });
  assert.equal((await begin({ ...wish, login: "<script>" })).json.code, "bad-input");
  assert.equal((await begin({ ...wish, email: "zoe@elsewhere.example" })).json.code, "registration-domain");
  await ask(it.socket, "POST", "/api/v1/users", {
    body: { login: "amelie", email: "amelie@school.example" },
  });
  const known = await begin({ ...wish, email: "amelie@school.example" });
  assert.equal(known.status, 200, "the answer is the same as for a new address");
  assert.match((await server.mail()).text, /already have .*amelie/);
  const heard: number[] = [];
  for (let i = 0; i < 50; i++)
    heard.push((await begin({ ...wish, login: `zoe${i}`, email: `zoe${i}@school.example` })).status);
  assert.equal(heard.at(-1), 429);
  assert.ok(heard.filter((status) => status === 200).length <= 20);
});
