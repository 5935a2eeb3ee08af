// Tests the SNMP credentials that the printer form sends, such as that saving it does not erase a stored
// password.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isSnmpEdited } from "#webui/admin/printers/printer/snmp-fields.ts";

test("saving a printer's form unchanged keeps its SNMP passwords", () => {
  const known = { user: "quoin", authentication: "sha1", encrypts: true } as const;
  const seen = { user: "quoin", authentication: "sha1", password: "", encryption: "" } as const;
  assert.equal(isSnmpEdited(known, seen), false);
  assert.equal(isSnmpEdited(known, { ...seen, password: "correct horse" }), true);
  assert.equal(isSnmpEdited(known, { ...seen, user: "other" }), true);
  assert.equal(isSnmpEdited(known, { ...seen, user: "" }), true, "from now on as the settings say");
  assert.equal(isSnmpEdited(undefined, seen), true);
});
