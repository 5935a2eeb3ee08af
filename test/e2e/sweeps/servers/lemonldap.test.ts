// Tests SAML and OpenID Connect against LemonLDAP::NG from Debian, with the options that its manager proposes.
import assert from "node:assert/strict";
import { test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { needsDebianProviders, startLemonLdap } from "#test/e2e/identity-providers/debian-providers.ts";
import { asksForPassword, FormBrowser, type Visited } from "#test/e2e/identity-providers/form-browser.ts";
import { readAdvice, startNamedBox } from "#test/e2e/identity-providers/named-box.ts";
import { needs } from "#test/setup/tools.ts";

const options = { skip: needsDebianProviders() || needs("openssl"), timeout: 480_000 };

/** Says yes to the portal's questions, and passes its notices. */
async function confirm(browser: FormBrowser, first: Visited): Promise<Visited> {
  let page = first;
  for (let i = 0; i < 3 && !asksForPassword(page) && page.text.includes("<form"); i++) {
    await browser.loadFrames(page);
    const stamp = /name="confirm" value="-?([^"]*)"/.exec(page.text)?.[1];
    page = await browser.submit(page, stamp === undefined ? {} : { confirm: stamp });
  }
  return page;
}

const logIn = async (browser: FormBrowser, page: Visited, user: string): Promise<Visited> =>
  confirm(browser, await browser.submit(await confirm(browser, page), { user, password: user }));

for (const encryption of ["none", "assertion", "nameid"])
  test(`SAML sign-in works with signed requests and encryption of ${encryption}`, options, async (t) => {
    const { origin, set, ownMetadata, administrator } = await startNamedBox(t, ["dwho", "rtyler"]);
    const own = {
      CheckSSOMessageSignature: 1,
      CheckSLOMessageSignature: 1,
      SignSSOMessage: -1,
      SignSLOMessage: -1,
      NotOnOrAfterTimeout: 72_000,
      ForceUTF8: 1,
      EncryptionMode: encryption,
      EnableIDPInitiatedURL: 1,
    };
    const named = Object.entries(own).map(([name, value]) => [`samlSPMetaDataOptions${name}`, value]);
    const portal = await startLemonLdap(t, {
      issuerDBSAMLActivation: 1,
      samlSPMetaDataXML: { quoin: { samlSPMetaDataXML: await ownMetadata() } },
      samlSPMetaDataOptions: { quoin: Object.fromEntries(named) },
    });
    await set("--kind", "saml", "--metadata", `${portal}saml/metadata`, "--on");
    const tester = await administrator();
    await logIn(tester, await tester.begin("idp", "trial"), "dwho");
    assert.deepEqual(await readAdvice(tester), ["choose-domain badwolf.org"]);
    await set("--domain", "badwolf.org");

    const browser = new FormBrowser(origin);
    assert.equal(await browser.enter(await logIn(browser, await browser.begin("idp"), "dwho")), "dwho");
    assert.equal((await confirm(browser, await browser.signOut())).url, `${origin}/`);
    assert.ok(asksForPassword(await browser.open(portal)), "the portal's own session has ended");
    const link = await browser.open(`${portal}saml/singleSignOn?IDPInitiated=1&spConfKey=quoin`);
    let page = await logIn(browser, link, "rtyler");
    if (asksForPassword(page)) page = await logIn(browser, page, "rtyler");
    assert.equal(await browser.enter(page), "rtyler");
    await browser.loadFrames(await browser.open(`${portal}?logout=1`));
    assert.equal(await browser.whoIsSignedIn(), undefined);

    assert.equal(await browser.enter(await logIn(browser, await browser.begin("idp"), "dwho")), "dwho");
    // The portal asks for no password within five seconds of the last one.
    await systemClock.sleep(7_000);
    await browser.call("DELETE", "session");
    assert.equal(await browser.enter(await logIn(browser, await browser.begin("idp"), "dwho")), "dwho");
  });

test("OpenID Connect sign-in works with tokens signed by HS512", options, async (t) => {
  const { box, origin, set, administrator } = await startNamedBox(t, ["dwho", "rtyler"]);
  const own = {
    ClientID: "quoin",
    ClientSecret: "short secret",
    IDTokenSignAlg: "HS512",
    RedirectUris: `${origin}/sign-in/idp/answer`,
    PostLogoutRedirectUris: `${origin}/`,
    LogoutUrl: `${origin}/sign-in/idp/sign-out`,
    LogoutType: "front",
  };
  const named = Object.entries(own).map(([name, value]) => [`oidcRPMetaDataOptions${name}`, value]);
  const portal = await startLemonLdap(t, {
    issuerDBOpenIDConnectActivation: 1,
    oidcRPMetaDataOptions: { quoin: Object.fromEntries(named) },
    oidcRPMetaDataExportedVars: { quoin: { name: "cn", family_name: "sn", email: "mail" } },
  });
  const setSecret = (secret: string) =>
    box.client.call("PUT /api/v1/sign-in-services/{service}", {
      params: { service: "idp" },
      body: { kind: "oidc", address: portal, client: "quoin", secret, offered: true },
    });
  const tryIt = async (): Promise<string[]> => {
    const tester = await administrator();
    await logIn(tester, await tester.begin("idp", "trial"), "dwho");
    return readAdvice(tester);
  };
  await setSecret("mistyped");
  assert.deepEqual(await tryIt(), ["client-secret"]);
  await setSecret(own.ClientSecret);
  assert.deepEqual(await tryIt(), ["choose-attribute sub"]);
  await set("--attribute", "sub");

  const browser = new FormBrowser(origin);
  const signIn = async (login: string): Promise<string> =>
    browser.enter(await logIn(browser, await browser.begin("idp"), login));
  assert.equal(await signIn("dwho"), "dwho");
  assert.equal((await confirm(browser, await browser.signOut())).url, `${origin}/`);
  assert.ok(asksForPassword(await browser.open(portal)), "the portal's own session has ended");
  assert.equal(await signIn("rtyler"), "rtyler");
  await browser.loadFrames(await browser.open(`${portal}?logout=1`));
  assert.equal(await browser.whoIsSignedIn(), undefined);

  assert.equal(await signIn("dwho"), "dwho");
  // The portal asks for no password within five seconds of the last one.
  await systemClock.sleep(7_000);
  await browser.signOut();
  assert.equal(await signIn("dwho"), "dwho", "she left without confirming, and is asked for her password");
});
