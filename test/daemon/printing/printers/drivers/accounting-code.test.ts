// Tests how each make of printer gets an accounting code.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nameValue } from "#ipp-protocol/build.ts";
import {
  ippCodeAttributes,
  pjlCodeCommands,
  postScriptCodeLine,
} from "#printing/printers/drivers/accounting-code.ts";

test("each make gets its own PJL commands, without characters that would end a string", () => {
  const comment = "COMMENT OID_ATT_ACCOUNTING_INFORMATION_AVP";
  for (const [make, commands] of [
    ["ricoh", ['SET USERCODE="12"']],
    ["sharp", ['SET ACCOUNTNUMBER="12"']],
    ["konica-minolta", ["SET KMCOETYPE=0", 'SET KMSECTIONNAME="art"', 'SET KMSECTIONKEY2="12"']],
    ["xerox", [`${comment} "XRX_USERID,12";`, `${comment} "XRX_GENERALACCT,art";`]],
    ["kyocera", []],
  ] as const)
    assert.deepEqual(pjlCodeCommands({ make, code: '1"2', account: "(art);\n" }), commands);
  assert.equal(pjlCodeCommands({ make: "xerox", code: "12" }).length, 1);
});

test("only Kyocera gets its code in PostScript", () => {
  assert.equal(
    postScriptCodeLine({ make: "kyocera", code: "1)2" }),
    "(12) statusdict /setmanagementnumber get exec\n",
  );
  assert.equal(postScriptCodeLine({ make: "ricoh", code: "12" }), undefined);
});

test("over IPP the code stands in for a missing account, except at Xerox", () => {
  const user = nameValue("job-accounting-user-id", "12");
  assert.deepEqual(ippCodeAttributes({ make: "ricoh", code: "12" }), [
    user,
    nameValue("job-account-id", "12"),
  ]);
  assert.deepEqual(ippCodeAttributes({ make: "xerox", code: "12" }), [user]);
  assert.deepEqual(ippCodeAttributes({ make: "xerox", code: "12", account: "art" }), [
    user,
    nameValue("job-account-id", "art"),
  ]);
});
