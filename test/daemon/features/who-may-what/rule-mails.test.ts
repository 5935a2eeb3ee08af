// Tests a rule that mails the office about long prints: one mail per print, naming the user and the document,
// and none for short prints.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PriceName, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import { startRuleMails } from "#features/who-may-what/rule-mails.ts";
import { keys } from "#state/storage/keys.ts";
import { box } from "#test/daemon/state/world.ts";
import { fakeBox } from "#test/fakes/api/api-box.ts";
import { mailSettings } from "#test/fakes/mail/mail-settings.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";

const by = { kind: "operator", name: "cli" } as const;
const hall = "hall" as PrinterName;
const queue = "main" as QueueName;

test("the office gets one mail for each print that matches a notification rule", async (t) => {
  await using server = await startSmtpServer();
  const { deps, world, config, hold, emit } = fakeBox();
  config.mail = mailSettings(server.port);
  const user = "u-ann" as UserId;
  world.must({
    name: "set-price",
    by,
    profile: { name: "default" as PriceName, mono: money(500), color: money(2000), sizes: {} },
  });
  world.must({ name: "set-printer", by, printer: hall, uri: "folder:/paper/hall" });
  world.must({
    name: "set-queue",
    by,
    makeDefault: true,
    queue: { name: queue, mode: "pull", printers: [hall] },
  });
  world.must({ name: "add-user", by, user, login: "ann", displayName: "Ann", limited: false });
  const action = { do: "mail", to: "office@school.example" } as const;
  const rules = [{ id: "long", title: "Long prints", when: { title: "Thesis*" }, action }];
  world.must({ name: "set-rules", by, zone: "UTC", rules });
  t.after(startRuleMails(deps));
  const announce = (id: JobId): void =>
    emit({ kind: "job", revision: 1, job: world.get(keys.job(id)) as Job, ended: false });
  const reserve = (title: string, more: { ahead?: true } = {}) => {
    const { id: job } = hold(title, user);
    const { id } = world.must({ name: "reserve", by, job, printer: hall, settler: box, ...more });
    announce(job);
    announce(job);
    return { job, reservation: id };
  };
  const send = t.mock.method(deps.mailer, "send");
  reserve("Letter");
  const later = reserve("Thesis of Bob", { ahead: true });
  reserve("Thesis of Ann");
  const { text } = await server.mail();
  assert.match(text, /^Subject: .*Long_/m);
  assert.match(text, /Ann imprime .*2 pages/);
  assert.doesNotMatch(text, /Thesis/);
  assert.deepEqual([server.mails.length, send.mock.callCount()], [1, 1]);
  world.must({ name: "begin-print", by, reservation: later.reservation });
  announce(later.job);
  assert.equal(send.mock.callCount(), 2, "a job that was reserved ahead is mailed at its turn");
  await send.mock.calls[1]?.result;
});
