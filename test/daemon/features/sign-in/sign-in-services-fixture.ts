// A box that offers sign-in services, and a browser that travels between the two.
import assert from "node:assert/strict";
import { systemClock } from "#runtime/clock.ts";
import { type ApiAnswer, requestApi, type ServedBox, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { noCertificates } from "#test/fakes/certificates.ts";
import { readDateOfPeers } from "#test/fakes/clock.ts";

/** A simulated browser that keeps cookies and does not follow redirects. */
export class Visitor {
  readonly #cookies = new Map<string, string>();
  readonly origin: string;
  /** Token that proves that this browser delivered the service's response. */
  proof = "none";

  constructor(origin: string) {
    this.origin = origin;
  }

  async ask(
    method: string,
    path: string,
    options: { body?: unknown; raw?: string; headers?: Record<string, string> } = {},
  ): Promise<ApiAnswer> {
    const cookie = [...this.#cookies].map(([name, value]) => `${name}=${value}`).join("; ");
    const response = await requestApi({ url: this.origin }, method, path, {
      ...options,
      headers: { ...options.headers, cookie },
    });
    for (const set of [response.headers["set-cookie"] ?? []].flat()) {
      const [, name = "", value = ""] = /^([^=]+)=([^;]*)/.exec(set) ?? [];
      if (value === "") this.#cookies.delete(name);
      else this.#cookies.set(name, value);
    }
    return response;
  }

  /** Returns from a service to the box, and reads the outcome from the URL that the box redirects to. */
  async back(answer: URL, form?: Readonly<Record<string, string>>): Promise<string> {
    const path = answer.pathname + answer.search;
    const headers = { "content-type": "application/x-www-form-urlencoded", origin: "http://localhost:1" };
    const response = form
      ? await this.ask("POST", path, { raw: String(new URLSearchParams(form)), headers })
      : await this.ask("GET", path);
    assert.equal(response.status, 303, response.text);
    const address = String(response.headers["location"]);
    const [, outcome = address, proof = this.proof] =
      /#(?:sign-in|proven)=([\w-]+)(?:&proof=([\w-]+))?$/.exec(address) ?? [];
    this.proof = proof;
    return outcome;
  }

  /** Starts a sign-in, and returns the service's URL with all its parameters. */
  async leave(service: string, purpose = "portal"): Promise<URL> {
    const response = await this.ask("GET", `/sign-in/${service}?for=${purpose}`);
    return new URL(String(response.headers["location"]), this.origin);
  }
}

/** Logs in at a CAS server or an OpenID provider, and returns the URL that it redirects back to. */
export async function logIn(page: URL, field: string, user: string): Promise<URL> {
  const { headers, status } = await fetch(page, {
    method: "POST",
    body: new URLSearchParams({ [field]: user }),
    redirect: "manual",
  });
  assert.equal(status, 302);
  return new URL(headers.get("location") ?? "");
}

interface Fixture extends AsyncDisposable {
  readonly it: ServedBox;
  readonly visitor: () => Visitor;
  /** Configures a sign-in service and offers it to users. */
  readonly offer: (name: string, settings: object) => Promise<void>;
}

export async function setUp(): Promise<Fixture> {
  // The sign-in libraries judge dates by the machine's clock.
  const it = await startTestApi(
    (box) => Object.assign(box.deps, { certificates: { ...noCertificates(), publicName: "localhost" } }),
    fakeBox({ ...systemClock, now: readDateOfPeers }),
  );
  const origin = it.api.addresses.http.replace("127.0.0.1", "localhost");
  it.box.status = { http: origin };
  for (const login of ["amelie", "bruno"])
    await requestApi(it.socket, "POST", "/api/v1/users", { body: { login, name: login } });
  return {
    it,
    visitor: () => new Visitor(origin),
    offer: async (name, settings) => {
      const response = await requestApi(it.socket, "PUT", `/api/v1/sign-in-services/${name}`, {
        body: { ...settings, offered: true },
      });
      assert.equal(response.status, 200, response.text);
      assert.equal(response.json.register.answer, `${origin}/sign-in/${name}/answer`);
    },
    [Symbol.asyncDispose]: () => it[Symbol.asyncDispose](),
  };
}

export const enter = (visitor: Visitor, ownDevice = true): Promise<ApiAnswer> =>
  visitor.ask("POST", "/api/v1/session/entry", { body: { proof: visitor.proof, ownDevice } });
