// Signs in at a real box with the requests that its pages send, without the cost of Chromium.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { type ApiAnswer, password, requestApi } from "#test/daemon/http/api-fixture.ts";
import { FakeAuthenticator } from "#test/fakes/sign-in/authenticator.ts";
import type { TestBox } from "../box-process.ts";

/** Returns "done", or the code of the refusal. */
export const outcomeOf = ({ status, json }: ApiAnswer): string => (status < 400 ? "done" : json.code);

/** A new browser that has opened the box as `localhost`, and keeps its cookies. */
export class ApiBrowser {
  readonly #url: string;
  readonly #origin: string;
  readonly #cookies = new Map<string, string>();
  #csrf = "";

  constructor({ ready }: Pick<TestBox, "ready">) {
    this.#url = ready.http;
    this.#origin = ready.http.replace("127.0.0.1", "localhost");
  }

  async send(method: string, path: string, body?: object): Promise<ApiAnswer> {
    const headers = {
      host: new URL(this.#origin).host,
      cookie: [...this.#cookies.values()].join("; "),
      "quoin-csrf": this.#csrf,
      "idempotency-key": randomUUID(),
    };
    const content =
      body instanceof Uint8Array
        ? { raw: Buffer.from(body), headers: { ...headers, "content-type": "application/octet-stream" } }
        : { body, headers };
    const answer = await requestApi({ url: this.#url }, method, `/api/v1/${path}`, content);
    for (const line of [answer.headers["set-cookie"] ?? []].flat()) {
      const [cookie = ""] = line.split(";");
      this.#cookies.set(cookie.split("=")[0] ?? "", cookie);
    }
    this.#csrf = answer.json?.csrf ?? this.#csrf;
    return answer;
  }

  async signIn(login: string, more: object = {}): Promise<string> {
    return outcomeOf(await this.send("POST", "session", { login, password, ...more }));
  }

  /** Gives the password, and returns the passkey's answer to the box's challenge. */
  async answerChallenge(login: string, key: FakeAuthenticator, counter = 0): Promise<object> {
    const asked = await this.send("POST", "session", { login, password });
    assert.equal(outcomeOf(asked), "second-factor-needed");
    return { passkey: key.sign(JSON.parse(asked.json.with.passkey), { origin: this.#origin, counter }) };
  }

  async signInWithPasskey(login: string, key: FakeAuthenticator, counter = 0): Promise<string> {
    return this.signIn(login, await this.answerChallenge(login, key, counter));
  }

  async proveWithPasskey(key: FakeAuthenticator, counter = 0): Promise<string> {
    const { json } = await this.send("POST", "session/proof/passkey/challenge");
    const passkey = key.sign(json, { origin: this.#origin, counter });
    return outcomeOf(await this.send("POST", "session/proof/passkey", { passkey }));
  }

  async addPasskey(name = "Phone"): Promise<{ key: FakeAuthenticator; recovery: string[] }> {
    const key = new FakeAuthenticator();
    const options = await this.send("POST", "me/passkeys/challenge");
    assert.equal(outcomeOf(options), "done");
    const credential = key.create(options.json, { origin: this.#origin });
    const added = await this.send("POST", "me/passkeys", { name, credential });
    assert.equal(outcomeOf(added), "done");
    return { key, recovery: added.json.recovery };
  }
}
