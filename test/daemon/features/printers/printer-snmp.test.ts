// Tests setting a printer's SNMPv3 user through the API or the command line, neither of which shows the
// passwords.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

const password = "correct horse";
const encryption = "battery staple";

test("a printer's SNMPv3 user is set with passwords from stdin, shown without them, and removed", async () => {
  await using it = await startFurnishedApi();
  const add = (user: string, input = "") =>
    runQuoinInProcess(
      [
        "printer",
        "add",
        "hall",
        "--uri",
        "folder:/srv/hall",
        "--snmp-user",
        user,
        "--json",
        "--data",
        it.data,
      ],
      { input },
    );
  const { json, stdout } = await add("quoin", `${password}\n${encryption}\n`);
  assert.deepEqual(json.printer.snmp, { user: "quoin", authentication: "sha256", encrypts: true });
  assert.doesNotMatch(stdout, /sealed|keys/);
  const again = await requestApi(it.socket, "PUT", "/api/v1/printers/hall", {
    body: { uri: "folder:/srv/hall", comment: "by the stairs" },
  });
  assert.equal(again.json.printer.snmp.user, "quoin", "what is not given stays");
  assert.match(
    (await runQuoinInProcess(["printer", "show", "hall", "--data", it.data])).stdout,
    /SNMP version 3 +quoin/,
  );
  assert.deepEqual((await add("open")).json.printer.snmp, { user: "open" }, "one without passwords");
  assert.equal((await add("")).json.printer.snmp, undefined);
  for (const input of ["short\n", `\n${encryption}\n`])
    assert.match(
      (await add("quoin", input)).stdout,
      /“SNMP authentication password” isn't valid: at least 8 characters/,
    );
});

test("SNMP passwords never reach the store unencrypted, and a rejected login is reported with advice", async () => {
  await using it = await startFurnishedApi();
  const body = {
    uri: "folder:/srv/hall",
    snmp: { user: "quoin", authentication: "sha1", password, encryption },
  };
  it.box.conditions.set("hall", { name: "hall", state: "idle", reasons: [], snmp: "snmp-password" });
  const { json } = await requestApi(it.socket, "PUT", "/api/v1/printers/hall", { body });
  assert.equal(json.reached, true);
  assert.match(json.sentence, /^hall doesn't report all its details: SNMP password refused/);
  assert.match(
    it.box.proposals.map((command) => JSON.stringify(command)).join(),
    /"user":"quoin","authentication":"sha1"/,
  );
  assert.doesNotMatch(JSON.stringify(it.box.proposals), /horse|staple/);
  const { json: findingsBody } = await requestApi(it.socket, "GET", "/api/v1/findings");
  const finding = findingsBody.findings.find(({ code }: { code: string }) => code === "printer-snmp");
  assert.match(finding.remedy, /SNMP settings/);
});

test("restoring a removed printer at the same address brings back its SNMP user and calibration", async () => {
  await using it = await startFurnishedApi();
  const annex = "/api/v1/printers/annex";
  const uri = "folder:/srv/annex";
  await requestApi(it.socket, "PUT", annex, { body: { uri, snmp: { user: "quoin", password, encryption } } });
  await requestApi(it.socket, "PUT", annex, { body: { uri, place: "Attic", pinNeeded: true } });
  const evidence = { perCopy: true, countsBlankBacks: false, calibratedAt: 7 };
  it.box.world.must({
    name: "report-printer",
    by: { kind: "box", name: "b" },
    printer: "annex" as PrinterName,
    evidence,
  });
  const known = () => it.box.deps.accounting.query({ name: "printer", printer: "annex" as PrinterName });
  const before = known();
  const { json } = await requestApi(it.socket, "DELETE", annex);
  assert.doesNotMatch(JSON.stringify(json), /quoin/);
  assert.equal(known(), undefined);
  await requestApi(it.socket, "PUT", annex, { body: { uri: "folder:/srv/other", kept: json.kept } });
  assert.deepEqual([known()?.snmp, known()?.evidence], [undefined, undefined]);
  await requestApi(it.socket, "DELETE", annex);
  await requestApi(it.socket, "PUT", annex, { body: { uri, kept: json.kept } });
  assert.deepEqual([known()?.snmp, known()?.evidence], [before?.snmp, evidence]);
  assert.deepEqual([known()?.place, known()?.pinNeeded], ["Attic", true]);
  assert.ok(before?.snmp?.keys);
});
