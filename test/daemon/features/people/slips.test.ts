// Tests first passwords on paper slips and mailed links through the API, with the real sign-in code.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { SourceName, UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { dayMs, hourMs } from "#domain/time-units.ts";
import { describeNamesakes } from "#features/people/slips/namesakes.ts";
import { planSlips } from "#features/people/slips/plan.ts";
import { createSignIn } from "#features/sign-in/credential-check.ts";
import { drawSlipSecrets } from "#features/sign-in/slip-secrets.ts";
import { keys } from "#state/storage/keys.ts";
import { type ApiAnswer, cookieOf, signInBrowser } from "#test/daemon/http/api-fixture.ts";
import { ask, type Caller, must, startWithTwoAdministrators } from "#test/daemon/http/safeguards-fixture.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";

const chosen = "three green herons";
const code = "48151623";

async function startSchool() {
  const site = await startWithTwoAdministrators();
  const { deps, world } = site.it.box;
  const secrets = {
    ...deps.secrets,
    codeIndexes: (typed: string) => [deps.secrets.codeIndex(typed)],
    bucket: () => "00",
  };
  const doors = createSignIn({ ...deps, secrets });
  Object.assign(deps.signIn, { byPassword: doors.byPassword.bind(doors), byLink: doors.byLink.bind(doors) });
  const url = site.it.api.addresses.http;
  const findAnn = () => deps.accounting.query({ name: "user-by-login", login: "ann" }) ?? assert.fail();
  return Object.assign(site, {
    doors,
    findAnn,
    enter: (password: string) => ask({ url }, "POST /session", { login: "ann", password }),
    follow: (link: string) => ask({ url }, "POST /session/link", { link }),
    browserOf: (answer: ApiAnswer): Caller => ({
      url,
      headers: { cookie: cookieOf(answer), "quoin-csrf": answer.json.csrf },
    }),
    /** Gives Ann a slip without laying it out. */
    giveSlip: (name = "cli") => {
      const user = findAnn().id;
      const slip = drawSlipSecrets(secrets, deps.random, user);
      const by = { kind: "operator", name } as const;
      const printed = { index: secrets.codeIndex(code), digits: code.length };
      world.must({ name: "give-slip", by, user, ...slip.hashes, code: printed, replaces: "password" });
      return slip;
    },
  });
}

const refusalOf = (outcome: object): string | undefined => (isRefusal(outcome) ? outcome.refused : undefined);
const listReasons = ({ skipped }: { skipped: { login: string; why: string }[] }): string[] =>
  skipped.map(({ login, why }) => `${login} ${why}`);

test("an initial password allows nothing except choosing a new password", async () => {
  await using site = await startSchool();
  const { password, link } = site.giveSlip();
  assert.ok(
    ![password, link.slice(-32)].some((secret) =>
      JSON.stringify([...site.it.box.world.records]).includes(secret),
    ),
  );
  for (const at of ["ipp", "session"] as const)
    assert.equal(
      refusalOf(await site.doors.byPassword("ann", password, { at, address: "10.0.0.1" })),
      "first-password",
    );
  assert.equal(refusalOf(await site.doors.byPasswordOrPin("ann", password, "hall")), "first-password");
  const entered = await site.enter(password.toUpperCase().replaceAll("-", " "));
  assert.equal(entered.json.mustChangePassword, true);
  const [ann, thief] = [site.browserOf(entered), site.browserOf(await site.enter(password))];
  for (const request of ["GET /me", "GET /me/jobs", "POST /me/code"])
    assert.equal((await ask(ann, request)).status, 401, request);
  assert.equal((await ask(ann, "PUT /me/password", { password })).json.code, "password-of-slip");
  assert.equal((await ask(ann, "PUT /me/password", { password: "iloveyou" })).json.code, "password-common");
  await must(ann, "PUT /me/password", { password: chosen });
  assert.equal((await must(ann, "GET /me")).login, "ann");
  assert.equal((await ask(thief, "GET /session")).status, 401);
  assert.equal((await site.enter(password)).json.code, "sign-in-failed");
  assert.equal((await site.follow(link)).json.code, "slip-ended");
  assert.equal((await site.enter(chosen)).json.mustChangePassword, undefined);
  assert.equal((await ask(ann, "PUT /me/password", { password: `${chosen}!` })).json.code, "bad-input");
  site.skip(31 * dayMs);
  assert.equal(refusalOf(await site.doors.byCode(code, "hall")), undefined);
});

test("a sign-in link works once, even if two browsers race, and its session lasts an hour", async () => {
  await using site = await startSchool();
  const { password, link } = site.giveSlip();
  for (const wrong of ["", "x.y", link.slice(0, -1)])
    assert.equal((await site.follow(wrong)).json.code, "slip-ended");
  const answers = await Promise.all([site.follow(link), site.follow(link)]);
  assert.deepEqual(answers.map(({ status }) => status).sort(), [200, 401]);
  const browser = site.browserOf(answers.find(({ status }) => status === 200) ?? assert.fail());
  site.skip(hourMs);
  assert.equal((await ask(browser, "PUT /me/password", { password: chosen })).status, 401);
  assert.equal((await site.enter(password)).status, 200);
});

test("wrong initial passwords and wrong sign-in links count as failed attempts", async () => {
  await using site = await startSchool();
  const { password, link } = site.giveSlip();
  for (let n = 0; n < 5; n++) await Promise.all([site.enter("aaaa-bbbb-cccc"), site.follow(`${link}${n}`)]);
  assert.deepEqual(
    [(await site.enter(password)).json.code, (await site.follow(link)).json.code],
    ["locked", "locked"],
  );
});

test("a slip's password and link expire after 30 days, but its code works until the slip is replaced on request", async () => {
  await using site = await startSchool();
  const { password, link } = site.giveSlip();
  const preview = (more = {}) => must(site.it.web, "POST /slips/preview", { logins: ["ann"], ...more });
  site.skip(30 * dayMs - hourMs);
  assert.equal((await site.enter(password)).status, 200);
  assert.equal(refusalOf(await site.doors.byCode(code, "hall")), undefined);
  assert.deepEqual(listReasons(await preview()), ["ann has-slip"]);
  assert.equal((await preview({ again: true })).given, 1);
  site.skip(hourMs);
  assert.deepEqual(
    [(await site.enter(password)).json.code, (await site.follow(link)).json.code],
    ["slip-ended", "slip-ended"],
  );
  assert.equal(refusalOf(await site.doors.byCode(code, "hall")), undefined);
  assert.equal((await must(site.it.web, "GET /users/ann")).code, true);
  assert.deepEqual(listReasons(await preview()), ["ann has-slip"]);
  await must(site.it.web, "POST /slips", { logins: ["ann"], again: true });
  assert.equal(refusalOf(await site.doors.byCode(code, "hall")), "sign-in-failed");
});

for (const [day, outcome, code31, newSlips] of [
  [29, "keeps working", [undefined, true], 0],
  [30, "does not come back", ["sign-in-failed", false], 1],
] as const)
  test(`the code of a slip that is ${day} days old when older data is raised ${outcome}`, async () => {
    await using site = await startSchool();
    const { world } = site.it.box;
    site.giveSlip();
    world.apply(new Map([[keys.meta, { ...(world.get(keys.meta) as object), level: 4 }]]));
    site.skip(day * dayMs);
    world.must({ name: "raise-level", by: { kind: "operator", name: "cli" } });
    site.skip((31 - day) * dayMs);
    const refusal = refusalOf(await site.doors.byCode(code, "hall"));
    assert.deepEqual([refusal, (await must(site.it.web, "GET /users/ann")).code], code31);
    assert.equal((await must(site.it.web, "POST /slips/preview", { logins: ["ann"] })).given, newSlips);
  });

test("a slip ends with its code when a directory takes its owner over", async () => {
  await using site = await startSchool();
  const { world } = site.it.box;
  site.giveSlip();
  const ann = site.findAnn();
  world.apply(
    new Map<string, object>([
      [keys.source("ldap" as SourceName), { name: "ldap", kind: "directory" }],
      [keys.user(ann.id), { ...ann, sources: [{ name: "ldap", id: "1", fields: [], digest: "" }] }],
    ]),
  );
  assert.equal((await must(site.boss, "PATCH /users/ann", { name: "Ann Lee" })).code, false);
  assert.equal(refusalOf(await site.doors.byCode(code, "hall")), "sign-in-failed");
});

for (const [event, request, body] of [
  ["getting a role", "PATCH /users/ann", { roles: ["cashier"] }],
  ["a password from an administrator", "PUT /users/ann/password", { password: chosen }],
] as const)
  test(`${event} invalidates a password slip, its code and its session`, async () => {
    await using site = await startSchool();
    const { password, link } = site.giveSlip();
    const browser = site.browserOf(await site.enter(password));
    await must(site.boss, request, body);
    assert.deepEqual([site.findAnn().slip, site.findAnn().code], [undefined, undefined]);
    assert.equal((await must(site.boss, "GET /users/ann")).code, false);
    assert.equal(refusalOf(await site.doors.byCode(code, "hall")), "sign-in-failed");
    assert.equal((await ask(browser, "GET /session")).status, 401);
    assert.deepEqual([(await site.enter(password)).status, (await site.follow(link)).status], [401, 401]);
  });

test("a user whose initial password was issued by an API key signs in without roles granted later, even with a new password", async () => {
  await using site = await startSchool();
  await site.makeKey(site.boss, "intranet", "people");
  const { link } = site.giveSlip("key:intranet");
  await must(site.browserOf(await site.follow(link)), "PUT /me/password", { password: chosen });
  await must(site.boss, "PATCH /users/ann", { roles: ["operator"] });
  assert.deepEqual((await site.enter(chosen)).json.roles, []);
});

test("operators and directory users get no printed initial password, and an existing password is replaced only on request", async () => {
  await using site = await startSchool();
  await using server = await startSmtpServer();
  const { world, config } = site.it.box;
  const order = { logins: ["boss", "bob", "eve", "dora", "ann", "nobody"], by: "mail", again: true };
  assert.equal((await ask(site.boss, "POST /slips", order)).json.code, "slip-needs-mail");
  config.mail = mailSettings(server.port);
  const bob = await signInBrowser(site.it, "bob");
  for (const login of ["eve", "dora"]) await signInBrowser(site.it, login);
  for (const login of ["bob", "eve"])
    await must(site.boss, `PATCH /users/${login}`, { email: `${login}@school.example` });
  const dora = world.records.get(keys.user("u-dora" as UserId))?.value ?? assert.fail();
  Object.assign(dora, { sources: [{ name: "ldap", id: "1", fields: [], digest: "" }] });
  for (const kind of ["list", "cloud", "scim", "directory"]) {
    world.records.set(keys.source("ldap" as SourceName), { value: { name: "ldap", kind }, revision: 1 });
    const preview = await must(site.boss, "POST /slips/preview", { logins: ["dora"], reset: ["dora"] });
    assert.deepEqual(listReasons(preview), kind === "list" ? [] : ["dora has-directory"], kind);
  }
  const result = await must(site.boss, "POST /slips", { ...order, reset: ["boss", "bob", "dora"] });
  assert.deepEqual(listReasons(result), [
    "boss has-role",
    "eve has-password",
    "dora has-directory",
    "ann no-email",
    "nobody unknown",
  ]);
  assert.deepEqual(
    [result.given, result.pdf, (await server.mail()).to],
    [1, undefined, ["bob@school.example"]],
  );
  assert.equal((await ask(bob, "GET /session")).status, 401);
  site.skip(hourMs);
  assert.equal((await ask(site.boss, "POST /slips", order)).json.code, "proof-needed");
});

test("a mailed sign-in link stops working when the user's mail address is changed", async () => {
  await using site = await startSchool();
  await using server = await startSmtpServer();
  site.it.box.config.mail = mailSettings(server.port);
  const key = await site.makeKey(site.boss, "intranet", "people");
  const mailLink = async (email: string): Promise<string> => {
    await must(key, "PATCH /users/ann", { email });
    await must(site.boss, "POST /slips", { logins: ["ann"], by: "mail" });
    const { text } = await server.mail(({ to }) => to[0] === email);
    assert.match(text.replaceAll(/=\r?\n/g, ""), /^http\S+\/me\r?$/m, "where to add a device");
    return /\/my\/welcome#(\S+)/.exec(text.replaceAll(/=\r?\n/g, ""))?.[1] ?? assert.fail("no link");
  };
  const misdirected = await mailLink("anne@school.example");
  const link = await mailLink("ann@school.example");
  assert.equal((await site.follow(misdirected)).json.code, "slip-ended");
  await must(site.browserOf(await site.follow(link)), "PUT /me/password", { password: chosen });
  await must(site.boss, "PATCH /users/ann", { roles: ["operator"] });
  assert.deepEqual((await site.enter(chosen)).json.roles, []);
});

test("links for a class wait as a bulk, a single link passes it, and a replaced link is not mailed", async () => {
  await using site = await startSchool();
  await using server = await startSmtpServer({
    refuse: () => "550 5.4.5 Daily user sending limit exceeded.",
  });
  const { config, deps } = site.it.box;
  config.mail = mailSettings(server.port);
  await must(site.boss, "PATCH /users/ann", { email: "ann@school.example" });
  const listWaiting = () => deps.mailer.pending().map(({ priority, expiresAt }) => [priority, expiresAt]);
  await must(site.boss, "POST /slips", { logins: ["ann", "nobody"], by: "mail" });
  assert.deepEqual(listWaiting(), [["bulk", site.findAnn().slip?.endsAt]]);
  await must(site.boss, "POST /slips", { logins: ["ann"], by: "mail", again: true });
  assert.deepEqual(listWaiting(), [["awaited", site.findAnn().slip?.endsAt]]);
  assert.equal((await must(site.boss, "GET /mail")).queue.waiting, 1);
});

test("an administrator of one site cannot issue printed initial passwords for another site's users", async () => {
  await using site = await startSchool();
  const north = await signInBrowser(site.it, "north", ["administrator"], { sites: ["north"] });
  assert.deepEqual(listReasons(await must(north, "POST /slips", { logins: ["ann"] })), ["ann unknown"]);
  assert.equal(site.findAnn().slip, undefined);
});

test("printed password handouts of same-named classmates are numbered and show a distinguishing detail", () => {
  const lea = { name: "Léa MARTIN", department: "6A", groups: ["pupils"] };
  const people = [
    { ...lea, login: "lea.martin2", name: "Martin Lea", groups: ["pupils", "latin"] },
    { ...lea, login: "lea.martin" },
    { ...lea, login: "lea.martin3", department: "6B" },
  ];
  assert.deepEqual(Object.fromEntries(describeNamesakes(people, "en")), {
    "lea.martin": "Same name: 1 of 2",
    "lea.martin2": "Same name: 2 of 2 (latin)",
  });
});

test("printed password handouts are sorted by surname, in a file named after the class", async () => {
  await using site = await startSchool();
  const names = { adam: "Adam ZOLA", zoe: "Zoé Abadie", jean: "Jean Marie MOREL" };
  for (const [login, name] of Object.entries(names))
    await must(site.boss, "POST /users", { login, name, department: "6e A" });
  const order = { logins: Object.keys(names), by: "paper" as const, reset: [], again: false, codes: true };
  const plan = await planSlips(site.it.box.deps, order, "en");
  assert.deepEqual(isRefusal(plan) ? plan : plan.recipients.map(({ user }) => user.login), [
    "zoe",
    "jean",
    "adam",
  ]);
  assert.equal((await must(site.boss, "POST /slips", order)).title, "3 slips - 6e A");
});
