// Tests the commands that show, filter and mail reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startTestApi } from "#test/daemon/http/api-fixture.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";

test("CLI commands show a report, and schedule, list, send and stop its mailing", async () => {
  await using server = await startSmtpServer();
  await using it = await startTestApi();
  const quoin = async (...command: readonly string[]) => {
    const { code, stdout, json } = await runQuoinInProcess([...command, "--data", it.data]);
    return { code, stdout, json };
  };
  assert.match(
    (await quoin("report", "comparison", "--by", "user")).stdout,
    /Person +All pages +Pages before/,
  );
  assert.equal((await quoin("report", "departments", "--by", "user")).code, 1, "its lines are departments");
  assert.equal((await quoin("report", "statement")).code, 1, "a statement needs a person");
  assert.match((await quoin("report", "environment")).stdout, /8,333 sheets \(Conservatree\)/);
  const made = await quoin(
    "report",
    "mail",
    "departments",
    "--to",
    "a@school.example, b@school.example",
    "--every",
    "week",
    "--json",
  );
  assert.deepEqual(
    [made.json.to, made.json.span, made.json.as],
    [["a@school.example", "b@school.example"], "week", "xlsx"],
  );
  assert.match(
    (await quoin("report", "mails")).stdout,
    /Volume by department +Every week +Excel +a@school\.example, b@school\.example/,
  );
  Object.assign(it.box.config.mail, {
    server: "127.0.0.1",
    port: server.port,
    encryption: "none",
    sender: "print@school.example",
  });
  assert.match((await quoin("report", "send", made.json.id)).stdout, /2 e-mails are on their way/);
  assert.match((await server.mail()).text, /volume-by-department-.*\.xlsx/);
  assert.equal((await quoin("report", "stop", made.json.id)).code, 0);
  assert.deepEqual((await quoin("report", "mails", "--json")).json.mails, []);
});
