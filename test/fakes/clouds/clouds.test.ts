// Tests that the simulated clouds behave as their makers describe, with a client that shares no code with them.
import assert from "node:assert/strict";
import { createPrivateKey, randomUUID, X509Certificate } from "node:crypto";
import { type TestContext, test } from "node:test";
import { ImapFlow } from "imapflow";
import { decodeJwt, SignJWT } from "jose";
import { fetch, ProxyAgent } from "undici";
import { needs } from "#test/setup/tools.ts";
import { ManualClock } from "../clock.ts";
import { startDovecot } from "../mail/dovecot.ts";
import { startClouds } from "./clouds.ts";
import { googleScopes, type ServiceAccount } from "./google-identity.ts";
import type { Application } from "./microsoft-identity.ts";
import { entraSteps, oktaSteps } from "./scim-clients.ts";

const skip = needs("openssl");
const graphUrl = "https://graph.microsoft.com/v1.0";
const adminUrl = "https://admin.googleapis.com/admin/directory/v1";
const microsoftTokenUrl = "https://login.microsoftonline.com/school.example/oauth2/v2.0/token";

async function visit(t: TestContext) {
  const clock = new ManualClock();
  const clouds = await startClouds(clock);
  const dispatcher = new ProxyAgent({ uri: `http://${clouds.proxy}`, requestTls: { ca: clouds.tls.cert } });
  t.after(() => dispatcher.destroy().then(() => clouds[Symbol.asyncDispose]()));
  const call = async (url: string, request: Parameters<typeof fetch>[1]) => {
    const response = await fetch(url, { ...request, dispatcher });
    return { status: response.status, headers: response.headers, body: JSON.parse(await response.text()) };
  };
  const post = async (url: string, form: Record<string, string>) =>
    (await call(url, { method: "POST", body: new URLSearchParams(form) })).body;
  const get = (url: string, token: string) => call(url, { headers: { authorization: `Bearer ${token}` } });
  const askMicrosoft = (
    application: Application,
    changed: Record<string, string> = {},
    url = microsoftTokenUrl,
  ) =>
    post(url, {
      grant_type: "client_credentials",
      scope: "https://graph.microsoft.com/.default",
      client_id: application.clientId,
      client_secret: application.secret,
      ...changed,
    });
  const askGoogle = async (account: ServiceAccount, changed: object = {}) => {
    const file = JSON.parse(account.keyFile);
    const iat = Math.floor(clock.now() / 1000);
    const scope = `${googleScopes.users} ${googleScopes.groups}`;
    const claims = { iss: file.client_email, sub: "admin@school.example", aud: file.token_uri, scope, iat };
    const assertion = await new SignJWT({ ...claims, exp: iat + 3600, ...changed })
      .setProtectedHeader({ alg: "RS256" })
      .sign(createPrivateKey(file.private_key));
    return post(file.token_uri, { grant_type: "urn:ietf:params:oauth:grant-type:jwt-bearer", assertion });
  };
  const readRound = async (url: string, token: string) => {
    const pages = [(await get(url, token)).body];
    for (let next: string; (next = pages.at(-1)["@odata.nextLink"]);)
      pages.push((await get(next, token)).body);
    return { pages, entries: pages.flatMap((page) => page.value), link: pages.at(-1)["@odata.deltaLink"] };
  };
  return { clock, clouds, get, askMicrosoft, askGoogle, readRound };
}

test("the fake Microsoft issues tokens for a secret or certificate, and an error code for each mistake", {
  skip,
}, async (t) => {
  const { clouds, askMicrosoft, get } = await visit(t);
  const { identity } = clouds.microsoft;
  const application = identity.register();
  assert.deepEqual(
    decodeJwt((await askMicrosoft(application)).access_token)["roles"],
    application.graphRoles,
  );
  const codes = [
    await askMicrosoft(application, { client_secret: application.secretId }),
    await askMicrosoft(identity.register({ secretExpired: true })),
    await askMicrosoft(application, { client_id: randomUUID() }),
    await askMicrosoft(application, {}, microsoftTokenUrl.replace("school", "other")),
    await askMicrosoft(application, { scope: "User.Read.All" }),
  ].flatMap((answer) => answer.error_codes);
  assert.deepEqual(codes, [7000215, 7000222, 700016, 90002, 1002012]);

  const { key, cert } = identity.addCertificate(application);
  const thumbprint = Buffer.from(new X509Certificate(cert).fingerprint256.replaceAll(":", ""), "hex");
  const { clientId } = application;
  const form = {
    client_secret: "",
    client_assertion_type: "urn:ietf:params:oauth:client-assertion-type:jwt-bearer",
    client_assertion: await new SignJWT({ iss: clientId, sub: clientId, aud: microsoftTokenUrl, jti: "1" })
      .setProtectedHeader({ alg: "PS256", "x5t#S256": thumbprint.toString("base64url") })
      .setExpirationTime("10m")
      .sign(createPrivateKey(key)),
  };
  assert.equal((await askMicrosoft(application, form)).token_type, "Bearer");
  application.certificates = [];
  assert.deepEqual((await askMicrosoft(application, form)).error_codes, [700027]);

  const withoutConsent = (await askMicrosoft(identity.register({ graphRoles: [] }))).access_token;
  assert.equal(
    (await get(`${graphUrl}/users`, withoutConsent)).body.error.code,
    "Authorization_RequestDenied",
  );
});

test("the fake Graph API returns user and member deltas until the delta link expires", {
  skip,
}, async (t) => {
  const { clouds, askMicrosoft, get, readRound } = await visit(t);
  const { identity, directory, graph } = clouds.microsoft;
  const token = (await askMicrosoft(identity.register())).access_token;
  const [ada = "", ben = "", cleo = ""] = ["ada", "ben", "cleo"].map((name) => directory.addUser(name));
  const inner = directory.addGroup("Inner", [ada, ben, cleo, directory.addDevice("Laptop")]);
  const outer = directory.addGroup("Outer", [inner]);
  Object.assign(graph.habits, { pageSize: 2, membersPerPage: 2 });
  const users = await readRound(`${graphUrl}/users/delta?$select=mail,department`, token);
  assert.deepEqual(
    users.pages.map((page) => page.value.length),
    [2, 0, 1, 1, 0],
  );
  assert.deepEqual(users.entries[0], { id: ada, mail: "ada@school.example" });
  graph.habits.repeats = false;
  const groups = await readRound(`${graphUrl}/groups/delta`, token);
  assert.deepEqual(
    groups.entries.map(({ id }) => id),
    [inner, outer, inner],
  );
  const nested = await readRound(`${graphUrl}/groups/${outer}/transitiveMembers?$select=displayName`, token);
  assert.deepEqual(
    nested.entries.map((one) => one.displayName),
    ["Inner", "ada", "ben", "cleo", null],
  );

  directory.change(ada, { department: "Arts" });
  directory.remove(ben);
  directory.purge(cleo);
  assert.deepEqual((await readRound(users.link, token)).entries, [
    { id: ada, department: "Arts" },
    { id: ben, "@removed": { reason: "changed" } },
    { id: cleo, "@removed": { reason: "deleted" } },
  ]);
  const left = { "@odata.type": "#microsoft.graph.user", id: cleo, "@removed": { reason: "deleted" } };
  assert.deepEqual((await readRound(groups.link, token)).entries, [{ id: inner, "members@delta": [left] }]);

  for (const query of [
    "users?$select=class",
    "users/delta?$top=5",
    "users/delta?$filter=userType eq 'Guest'",
  ])
    assert.equal((await get(`${graphUrl}/${query}`, token)).status, 400, query);
  graph.expireLinks("gone");
  assert.equal((await get(users.link, token)).status, 410);
  graph.expireLinks("syncStateNotFound");
  assert.equal((await get(users.link, token)).body.error.code, "syncStateNotFound");
});

test("the fake cloud injects a fault into the chosen request, and expires tokens after an hour", {
  skip,
}, async (t) => {
  const { clock, clouds, askMicrosoft, get } = await visit(t);
  const { identity, graph } = clouds.microsoft;
  const token = (await askMicrosoft(identity.register())).access_token;
  const list = () => get(`${graphUrl}/users`, token);
  graph.troubles.add("throttled", { at: /users/, after: 1, retryAfter: 7 });
  assert.equal((await list()).status, 200);
  const { status, headers } = await list();
  assert.deepEqual([status, headers.get("retry-after")], [429, "7"]);
  graph.troubles.add("broken");
  await assert.rejects(list(), TypeError);
  graph.troubles.add("truncated");
  await assert.rejects(list(), SyntaxError);
  clock.advance(3_600_000);
  assert.equal((await list()).status, 401);
});

test("the fake Google checks domain-wide delegation, and pages users and members", { skip }, async (t) => {
  const { clouds, askGoogle, get } = await visit(t);
  const { identity, directory } = clouds.google;
  const account = identity.register();
  directory.addUser("admin", { isAdmin: true });
  const ada = directory.addUser("ada", { orgUnitPath: "/Pupils/Year 9", suspended: true });
  const inner = directory.addGroup("inner", [ada, "friend@elsewhere.example"]);
  directory.addGroup("outer", [inner, directory.customerId]);
  const errors = [
    await askGoogle(account, { scope: googleScopes.imapAdmin }),
    await askGoogle(account, { sub: "nobody@school.example" }),
    await askGoogle(account, { iat: 0 }),
    await askGoogle(account, { aud: adminUrl }),
  ].map(({ error }) => error);
  assert.deepEqual(errors, ["unauthorized_client", "invalid_grant", "invalid_grant", "invalid_grant"]);

  const token = (await askGoogle(account)).access_token;
  const users = async (query: string) =>
    (await get(`${adminUrl}/users?customer=my_customer&${query}`, token)).body;
  const first = await users("maxResults=1&fields=nextPageToken,users(id,name/fullName)");
  assert.deepEqual(first.users, [{ id: ada, name: { fullName: "ada ada" } }]);
  const second = await users(
    `pageToken=${encodeURIComponent(first.nextPageToken)}&fields=nextPageToken,users/isAdmin`,
  );
  assert.deepEqual(second, { users: [{ isAdmin: true }] });
  assert.deepEqual(await users("query=orgUnitPath='/Pupils'&fields=users/id"), { users: [{ id: ada }] });
  assert.deepEqual(Object.keys(await users("query=isArchived=true")), ["kind", "etag"]);
  const members = `${adminUrl}/groups/outer@school.example/members?includeDerivedMembership=true`;
  assert.deepEqual((await get(`${members}&fields=members(type,status)`, token)).body.members, [
    { type: "CUSTOMER" },
    { type: "USER", status: "SUSPENDED" },
    { type: "USER" },
    { type: "GROUP", status: "ACTIVE" },
  ]);
  account.apiEnabled = false;
  assert.equal((await users("")).error.errors[0].reason, "accessNotConfigured");
});

test("the test Dovecot accepts only the mail tokens of the two fake clouds", {
  skip: needs("openssl", "dovecot", "root"),
}, async (t) => {
  const { clouds, askMicrosoft, askGoogle } = await visit(t);
  const user = "print@school.example";
  const introspectionUrl = clouds.introspectionUrl(user, "imap");
  await using dovecot = await startDovecot({ user, introspectionUrl, authority: clouds.tls.cert });
  const signIn = async ({ access_token: accessToken }: { access_token: string }): Promise<void> => {
    const auth = { user, accessToken };
    const client = new ImapFlow({
      host: "127.0.0.1",
      port: dovecot.port,
      secure: false,
      auth,
      logger: false,
    });
    await client.connect().finally(() => client.close());
  };
  const application = clouds.microsoft.identity.register({ mailboxes: [user] });
  clouds.google.directory.addUser(user);
  await signIn(await askMicrosoft(application, { scope: "https://outlook.office365.com/.default" }));
  await signIn(await askGoogle(clouds.google.identity.register(), { sub: user, scope: googleScopes.mail }));
  await assert.rejects(signIn(await askMicrosoft(application)), { authenticationFailed: true });
});

test("each step of the scripted SCIM clients uses only ids saved by an earlier step", () => {
  for (const steps of [entraSteps, oktaSteps]) {
    const saved = new Set<string | undefined>();
    for (const step of steps) {
      for (const [, name] of JSON.stringify(step).matchAll(/\{(\w+)\}/g))
        assert.ok(saved.has(name), step.what);
      saved.add(step.saves);
    }
  }
});
