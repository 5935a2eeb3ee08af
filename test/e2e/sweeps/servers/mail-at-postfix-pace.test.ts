// Mails links from a box through a real Postfix that limits its clients, or answers slowly.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { systemClock } from "#runtime/clock.ts";
import { hallConfig, until } from "#test/e2e/support/box-process.ts";
import { startHallInOwnProcess } from "#test/e2e/support/hall.ts";
import { startPostfix } from "#test/fakes/mail/postfix.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { needsPackages } from "#test/setup/debian.ts";
import { needs } from "#test/setup/tools.ts";

const skip = needs("root") || needsPackages(["postfix"]);
const servers = [
  { limit: "smtpd_client_message_rate_limit = 30", links: 70, maxRefused: 4 },
  // This refusal answers RCPT, so the box tries each of the ten mails beyond the limit to see whom it concerns.
  { limit: "smtpd_client_recipient_rate_limit = 30", links: 40, maxRefused: 10 },
  { limit: "smtpd_client_connection_rate_limit = 3", links: 40, maxRefused: 0 },
  { limit: "smtpd_end_of_data_restrictions = sleep 65", links: 1, maxRefused: 0 },
];

describe("each link arrives once through Postfix", { skip, concurrency: true }, () => {
  for (const { limit, links, maxRefused } of servers)
    test(`with ${limit}`, { timeout: 480_000 }, async (t) => {
      await using inbox = await startSmtpServer();
      const settings = `smtpd_client_event_limit_exceptions =\n${limit}`;
      await using postfix = await startPostfix({ name: "mail.school.example", to: inbox, settings });
      const mail = `server: 127.0.0.1, port: ${postfix.port}, encryption: none, sender: print@school.example`;
      const { box } = await startHallInOwnProcess(t, {
        box: { config: `${hallConfig}mail: { ${mail}, anomalies: [] }\n` },
      });
      const logins = Array.from({ length: links }, (_, n) => `pupil${n}`);
      const addressOf = (login: string): string => `${login}@school.example`;
      for (const login of logins)
        await box.client.call("POST /api/v1/users", { body: { login, email: addressOf(login) } });
      await box.client.call("POST /api/v1/slips", { body: { logins, by: "mail" } });
      const refused = new Set<string>();
      let hasPaused = false;
      const isDone = async (): Promise<true | undefined> => {
        await systemClock.sleep(1_000);
        const { queue, mails } = await box.client.call("GET /api/v1/mail", {});
        hasPaused ||= queue.pausedUntil !== undefined && queue.doneAt !== undefined;
        for (const { id, tries } of mails) if (tries > 0) refused.add(id);
        return (mails.length === 0 && inbox.mails.length >= links) || undefined;
      };
      await until("all links to arrive", isDone, 360_000);
      assert.deepEqual(inbox.mails.flatMap(({ to }) => to).toSorted(), logins.map(addressOf).toSorted());
      assert.equal(hasPaused, maxRefused > 0);
      assert.ok(refused.size <= maxRefused, `${refused.size} mails were refused`);
    });
});
