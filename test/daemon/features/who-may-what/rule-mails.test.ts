// Tests a rule that mails the office about long prints: one mail per print, naming the user and the document,
// and none for short prints.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName, PrinterName, QueueName, UserId } from "../../../../daemon/domain/ids.ts";
import type { Job } from "../../../../daemon/domain/jobs/job.ts";
import { money } from "../../../../daemon/domain/money/money.ts";
import { startRuleMails } from "../../../../daemon/features/who-may-what/rule-mails.ts";
import { keys } from "../../../../daemon/state/keys.ts";
import { fakeBox } from "../../../fakes/api-box.ts";
import { mailSettings } from "../../../fakes/mail-settings.ts";
import { startSmtpServer } from "../../../fakes/smtp-server.ts";
import { box } from "../../state/world.ts";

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
  for (const title of ["Letter", "Thesis of Ann"]) {
    const { id } = hold(title, user);
    world.must({ name: "reserve", by, job: id, printer: hall, settler: box });
    const job = world.get(keys.job(id)) as Job;
    emit({ kind: "job", revision: 1, job, ended: false });
    emit({ kind: "job", revision: 2, job, ended: false });
  }
  const { text } = await server.mail();
  assert.match(text, /^Subject: .*Long_/m);
  assert.match(text, /Ann imprime .*Thesis of Ann/);
  assert.equal(server.mails.length, 1);
});
