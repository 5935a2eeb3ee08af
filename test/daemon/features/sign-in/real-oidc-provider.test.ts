// Tests OpenID Connect against the certified provider `oidc-provider`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { asksForPassword, FormBrowser } from "#test/e2e/identity-providers/form-browser.ts";
import { logInAtOidcProvider, startRealOidcProvider } from "#test/e2e/identity-providers/oidc-provider.ts";
import { setUp } from "./sign-in-services-fixture.ts";

const people = {
  a1: { preferred_username: "amelie", groups: ["/choir"], department: "2nde A" },
  b2: { preferred_username: "bruno" },
};

for (const algorithm of ["ES256", "HS512"])
  test(`OpenID Connect sign-in and sign-out from either side work with ${algorithm} tokens`, async (t) => {
    await using here = await setUp();
    const { origin } = here.visitor();
    const settings = await startRealOidcProvider(t, `${origin}/sign-in/sso`, people, algorithm);
    await here.offer("sso", { ...settings, groupsAttribute: "groups", departmentAttribute: "department" });
    const browser = new FormBrowser(origin);
    const signIn = async (account: string, page = browser.begin("sso")): Promise<string> => {
      assert.ok(asksForPassword(await page));
      return browser.enter(await logInAtOidcProvider(browser, await page, account));
    };
    assert.equal(await signIn("a1"), "amelie");
    const { groups, department } = await must(here.it.socket, "GET /users/amelie");
    assert.deepEqual([groups, department], [["choir"], "2nde A"]);

    const question = await browser.signOut();
    assert.match(question.url, /id_token_hint=/);
    assert.equal((await browser.submit(question, { logout: "yes" })).url, `${origin}/`);
    assert.equal(await signIn("a1"), "amelie");
    await browser.signOut();
    const fromPortal = browser.open(`${origin}/sign-in/sso`, new URLSearchParams({ iss: settings.address }));
    assert.equal(
      await signIn("b2", fromPortal),
      "bruno",
      "she left without answering the provider's question",
    );

    await browser.submit(await browser.open(`${settings.address}/session/end`), { logout: "yes" });
    assert.equal(await browser.whoIsSignedIn(), undefined);
  });
