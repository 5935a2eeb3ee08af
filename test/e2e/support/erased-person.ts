// The person whom the tests of erasure erase, and how she and others send requests.
import assert from "node:assert/strict";
import { type ApiAnswer, requestApi } from "#test/daemon/http/api-fixture.ts";
import type { TestBox } from "./box-process.ts";

export const person = { login: "zoe.quartz", name: "Zoé Quartzite", email: "quartz@school.example" };
/** Matches her present and former logins, names and addresses, and what she wrote. */
export const traces = /quartz|garnet/i;
export const password = "a long enough secret";

// biome-ignore lint/suspicious/noExplicitAny: answers of many routes
export type Send = (method: string, path: string, body?: object | string, key?: string) => Promise<any>;

let requestCount = 0;
export const createSender =
  (request: (method: string, path: string, options: object) => Promise<ApiAnswer>, headers = {}): Send =>
  async (method, path, body, key = `request-${requestCount++}`) => {
    const isFile = typeof body === "string";
    const type = isFile ? { "content-type": "application/octet-stream" } : {};
    const answer = await request(method, `/api/v1/${path}`, {
      ...(isFile ? { raw: body } : { body }),
      headers: { ...headers, ...type, "idempotency-key": key },
    });
    assert.equal(answer.status, 200, `${method} ${path}: ${answer.text}`);
    return answer.json;
  };

export const cookiesOf = ({ headers }: ApiAnswer): string =>
  [headers["set-cookie"]]
    .flat()
    .map((each) => String(each).split(";")[0])
    .join("; ");

export async function openSession({ ready }: TestBox, login: string): Promise<Record<string, string>> {
  const url = ready.http;
  const opened = await requestApi({ url }, "POST", "/api/v1/session", { body: { login, password } });
  assert.equal(opened.status, 200, opened.text);
  return { cookie: cookiesOf(opened), "quoin-csrf": opened.json.csrf };
}

export const signIn = async (box: TestBox, login: string): Promise<Send> =>
  createSender(
    (...request) => requestApi({ url: box.ready.http }, ...request),
    await openSession(box, login),
  );
