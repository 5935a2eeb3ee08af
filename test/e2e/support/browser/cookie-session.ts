// Calls a box's API with a cookie, as its pages do.
import assert from "node:assert/strict";
import type { TestBox } from "../box-process.ts";

/** Opens a person's or a screen's session, and returns a function that calls the API in it. */
export async function openSession(box: TestBox, path: string, credentials: object) {
  const headers = { "content-type": "application/json", "quoin-csrf": "kiosk", cookie: "" };
  const call = async (method: string, route: string, body: object = {}): Promise<Record<string, string>> => {
    const response = await fetch(new URL(`/api/v1${route}`, box.ready.http), {
      method,
      headers,
      body: method === "GET" ? null : JSON.stringify(body),
    });
    headers.cookie ||= response.headers
      .getSetCookie()
      .map((cookie) => cookie.split(";")[0])
      .join("; ");
    const text = await response.text();
    assert.ok(response.ok, text);
    return JSON.parse(text);
  };
  headers["quoin-csrf"] = (await call("POST", path, credentials))["csrf"] ?? "kiosk";
  return call;
}
