// Tests "Forgot your password?" through the API, with the real sign-in code and a mail server.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hourMs } from "#domain/time-units.ts";
import { createSignIn } from "#features/sign-in/credential-check.ts";
import { type ApiAnswer, cookieOf, password, signInBrowser } from "#test/daemon/http/api-fixture.ts";
import { ask, type Caller, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { authenticatorCode } from "#test/fakes/sign-in/authenticator-app.ts";
import { until } from "#test/runner/deadline.ts";

const chosen = "three green herons";
const email = "ann@school.example";

async function startSchool() {
  const site = await startWithTwoAdministrators();
  const server = await startSmtpServer();
  const { deps, config } = site.it.box;
  config.mail = mailSettings(server.port);
  const doors = createSignIn({
    ...deps,
    secrets: { ...deps.secrets, bucket: () => "00", codeIndexes: () => [] },
  });
  Object.assign(deps.signIn, { byLink: doors.byLink.bind(doors) });
  // The pause before a mail ends when a test says so.
  const paused: (() => void)[] = [];
  const { after } = deps.clock;
  const url = site.it.api.addresses.http;
  const ann = await signInBrowser(site.it, "ann");
  await must(site.it.web, "PATCH /users/ann", { email });
  const request = async (login: string, headers = {}): Promise<ApiAnswer> => {
    Object.assign(deps.clock, {
      after: (ms: number, run: () => void) =>
        ms <= 1_020 ? paused.push(run) && (() => undefined) : after(ms, run),
    });
    return ask({ url, headers }, "POST /password-reset", { login }).finally(() =>
      Object.assign(deps.clock, { after }),
    );
  };
  const endPauses = (): void => {
    for (const run of paused.splice(0)) run();
  };
  const readMail = async (login: string, headers = {}): Promise<string> => {
    const n = server.mails.length;
    assert.deepEqual((await request(login, headers)).json, { done: true });
    endPauses();
    const { text } = await until("the mail", () => server.mails[n]);
    return text.replaceAll(/=\r?\n/g, "");
  };
  return {
    ...site,
    ann,
    url,
    request,
    endPauses,
    readMail,
    mailLink: async (login = "ann") =>
      /\/my\/welcome#(\S+)/.exec(await readMail(login))?.[1] ?? assert.fail("no link"),
    follow: (link: string, more = {}) => ask({ url }, "POST /session/link", { link, ...more }),
    enter: async (typed: string) =>
      (await ask({ url }, "POST /session", { login: "ann", password: typed })).status,
    browserOf: (answer: ApiAnswer): Caller => ({
      url,
      headers: { cookie: cookieOf(answer), "quoin-csrf": answer.json.csrf },
    }),
    async [Symbol.asyncDispose]() {
      await site[Symbol.asyncDispose]();
      await server[Symbol.asyncDispose]();
    },
  };
}

test("a reset link leaves the password alone until it is used, works once, and ends all sessions", async () => {
  await using site = await startSchool();
  const link = await site.mailLink("Ann@school.example");
  assert.ok(!JSON.stringify([...site.it.box.world.records]).includes(link.slice(-32)));
  assert.equal(await site.enter(password), 200);
  assert.equal((await must(site.ann, "GET /me")).login, "ann");

  const entered = await site.follow(link);
  assert.equal(entered.json.mustChangePassword, true);
  const browser = site.browserOf(entered);
  assert.equal((await site.follow(link)).json.code, "slip-ended");
  assert.deepEqual(
    [(await ask(site.ann, "GET /session")).status, (await ask(browser, "GET /me")).status],
    [401, 401],
  );
  await must(browser, "PUT /me/password", { password: chosen });
  assert.equal((await must(browser, "GET /me")).login, "ann");
  assert.deepEqual([await site.enter(password), await site.enter(chosen)], [401, 200]);
  assert.equal((await site.follow(link)).json.code, "slip-ended");
});

test("a reset link ends after an hour, and with a newer link, address or password, or a role", async () => {
  await using site = await startSchool();
  const endings = [
    () => site.skip(hourMs),
    () => site.mailLink(),
    () => must(site.it.web, "PATCH /users/ann", { email: "anne@school.example" }),
    () => must(site.it.web, "PUT /users/ann/password", { password: chosen }),
    () => must(site.it.web, "PATCH /users/ann", { roles: ["operator"] }),
  ];
  for (const end of endings) {
    site.skip(hourMs);
    const link = await site.mailLink();
    await end();
    assert.equal((await site.follow(link)).json.code, "slip-ended", String(end));
  }
});

test("somebody who used a reset link and chose no password can ask again", async () => {
  await using site = await startSchool();
  await site.follow(await site.mailLink());
  site.skip(2 * hourMs);
  await must(site.browserOf(await site.follow(await site.mailLink())), "PUT /me/password", {
    password: chosen,
  });
  assert.equal(await site.enter(chosen), 200);
});

test("a reset link changes nothing without the second factor, which stays", async () => {
  await using site = await startSchool();
  const { clock } = site.it.box.deps;
  const { secret } = await must(site.ann, "POST /me/second-factor", {});
  await must(site.ann, "PUT /me/second-factor", { secret, code: authenticatorCode(secret, clock.now()) });
  const link = await site.mailLink();
  assert.equal((await site.follow(link)).json.code, "second-factor-needed");
  assert.equal((await must(site.ann, "GET /me")).login, "ann");
  const entered = await site.follow(link, { code: authenticatorCode(secret, clock.now(), 1) });
  await must(site.browserOf(entered), "PUT /me/password", { password: chosen });
  assert.equal((await must(site.it.web, "GET /users/ann")).secondFactor, true);
});

test("a reset link leads to the box's own address, whatever host the request names", async () => {
  await using site = await startSchool();
  const text = await site.readMail("ann", { host: `localhost:${new URL(site.url).port}` });
  assert.ok(text.includes(`${site.url}/my/welcome#`), text);
});

test("staff, people without a password here, and an address that its owner typed get a mail without a link", async () => {
  await using site = await startSchool();
  await must(site.it.web, "PATCH /users/boss", { email: "boss@school.example" });
  await must(site.it.web, "POST /users", { login: "lea", email: "lea@school.example" });
  await must(site.ann, "PATCH /me", { email: "mistyped@home.example" });
  for (const login of ["boss", "lea", "ann"]) {
    const text = await site.readMail(login);
    assert.ok(text.includes(login) && !text.includes("/my/welcome"), text);
  }
});

test("known and unknown logins get the same answers, the same limit, and the same work before the answer", async () => {
  const observe = async (login: string) => {
    await using site = await startSchool();
    const { proposals } = site.it.box;
    proposals.length = 0;
    const answers = [];
    for (let n = 0; n < 41; n++) {
      const { status, json } = await site.request(login);
      answers.push([status, json.code ?? json]);
    }
    return { answers, commands: JSON.stringify(proposals) };
  };
  const known = await observe("ann");
  assert.deepEqual(await observe("nobody"), known);
  assert.deepEqual(known.answers.slice(-2), [
    [200, { done: true }],
    [429, "locked"],
  ]);
});

test("a mailbox gets five mails in a quarter of an hour, and the last link keeps working", async () => {
  await using site = await startSchool();
  let link = "";
  for (let n = 0; n < 5; n++) link = await site.mailLink();
  assert.deepEqual((await site.request(email)).json, { done: true });
  site.endPauses();
  assert.equal((await site.follow(link)).status, 200);
});

test("the sign-in page offers a reset only where the site has mail", async () => {
  await using site = await startWithTwoAdministrators();
  const stranger = { url: site.it.api.addresses.http };
  assert.equal((await must(stranger, "GET /session/services")).resetsPasswords, undefined);
  assert.equal((await ask(stranger, "POST /password-reset", { login: "ann" })).json.code, "reset-needs-mail");
  await using server = await startSmtpServer();
  site.it.box.config.mail = mailSettings(server.port);
  assert.equal((await must(stranger, "GET /session/services")).resetsPasswords, true);
});
