// Tests the data processing register as a PDF, which Poppler reads back.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { needs } from "#test/setup/tools.ts";

test("the data processing register downloads as a French PDF with the configured retention periods", {
  skip: needs("pdftoppm"),
}, async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "PATCH", "/api/v1/privacy", { body: { titles: 7 } });
  const answer = await fetch(new URL("/api/v1/papers/privacy-register?as=pdf", it.api.addresses.http), {
    headers: { authorization: `Bearer ${it.token}`, "accept-language": "fr" },
  });
  assert.match(answer.headers.get("content-disposition") ?? "", /"fiche-de-registre-[a-z-]+\.pdf"/);
  const input = Buffer.from(await answer.arrayBuffer());
  const text = execFileSync("pdftotext", ["-layout", "-", "-"], { input, encoding: "utf8" });
  assert.match(text, /Titres des documents imprimés\s+7\sjours/);
  assert.match(text, /La connexion n.est pas sécurisée/);
});
