// Pushes a user to a running box by SCIM.
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import type { TestBox } from "./box-process.ts";

export const pushUser = (box: TestBox, token: unknown, name: string) =>
  requestApi({ url: box.ready.http, token: String(token) }, "POST", "/scim/v2/Users", {
    body: { userName: `${name}@school.example` },
  });
