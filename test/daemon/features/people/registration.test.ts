// Tests self-registration: confirmed by mail, rate-limited, and off by default.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Endpoint, requestApi, type ServedBox, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";

const enableRegistration = (it: ServedBox, port: number, domains: string[] = []): Endpoint => {
  it.box.config.mail = mailSettings(port);
  it.box.config.registration = { open: true, domains, group: "visitor" };
  return { url: it.api.addresses.http };
};
const registration = { login: "Zoe", name: "Zoé <script>", email: "zoe@school.example" };
const password = "a long enough secret";

test("a mailed registration code creates one account and signs the user in", async () => {
  await using server = await startSmtpServer();
  await using it = await startTestApi();
  assert.equal(
    (await requestApi({ url: it.api.addresses.http }, "POST", "/api/v1/registration", { body: registration }))
      .status,
    403,
  );
  const endpoint = enableRegistration(it, server.port);
  const begun = await requestApi(endpoint, "POST", "/api/v1/registration", { body: registration });
  assert.equal(begun.status, 200, begun.text);
  const { text, to } = await server.mail();
  const [, code = ""] = /code is (\d{6})/.exec(text) ?? [];
  assert.deepEqual([to, code.length], [["zoe@school.example"], 6]);
  const confirm = (typed: string, chosen = password) =>
    requestApi(endpoint, "POST", "/api/v1/registration/confirmation", {
      body: { token: begun.json.token, code: typed, password: chosen },
    });
  assert.equal((await confirm("000000")).json.code, "registration-code");
  assert.equal((await confirm(code, "iloveyou")).json.code, "password-common");
  const made = await confirm(code);
  assert.equal(made.status, 200, made.text);
  assert.deepEqual([made.json.login, made.json.name], ["zoe", "Zoé <script>"]);
  const { email, groups, limited } = (await requestApi(it.socket, "GET", "/api/v1/users/zoe")).json;
  assert.deepEqual([email, groups, limited], ["zoe@school.example", ["visitor"], true]);
  assert.equal((await confirm(code)).json.code, "already-exists");
  assert.equal(
    (await requestApi(endpoint, "POST", "/api/v1/session", { body: { login: "zoe", password } })).status,
    200,
  );
});

test("registration is rate-limited, validates logins and does not reveal known mail addresses", async () => {
  await using server = await startSmtpServer();
  await using it = await startTestApi();
  const endpoint = enableRegistration(it, server.port, ["school.example"]);
  const begin = (body: object) => requestApi(endpoint, "POST", "/api/v1/registration", { body });
  assert.equal((await begin({ ...registration, login: "<script>" })).json.code, "bad-input");
  assert.equal(
    (await begin({ ...registration, email: "zoe@elsewhere.example" })).json.code,
    "registration-domain",
  );
  await requestApi(it.socket, "POST", "/api/v1/users", {
    body: { login: "amelie", email: "amelie@school.example" },
  });
  const known = await begin({ ...registration, email: "amelie@school.example" });
  assert.equal(known.status, 200, "the answer is the same as for a new address");
  assert.match((await server.mail()).text, /already have .*amelie/);
  const statuses: number[] = [];
  for (let i = 0; i < 50; i++)
    statuses.push(
      (await begin({ ...registration, login: `zoe${i}`, email: `zoe${i}@school.example` })).status,
    );
  assert.equal(statuses.at(-1), 429);
  assert.equal(statuses.filter((status) => status === 200).length, 39, "forty with the one above");
});

test("a mailbox gets one account however it is spelled, also with two codes at once and after closing", async () => {
  await using server = await startSmtpServer();
  await using it = await startTestApi();
  const endpoint = enableRegistration(it, server.port);
  const begin = async (login: string, email: string) => {
    const { json } = await requestApi(endpoint, "POST", "/api/v1/registration", {
      body: { login, name: login, email },
    });
    const { text } = await server.mail(({ to }) => to.includes(email.toLowerCase()));
    const body = { token: json.token, code: /code is (\d{6})/.exec(text)?.[1], password };
    return {
      text,
      confirm: () => requestApi(endpoint, "POST", "/api/v1/registration/confirmation", { body }),
    };
  };
  const first = await begin("zoe", "zoe.roy@gmail.com");
  const second = await begin("zoe2", "ZoeRoy+2@googlemail.com");
  const answers = await Promise.all([first.confirm(), second.confirm()]);
  assert.deepEqual(answers.map(({ json }) => json.code).toSorted(), ["already-exists", undefined]);
  assert.match((await begin("zoe3", "z.o.e.roy@gmail.com")).text, /already have/);
  const login = answers.find(({ status }) => status === 200)?.json.login;
  await requestApi(it.socket, "DELETE", `/api/v1/users/${login}`);
  assert.match((await begin("zoe4", "zoeroy@gmail.com")).text, /which is closed/);
  for (const [n, email] of ["jo.ann@school.example", "joann@school.example"].entries())
    assert.equal((await (await begin(`jo${n}`, email)).confirm()).status, 200, "elsewhere a dot counts");
});
