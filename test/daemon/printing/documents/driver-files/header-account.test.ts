// Tests the reading of accounts from the headers of drivers' files.

import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { test } from "node:test";
import { type HeaderAccount, HeaderAccountReader } from "#printing/documents/driver-files/header-account.ts";

const withPjl = (line: string, body = "\x1bEtext"): string =>
  `\x1b%-12345X@PJL JOB\r\n@PJL ${line}\r\n@PJL ENTER LANGUAGE=PCL\r\n${body}`;
const xerox = "OID_ATT_ACCOUNTING_INFORMATION_AVP";

const files: readonly (readonly [name: string, file: string, found: HeaderAccount])[] = [
  ["Xerox's PJL", withPjl(`COMMENT ${xerox} "XRX_ACCTID,Théâtre";`), { account: "Théâtre" }],
  ["Xerox's PostScript", `%!PS\n%%${xerox} "XRX_USERID,99,XRX_GROUPACCT,4711";\n`, { account: "4711" }],
  ["Xerox's PIN", withPjl(`COMMENT ${xerox} "XRX_USERID,1234";`), {}],
  ["Konica Minolta's name", withPjl('SET KMSECTIONNAME = "Physics lab"'), { account: "Physics lab" }],
  ["an empty field", withPjl('SET KMSECTIONNAME = ""'), {}],
  ["a CUPS ticket", "%!PS\n%cupsJobTicket: sides=one-sided job-billing='A b'\n", { account: "A b" }],
  ["Sharp's number", withPjl('SET ACCOUNTNUMBER="47110"'), { printerCode: "47110" }],
  [
    "Kyocera's number",
    withPjl("SET QTY=1", "\x04%!PS\n(4711) statusdict /setmanagementnumber get exec"),
    { printerCode: "4711" },
  ],
  ["a text about PJL", withPjl("SET QTY=1", 'Write:\n@PJL SET ACCOUNT="4711"\n'), {}],
  ["a page of PostScript", "%!PS\n%%Page: 1 1\n%cupsJobTicket: job-billing=4711\n", {}],
];

for (const [name, file, found] of files)
  test(`a header with ${name} gives ${JSON.stringify(found)}, also when it arrives byte by byte`, async () => {
    const reader = new HeaderAccountReader();
    const bytes = Array.from(Buffer.from(file), (byte) => Uint8Array.of(byte));
    assert.deepEqual(await Readable.from(reader.watch(Readable.from(bytes))).toArray(), bytes);
    assert.deepEqual(reader.read(), found);
  });
