// Tests the request of a printer's form for its SNMP user.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isTyped } from "../../webui/admin/printers/snmp-typed.ts";

test("whoever looks at a printer's SNMP user and saves its form takes no password away", () => {
  const known = { user: "quoin", authentication: "sha1", encrypts: true } as const;
  const seen = { user: "quoin", authentication: "sha1", password: "", encryption: "" } as const;
  assert.equal(isTyped(known, seen), false);
  assert.equal(isTyped(known, { ...seen, password: "correct horse" }), true);
  assert.equal(isTyped(known, { ...seen, user: "other" }), true);
  assert.equal(isTyped(known, { ...seen, user: "" }), true, "from now on as the settings say");
  assert.equal(isTyped(undefined, seen), true);
});
