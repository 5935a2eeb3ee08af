// Tests that the check of answers sees what a box sends, and names the field that departs from the schema.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { takeMismatches } from "./answer-check.ts";
import { findMismatch } from "./answer-schemas.ts";

const row = { id: "r", at: 1, by: { kind: "box", name: "" }, box: "b", kind: "audit", act: "a", subject: "" };
const rows = { route: "GET /api/v1/ledger/rows", status: 200, type: "application/x-ndjson" };
const checkRow = (value: object) => findMismatch({ ...rows, text: JSON.stringify(value) });

test("an extra field, a wrong value and a missing field of a ledger row are each named", () => {
  assert.equal(checkRow(row), undefined);
  assert.deepEqual(checkRow({ ...row, changes: [{ field: "mode", why: 7 }] }), {
    field: "/changes/0/why",
    problem: "is not described",
    value: "7",
  });
  assert.deepEqual(checkRow({ ...row, act: 3 }), { field: "/act", problem: "must be string", value: "3" });
  assert.equal(checkRow({ ...row, subject: undefined })?.problem, "must have required property 'subject'");
});

test("an error is checked as a problem document, also where no route matches", () => {
  const problem = { type: "t", title: "t", status: 404, detail: "", code: "no-such-route", kind: "refusal" };
  for (const route of ["GET /api/v1/users/{login}", "GET /api/v1/nowhere"]) {
    const check = (value: object) =>
      findMismatch({ route, status: 404, type: "application/problem+json", text: JSON.stringify(value) });
    assert.equal(check(problem), undefined);
    assert.equal(check({ ...problem, stack: "" })?.field, "/stack");
    assert.equal(check({ ...problem, code: "unheard-of" })?.field, "/code");
  }
});

test("a streamed row with an extra field is reported in one line, with route, field and value", async (t) => {
  await using it = await startFurnishedApi();
  t.mock.method(it.box.deps.books, "dump", () =>
    [row, { ...row, mood: "é" }].map((one) => JSON.stringify(one)),
  );
  await requestApi(it.web, "GET", "/api/v1/ledger/rows");
  assert.deepEqual(takeMismatches(), ['GET /api/v1/ledger/rows 200: /mood is not described: "é"']);
});
