// A box with two administrators, and short ways to ask it, for the tests of re-authentication and approvals.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { carryOutApprovedActs } from "#test/fakes/api/api-parts.ts";
import { createSteppingClock } from "#test/fakes/clock.ts";
import { cookieOf, requestApi, signInBrowser, startFurnishedApi } from "./api-fixture.ts";

export type Caller = Parameters<typeof requestApi>[0];
export const chosenPassword = "chosen by the first 26";

/** Sends `METHOD /path` below `/api/v1`. A string is sent as a file. */
export function ask(caller: Caller, request: string, body?: object | string, key: string = randomUUID()) {
  const [method = "", path] = request.split(" ");
  const headers = { "idempotency-key": key };
  const options =
    typeof body === "string"
      ? { raw: body, headers: { ...headers, "content-type": "application/octet-stream" } }
      : { headers, ...(body ? { body } : {}) };
  return requestApi(caller, method, `/api/v1${path}`, options);
}

/** Sends a request that has to succeed, and returns its answer. */
export async function must(caller: Caller, request: string, body?: object | string) {
  const { status, json } = await ask(caller, request, body);
  assert.equal(status, 200, `${request}: ${JSON.stringify(json)}`);
  return json;
}

export async function startWithTwoAdministrators() {
  let skipped = 0;
  const clock = createSteppingClock();
  const it = await startFurnishedApi({ ...clock, now: () => clock.now() + skipped });
  Object.assign(it.box.deps.certificates, { publicName: "localhost" });
  it.box.status = { http: it.api.addresses.http };
  Object.assign(it.box.deps, { data: it.data });
  const boss = await signInBrowser(it, "boss", ["administrator"]);
  const other = await signInBrowser(it, "other", ["administrator"]);
  const url = it.api.addresses.http;
  const withToken = (token: string): Caller => ({ url, headers: { authorization: `Bearer ${token}` } });
  /** Judges the one request that waits, and has it carried out. Returns the refusal's code, if any. */
  const judge = async (caller: Caller, approved = true): Promise<string | undefined> => {
    const { acts } = await must(it.web, "GET /approvals");
    const { id } = acts.find(({ state }: { state: string }) => state === "waiting");
    const { json } = await ask(caller, `POST /approvals/${id}`, { approved });
    await carryOutApprovedActs(it.box.deps);
    return json.code;
  };
  const signIn = async (login: string): Promise<Caller> => {
    const response = await ask({ url }, "POST /session", {
      login,
      password: chosenPassword,
      ownDevice: true,
    });
    return { url, headers: { cookie: cookieOf(response), "quoin-csrf": response.json.csrf } };
  };
  return {
    it,
    boss,
    other,
    judge,
    signIn,
    withToken,
    /** Lets time pass. */
    skip: (ms: number): void => {
      skipped += ms;
      it.box.world.now += ms;
    },
    makeKey: async (maker: Caller, name: string, scope = "administrator") =>
      withToken((await must(maker, "POST /api-keys", { name, scopes: [scope] })).token),
    /** Sets a user's password, and signs in with it. */
    become: async (setter: Caller, login: string) => {
      await must(setter, `PUT /users/${login}/password`, { password: chosenPassword });
      return signIn(login);
    },
    switchOnApprovals: () => must(it.web, "PUT /approvals", { amount: 200_000, people: 20 }),
    [Symbol.asyncDispose]: () => it[Symbol.asyncDispose](),
  };
}
