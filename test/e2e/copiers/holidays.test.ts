// Tests with a real box and the default settings that a document outlasts a long weekend, and a scan the summer.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createTransport } from "nodemailer";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, printJob, startBoxProcess, until } from "../support/box-process.ts";
import { fetchHeldJobs, startHallInOwnProcess, waitForPricedJobs } from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

const dayS = 24 * 60 * 60;

test("a document waits over a long weekend, and a scan over the summer, of which its owner is mailed", {
  skip: needs("faketime"),
}, async (t) => {
  await using server = await startSmtpServer();
  const [clock, port] = await Promise.all([createJumpingClock(t), freePort()]);
  const config = `${hallConfig}mail: { server: 127.0.0.1, port: ${server.port}, encryption: none, sender: box@school.example }
mailToPrint: { address: documents@school.example, listen: "127.0.0.1:${port}" }
`;
  let { box } = await startHallInOwnProcess(t, { box: { config, env: clock.env } });
  const confirmClock = async (): Promise<void> => {
    const { now } = await box.client.call("GET /api/v1/status", {});
    await box.client.call("POST /api/v1/clock/confirmation", { body: { now } });
  };
  const switchOffFor = async (days: number): Promise<void> => {
    await box.stop();
    await clock.jump(days * dayS);
    const started = await startBoxProcess({ data: box.data, config, env: clock.env });
    t.after(() => started.kill());
    box = started;
    await confirmClock();
    // The next sweeps add the days to the ages.
    await clock.forward(box, 70);
  };
  await confirmClock();
  const email = "amelie@school.example";
  await box.client.call("PATCH /api/v1/users/{login}", { params: { login: "amelie" }, body: { email } });
  await box.client.call("PUT /api/v1/scanning/scanners/{scanner}", {
    params: { scanner: "copier" },
    body: { address: "127.0.0.1", terminal: "hall" },
  });
  const content = Buffer.from(buildCalibrationPdf("Scan"));
  await createTransport({ host: "127.0.0.1", port, tls: { rejectUnauthorized: false } }).sendMail({
    from: "copier@school.example",
    to: email,
    attachments: [{ filename: "Scan.pdf", content }],
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Test"));
  await waitForPricedJobs(box, 1);
  const fetchScans = async () => (await box.client.call("GET /api/v1/scans", {})).scans;
  await until("the scan's page count", async () => (await fetchScans())[0]?.pages);

  await switchOffFor(5);
  const mail = await until("the reminder", async () => server.mails.find(({ to }) => to.includes(email)));
  assert.match(mail.text, /1 num.*risation sur votre page/s);
  assert.equal((await fetchHeldJobs(box)).length, 1);

  await switchOffFor(95);
  await untilEqual("the waiting documents", async () => (await fetchHeldJobs(box)).length, 0);
  assert.equal((await fetchScans()).length, 1);
});
