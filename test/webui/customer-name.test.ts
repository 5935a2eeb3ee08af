// Tests how the cash desk names its customers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nameWithLogin } from "#webui/admin/tills/customer-name.ts";

test("the cash desk tells namesakes apart by their logins, and omits a login that says nothing", () => {
  const customers = [
    { name: "Kai Taylor", login: "kai.taylor" },
    { name: "Kai Taylor", login: "kai.taylor2" },
    { name: "kai", login: "kai" },
    { name: "Visitor", login: "visit-12345678" },
  ];
  assert.deepEqual(customers.map(nameWithLogin), [
    "Kai Taylor (kai.taylor)",
    "Kai Taylor (kai.taylor2)",
    "kai",
    "Visitor",
  ]);
});
