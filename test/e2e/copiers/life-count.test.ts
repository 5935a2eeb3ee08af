// Tests a printer that reports nothing over IPP, and reports everything over SNMP but only to one SNMP user.
// Covers its toner level, the pages of a job, and printed pages that belong to no job.
import assert from "node:assert/strict";
import { appendFile, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { keyword } from "#ipp-protocol/build.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startSnmpAgent } from "#test/fakes/printers/snmp-agent.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, printJob, until } from "../support/box-process.ts";
import { releaseWithCard, startHall, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

test("SNMP alone reveals low toner, a job's page count and twenty pages that bypassed the box", {
  skip: needs("snmpd"),
}, async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-paper-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const paperFile = join(directory, "paper");
  const snmp = {
    user: "quoin",
    authentication: "sha256",
    password: "correct horse",
    encryption: "battery staple",
  } as const;
  const agent = await startSnmpAgent({ paperFile, supplies: [{ name: "Black", level: 9, color: "black" }] }, [
    snmp,
  ]);
  t.after(() => agent.close());
  const { box } = await startHall(t, {
    printer: { paperFile, supplies: [], quirks: { counts: "none" } },
    box: { config: `${hallConfig}snmp:\n  port: ${agent.port}\n` },
  });
  const params = { printer: "hall" };
  const { uri } = await box.client.call("GET /api/v1/printers/{printer}", { params });
  const { printer } = await box.client.call("PUT /api/v1/printers/{printer}", {
    params,
    body: { uri, snmp },
  });
  assert.deepEqual(printer.supplies, [{ name: "Black", level: 9, low: true, colors: ["#000000"] }]);

  await printJob(box.ready.ipp, buildCalibrationPdf("Hers"));
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  const [job] = await waitForEndedJobs(box);
  assert.deepEqual(
    [job?.evidence?.source, job?.evidence?.impressions, job?.impressions, job?.charged],
    ["snmp", 3, 3, 3000],
  );

  const look = () => box.client.call("PUT /api/v1/printers/{printer}", { params, body: { uri } });
  await look();
  await appendFile(paperFile, "past the box\n".repeat(20));
  const days = await until("pages that no job explains", async () => {
    await look();
    const response = await box.client.call("GET /api/v1/printers/{printer}/unexplained", { params });
    return response.days.length > 0 ? response.days : undefined;
  });
  assert.deepEqual([days.length, days[0]?.pages, days[0]?.amount], [1, 20, 20 * 500]);
});

test("twenty pages that bypassed the box are reported exactly, even if the printer's counter claims sheets but counts sides", {
  skip: needs("snmpd"),
}, async (t) => {
  const directory = await mkdtemp(join(tmpdir(), "quoin-paper-"));
  t.after(() => rm(directory, { recursive: true, force: true }));
  const paperFile = join(directory, "paper");
  const agent = await startSnmpAgent({
    paperFile,
    unit: 8,
    trays: [{ name: "Tray 1", unit: 8, capacity: 500, level: 125 }],
  });
  t.after(() => agent.close());
  const { box } = await startHall(t, {
    printer: { paperFile },
    box: { config: `${hallConfig}snmp:\n  port: ${agent.port}\n` },
  });
  const params = { printer: "hall" };
  const { uri } = await box.client.call("GET /api/v1/printers/{printer}", { params });
  const look = () => box.client.call("PUT /api/v1/printers/{printer}", { params, body: { uri } });
  await look();
  const { stdout } = await runQuoinInProcess(["printer", "show", "hall", "--data", box.data]);
  assert.match(stdout, /Tray 1 · 25\s%, \D+125/);

  const template = [keyword("sides", "two-sided-long-edge"), keyword("job-sheets", "standard")];
  await printJob(box.ready.ipp, buildCalibrationPdf("Hers"), "amelie", "Homework", template);
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  const [job] = await waitForEndedJobs(box);
  assert.deepEqual([job?.impressions, job?.sheets], [3, 2]);
  await look();
  await box.client.call("POST /api/v1/printers/{printer}/test-page", { params });
  await look();
  const unexplained = async () =>
    (await box.client.call("GET /api/v1/printers/{printer}/unexplained", { params })).days;
  assert.deepEqual(await unexplained(), []);

  await appendFile(paperFile, "past the box\n".repeat(20));
  await look();
  assert.equal(
    (await unexplained()).reduce((sum, { pages }) => sum + pages, 0),
    20,
  );
});
