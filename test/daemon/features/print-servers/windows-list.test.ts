// Tests parsing exported queue lists of Windows print servers, and the scripts generated from them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { finishAtOnce } from "#domain/long-work.ts";
import {
  objectsOfJson,
  parseWindowsRows,
  tablesOfObjects,
  tablesOfSheet,
  toWindowsQueues,
} from "#features/print-servers/windows-list.ts";
import {
  buildRedirectScript,
  buildUndoScript,
  buildWindowsCountingScript,
} from "#features/print-servers/windows-scripts.ts";
import { decodeText } from "#runtime/text.ts";
import { readSheetRows } from "#test/fixtures/sheet-rows.ts";

const utf16 = (text: string): Uint8Array => Buffer.from(`\ufeff${text}`, "utf16le");

async function queuesIn(bytes: Uint8Array) {
  const objects = objectsOfJson(decodeText(bytes));
  const rows = objects ? [] : await readSheetRows(bytes);
  assert.ok(typeof rows !== "string", String(rows));
  const tables = finishAtOnce(objects ? tablesOfObjects(objects) : tablesOfSheet(rows));
  return toWindowsQueues(finishAtOnce(parseWindowsRows(tables)).rows);
}

const summarize = ({
  name,
  uri,
  why,
}: {
  readonly name: string;
  readonly uri?: string;
  readonly why?: string;
}) => `${name}: ${uri ?? why}`;

test("two concatenated PowerShell CSV exports in UTF-16 are parsed as a queue list", async () => {
  const list = [
    "#TYPE Microsoft.Management.Infrastructure.CimInstance#root/standardcimv2/MSFT_Printer",
    '"Name";"ComputerName";"Type";"DriverName";"PortName";"Shared";"Location"',
    '"Salle des élèves";;"Local";"HP Universal Printing PCL 6";"IP_10.0.0.5";"True";"Bât. A"',
    '"Compta";;"Local";"Generic PS";"compta-port";"True";""',
    '"Bureau";;"Local";"HP DeskJet";"USB001";"False";""',
    '"Microsoft Print to PDF";;"Local";"Microsoft Print To PDF";"PORTPROMPT:";"False";""',
    '"Brother";;"Local";"Brother HL";"WSD-1234";"True";""',
    "#TYPE Microsoft.Management.Infrastructure.CimInstance#root/standardcimv2/MSFT_TcpIpPrinterPort",
    '"Name";"Description";"PrinterHostAddress";"PortNumber";"Protocol";"LprQueueName"',
    '"IP_10.0.0.5";"Standard TCP/IP Port";"10.0.0.5";"9100";"1";""',
    '"compta-port";"Standard TCP/IP Port";"compta.lycee.fr";"515";"2";"PASS"',
    '"USB001";"Virtual printer port for USB";"";"";"";""',
  ].join("\r\n");
  const queues = await queuesIn(utf16(list));
  assert.deepEqual(queues.map(summarize), [
    "Salle des élèves: socket://10.0.0.5?takes=PCLXL",
    "Compta: lpd://compta.lycee.fr/PASS",
    "Bureau: cable",
    "Microsoft Print to PDF: file",
    "Brother: announced",
  ]);
  assert.deepEqual([queues[0]?.location, queues[0]?.port], ["Bât. A", "IP_10.0.0.5"]);
});

test("a Windows queue list is read from a single table or from JSON", async () => {
  const csv =
    '"Name","DriverName","PortName","Location","PrinterHostAddress"\n"Hall","Kyocera","Port 1","","10.0.0.7"\n';
  assert.deepEqual((await queuesIn(Buffer.from(csv))).map(summarize), ["Hall: socket://10.0.0.7"]);
  const json = {
    Printers: [
      { Name: "Hall", DriverName: "Ricoh PCL5e", PortName: "p", CimClass: { CimClassName: "MSFT_Printer" } },
    ],
    Ports: [{ Name: "p", PrinterHostAddress: "fe80::1", PortNumber: 9101 }],
  };
  assert.deepEqual((await queuesIn(utf16(JSON.stringify(json)))).map(summarize), [
    "Hall: socket://[fe80::1]:9101?takes=PCL",
  ]);
});

test("an imported Windows LPR port keeps its queue name and driver language, and never becomes raw", () => {
  const port = { drivername: "Ricoh PCL6", portname: "p", printerhostaddress: "10.0.0.7", protocol: "LPR" };
  const queues = toWindowsQueues([
    { ...port, name: "Hall", lprqueuename: "lp" },
    { ...port, name: "Odd", lprqueuename: "a b" },
  ]);
  assert.deepEqual(queues.map(summarize), ["Hall: lpd://10.0.0.7/lp?takes=PCLXL", "Odd: server"]);
});

test("importing a file that is not a list of Windows print queues finds no queues", async () => {
  assert.deepEqual(await queuesIn(Buffer.from("Nom;Classe\nAmélie;2 A\n")), []);
  assert.equal(objectsOfJson("{"), undefined);
});

test("printer names are escaped in generated PowerShell scripts", () => {
  const printers = [{ name: "L'atelier ’; Remove-Item C:\\", port: "IP_10.0.0.5", queue: "atelier" }];
  const script = buildRedirectScript(printers, { host: "10.0.0.2", port: 515 });
  assert.match(script, /^\ufeff# Quoin/);
  assert.ok(
    script.includes("Name = 'L''atelier ’’; Remove-Item C:\\'; Port = 'IP_10.0.0.5'; New = 'Quoin_atelier'"),
    script,
  );
  assert.ok(script.includes("HostAddress = '10.0.0.2'; Protocol = [uint32]2; PortNumber = [uint32]515"));
  assert.match(buildUndoScript(printers), /Set-Printer -Name \$printer\.Name -PortName \$printer\.Port\r\n/);
  assert.match(buildWindowsCountingScript("http://box:8080"), /\[string\]\$Box = 'http:\/\/box:8080'/);
  assert.match(
    buildWindowsCountingScript("https://box:8443", Buffer.from("authority")),
    /FromBase64String\('YXV0aG9yaXR5'\)\r\n.*\$store\.Add.*Invoke-RestMethod/s,
  );
});
