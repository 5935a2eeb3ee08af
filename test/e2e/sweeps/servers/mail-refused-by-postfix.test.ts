// Mails links from a box through a real Postfix that refuses them in words of its own, and then accepts them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hallConfig, until } from "#test/e2e/support/box-process.ts";
import { startHallInOwnProcess } from "#test/e2e/support/hall.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { startPostfix } from "#test/fakes/mail/postfix.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("root") || needsPackages(["postfix"]);
const words = "Der Briefkasten macht heute Ferien";
function refuseAt(stage: string, codes: string): string {
  const subject = stage.endsWith("data") ? "recipient" : stage;
  return `smtpd_${stage}_restrictions = check_${subject}_access static:{${codes} ${words}}`;
}
const atOnce = "smtpd_delay_reject = no\n";
const outages = {
  "the greeting": atOnce + refuseAt("client", "554 5.3.0"),
  EHLO: atOnce + refuseAt("helo", "550 5.5.0"),
  "MAIL FROM": atOnce + refuseAt("sender", "553 5.1.8"),
  "RCPT TO, for the sender": refuseAt("sender", "550"),
  "RCPT TO, by policy": refuseAt("recipient", "550 5.7.999"),
  "RCPT TO, without a hint": refuseAt("recipient", "550 5.0.0"),
  "RCPT TO, as if nobody existed": refuseAt("recipient", "550 5.1.1"),
  "RCPT TO, for now": refuseAt("recipient", "450 4.3.0"),
  DATA: refuseAt("data", "554 5.5.0"),
  "the end of the data": refuseAt("end_of_data", "554 5.6.0"),
};

test("every link arrives once after Postfix has refused it at any stage", {
  skip,
  timeout: 480_000,
}, async (t) => {
  await using inbox = await startSmtpServer();
  const port = await freePort();
  const start = (settings = "") => startPostfix({ name: "mail.school.example", port, to: inbox, settings });
  const mail = `server: 127.0.0.1, port: ${port}, encryption: none, sender: print@school.example`;
  const { box } = await startHallInOwnProcess(t, {
    box: { config: `${hallConfig}mail: { ${mail}, anomalies: [] }\n` },
  });
  const readStatus = () => box.client.call("GET /api/v1/mail", {});
  const sendTest = () => box.client.call("POST /api/v1/mail/trial", { body: { to: "desk@school.example" } });

  for (const [stage, settings] of Object.entries(outages)) {
    const logins = Array.from({ length: 8 }, (_, n) => `pupil${inbox.mails.length}-${n}`);
    const addresses = logins.map((login) => `${login}@school.example`);
    for (const login of logins)
      await box.client.call("POST /api/v1/users", { body: { login, email: `${login}@school.example` } });
    const before = inbox.mails.length;
    {
      await using _refusing = await start(settings);
      await box.client.call("POST /api/v1/slips", { body: { logins, by: "mail" } });
      const { servers, queue } = await until(`a pause after ${stage}`, async () => {
        const status = await readStatus();
        return status.queue.pausedUntil !== undefined && status.queue.waiting >= 8 ? status : undefined;
      });
      assert.equal(queue.waiting, 8, stage);
      t.diagnostic(`${stage}: ${servers[0]?.sentence} ${queue.sentence}`);
      assert.equal(servers[0]?.works, false, stage);
      assert.match(servers[0]?.sentence ?? "", new RegExp(words), stage);
      await assert.rejects(sendTest(), /The e-mail wasn't sent/);
    }
    await using _accepting = await start();
    await sendTest();
    await until(`the links after ${stage}`, async () => inbox.mails.length >= before + 9 || undefined);
    const arrived = inbox.mails.slice(before).flatMap(({ to }) => to);
    assert.deepEqual(arrived.toSorted(), ["desk@school.example", ...addresses], stage);
    const { servers, mails } = await readStatus();
    assert.deepEqual([servers[0]?.works, mails], [true, []], stage);
  }
});
