// Tests the re-authentication of a user who signs in through a service and has no password on the box.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCasServer } from "#test/fakes/sign-in/cas-server.ts";
import { enter, logIn, setUp } from "./sign-in-services-fixture.ts";

test("re-authentication by single sign-on forces a new login, and refuses another user's login or a reused one", async (t) => {
  await using here = await setUp();
  const cas = await startCasServer({ amelie: {}, bruno: {} });
  t.after(() => cas.close());
  await here.offer("cas", { kind: "cas", address: cas.address });
  const visitor = here.visitor();
  await visitor.back(await logIn(await visitor.leave("cas"), "username", "amelie"));
  const headers = { "quoin-csrf": (await enter(visitor)).json.csrf };
  const prove = async () =>
    (await visitor.ask("POST", "/api/v1/session/proof/entry", { headers, body: { proof: visitor.proof } }))
      .json;
  const proveAs = async (login: string) => {
    const page = await visitor.leave("cas", "proof");
    assert.equal(page.searchParams.get("renew"), "true");
    await visitor.back(await logIn(page, "username", login));
    return prove();
  };
  assert.equal((await proveAs("bruno")).code, "account-authorization-failed");
  assert.deepEqual(await proveAs("amelie"), { done: true });
  assert.equal((await prove()).code, "sign-in-over");
});
