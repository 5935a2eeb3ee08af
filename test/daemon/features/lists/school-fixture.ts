// A box to which tests send lists, line by line.
import assert from "node:assert/strict";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { requestApi, startTestApi } from "#test/daemon/http/api-fixture.ts";

export async function openSchool() {
  const it = await startTestApi();
  const { accounting } = it.box.deps;
  const send = async (path: string, ...lines: string[]) => {
    const file = { raw: lines.join("\n"), headers: { "content-type": "application/octet-stream" } };
    const { status, json, text } = await requestApi(it.web, "POST", `/api/v1/${path}`, file);
    assert.equal(status, 200, text);
    return json;
  };
  const user = (login: string) => accounting.query({ name: "user-by-login", login });
  return {
    it,
    send,
    user,
    groupsOf: (...logins: string[]) => logins.map((login) => user(login)?.groups?.join() ?? ""),
    setUnit: (unit: Unit) =>
      accounting.execute({ name: "set-unit", by: { kind: "operator", name: "cli" }, unit }),
    [Symbol.asyncDispose]: () => it[Symbol.asyncDispose](),
  };
}
