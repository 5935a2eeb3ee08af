// Tests the table of limits that the build of the pages derives from the API's contract.
import assert from "node:assert/strict";
import { test } from "node:test";
import { readAppSources } from "#webui/catalogue-parts.ts";
import { buildRouteTable } from "#webui/route-facts.ts";

const fieldsOf = (route: string) => buildRouteTable(`"${route}"`)[route]?.fields ?? {};

test("the API route table built into a web app holds only the routes it uses, and says which take an idempotency key", () => {
  const table = buildRouteTable('useApiAction("POST /api/v1/me/transfers", request)');
  assert.deepEqual(
    Object.entries(table).map(([route, { subject, repeat }]) => [route, subject, repeat]),
    [["POST /api/v1/me/transfers", "me", "by-key"]],
  );
});

test("length limits for form fields are read from the API schema's plain fields, patterns, named schemas and unions", () => {
  assert.deepEqual(fieldsOf("PUT /api/v1/me/password")["password"], { minLength: 8, maxLength: 256 });
  assert.deepEqual(fieldsOf("PUT /api/v1/me/pin")["pin"], { minLength: 4, maxLength: 16 });
  assert.equal(fieldsOf("PUT /api/v1/printers/{printer}")["printer"]?.maxLength, 63);
  assert.equal(fieldsOf("PUT /api/v1/job-fields")["fields.name"]?.maxLength, 32);
  const rules = fieldsOf("PUT /api/v1/rules");
  assert.equal(rules["rules.action.message"]?.maxLength, 200);
  assert.equal(rules["rules.action(watermark).message"]?.maxLength, 80);
});

test("the web build fails if a form asks for a field limit that the API schema does not set", () => {
  assert.throws(() => buildRouteTable('maxLengthOf("PUT /api/v1/me/pin", "pim")'), /maxLength of "pim"/);
});

test("every field limit that the web forms ask for is defined in the API schema", () => {
  for (const app of ["admin", "portal", "kiosk"]) buildRouteTable(readAppSources(app).join("\n"));
});
