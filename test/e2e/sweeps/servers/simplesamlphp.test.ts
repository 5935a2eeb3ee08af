// Tests SAML against SimpleSAMLphp from Debian, with real boxes.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import {
  needsDebianProviders,
  newFolder,
  startSimpleSamlPhp,
} from "#test/e2e/identity-providers/debian-providers.ts";
import { asksForPassword, FormBrowser, type Visited } from "#test/e2e/identity-providers/form-browser.ts";
import { namedConfig, readAdvice, startNamedBox } from "#test/e2e/identity-providers/named-box.ts";
import { startBoxProcess } from "#test/e2e/support/box-process.ts";
import { listFilesWith } from "#test/e2e/support/file-search.ts";
import { checkOutRelease, needsHistory } from "#test/released/release-checkout.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const options = { skip: needsDebianProviders() || needs("openssl"), timeout: 480_000 };
const people = {
  amelie: { uid: ["amelie"], isMemberOf: ["cn=Élèves,ou=groups,dc=school", "choir"], ou: ["2nde A"] },
  bruno: { uid: ["bruno"] },
};
const strict = { "assertion.encryption": true, "redirect.validate": true, "sign.logout": true };
const logIn = (browser: FormBrowser, page: Visited, username: string): Promise<Visited> =>
  browser.submit(page, { username, password: "secret" });
const signIn = async (browser: FormBrowser, login: string): Promise<string> =>
  browser.enter(await logIn(browser, await browser.begin("idp"), login));

test(
  "SimpleSAMLphp sign-in and sign-out work with encryption, signed requests and key rollover",
  options,
  async (t) => {
    const { box, origin, set, ownMetadata } = await startNamedBox(t, ["amelie", "bruno"]);
    const idp = await startSimpleSamlPhp(t, people);
    await idp.configure(strict);
    await set("--kind", "saml", "--metadata", idp.entity, "--on");
    await set("--groups-attribute", "isMemberOf", "--department-attribute", "ou");
    await idp.register(await ownMetadata());
    const browser = new FormBrowser(origin);
    assert.equal(await signIn(browser, "amelie"), "amelie");
    const answer = browser.history
      .findLast(({ form }) => form?.has("SAMLResponse"))
      ?.form?.get("SAMLResponse");
    assert.match(atob(answer ?? ""), /EncryptedAssertion/);
    const amelie = await box.client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } });
    assert.deepEqual([amelie.groups, amelie.department], [["choir", "Élèves"], "2nde A"]);
    assert.deepEqual(
      listFilesWith(box.data, ["BEGIN PRIVATE KEY"]).filter((path) => !path.startsWith("secrets/")),
      [],
    );

    assert.equal((await browser.signOut()).url, `${origin}/`);
    const portalLink = `${idp.address}saml2/idp/SSOService.php?spentityid=${origin}/sign-in/idp/metadata`;
    const atProvider = await browser.open(portalLink);
    assert.ok(asksForPassword(atProvider), "the provider's own session has ended");
    const again = await logIn(browser, atProvider, "bruno");
    assert.equal(await browser.enter(await logIn(browser, again, "bruno")), "bruno");

    await idp.configure({ ...strict, "nameid.encryption": true }, "second");
    const left = await browser.open(
      `${idp.address}saml2/idp/SingleLogoutService.php?ReturnTo=${idp.address}logout.php`,
    );
    assert.deepEqual([left.url, await browser.whoIsSignedIn()], [`${idp.address}logout.php`, undefined]);

    const phone = new FormBrowser(origin);
    assert.equal(await phone.enter(await logIn(phone, await phone.open(portalLink), "amelie")), "amelie");
    assert.equal((await phone.signOut()).url, `${origin}/`);
  },
);

test(
  "the connection test says what to change in a SAML provider with default settings",
  options,
  async (t) => {
    const { origin, set, ownMetadata, administrator } = await startNamedBox(t, ["amelie"]);
    const idp = await startSimpleSamlPhp(t, people);
    const file = join(await newFolder(t), "idp.xml");
    await writeFile(file, await (await fetch(idp.entity)).text());
    await set("--kind", "saml", "--metadata", file, "--groups-attribute", "memberOf");
    await idp.register(await ownMetadata());
    const browser = await administrator();
    const tryIt = async (): Promise<string[]> => {
      await logIn(browser, await browser.begin("idp", "trial"), "amelie");
      return readAdvice(browser);
    };
    assert.deepEqual(await tryIt(), ["no-groups", "fixed-keys"]);
    const { signOut, user } = await browser.call("GET", "sign-in-services/idp/trial");
    assert.equal(user.login, "amelie");
    assert.equal((await browser.open(signOut)).url, `${origin}/admin/sign-in?trial=idp&sign-out=unsigned`);
    await idp.configure({}, "second");
    assert.deepEqual(await tryIt(), ["signature"]);
    await idp.configure(strict);
    const other = await startNamedBox(t, []);
    await idp.register(
      (await other.ownMetadata()).replaceAll(other.origin, origin).replace('Signed="true"', 'Signed="false"'),
    );
    await idp.configure({ "assertion.encryption": true });
    assert.deepEqual(await tryIt(), ["other-key"]);
  },
);

test("after an upgrade from version 2, users still sign in by SAML without any change at the identity provider", {
  ...options,
  skip: options.skip || needs("tar") || needsHistory(),
}, async (t) => {
  await using release = await checkOutRelease(2);
  const { box, origin, ownMetadata } = await startNamedBox(t, ["amelie", "bruno"], {
    program: release.program,
  });
  const idp = await startSimpleSamlPhp(t, people);
  const metadata = await (await fetch(idp.entity)).text();
  const signOut = `${idp.address}saml2/idp/SingleLogoutService.php`;
  const body = { kind: "saml", metadata, signOut, attribute: "uid", offered: true } as const;
  await box.client.call("PUT /api/v1/sign-in-services/{service}", { params: { service: "idp" }, body });
  await idp.register(await ownMetadata());
  const browser = new FormBrowser(origin);
  assert.equal(await signIn(browser, "amelie"), "amelie");
  await box.stop();
  const listen = { http: new URL(box.ready.http).host, ipp: "127.0.0.1:0" };
  const upgraded = await startBoxProcess({ data: box.data, config: namedConfig, listen });
  try {
    assert.equal(await browser.whoIsSignedIn(), "amelie");
    await browser.signOut();
    assert.equal(await signIn(browser, "bruno"), "bruno");
    assert.ok(
      browser.history.every(({ url }) => !url.includes("Signature=")),
      "the provider has no key of ours",
    );
  } finally {
    await upgraded.stop();
  }
});

test("a cluster shares one SAML key, and a voting box decrypts responses sent to a non-voting box", {
  ...options,
  skip: options.skip || needs("etcd"),
}, async (t) => {
  await using site = await Site.start({ boxes: 2, links: proxyLinks(), settings: namedConfig });
  await site.formCluster(1);
  const idp = await startSimpleSamlPhp(t, people);
  await idp.configure(strict);
  const voter = site.running(0);
  await voter.client.call("POST /api/v1/users", { body: { login: "amelie" } });
  await voter.quoin("sign-in", "set", "idp", "--kind", "saml", "--metadata", idp.entity, "--on");
  const [first = "", second = ""] = [0, 1].map((i) =>
    site.running(i).ready.http.replace("127.0.0.1", "localhost"),
  );
  const read = async (origin: string): Promise<string> =>
    (await fetch(`${origin}/sign-in/idp/metadata`)).text();
  const expected = (await read(first)).replaceAll(first, second);
  await untilEqualInCluster("the observer has the same metadata", () => read(second), expected);
  await idp.register(expected);
  const browser = new FormBrowser(second);
  await idp.configure(strict, "second");
  assert.equal(await signIn(browser, "amelie"), "amelie");
  assert.equal((await browser.signOut()).url, `${second}/`);

  // The provider tells the voter of a sign-out, and the session that the observer opened ends.
  assert.equal(await signIn(browser, "amelie"), "amelie");
  await idp.register(expected.replaceAll(`${second}/sign-in/idp/sign-out`, `${first}/sign-in/idp/sign-out`));
  await browser.open(`${idp.address}saml2/idp/SingleLogoutService.php?ReturnTo=${idp.address}logout.php`);
  assert.ok(browser.history.some(({ url }) => url.startsWith(`${first}/sign-in/idp/sign-out?SAMLRequest`)));
  await until(async () => (await browser.whoIsSignedIn()) === undefined, "the session ends at the observer");
});
