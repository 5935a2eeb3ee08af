// Tests budgets on a real box: a teacher without credit prints for her department, at the terminal and from the
// command line. The budget's head is mailed, and a backup brings everything back.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoin } from "#test/daemon/cli/quoin.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { printJob, type TestBox, until } from "../support/box-process.ts";
import {
  fetchUser,
  releaseWithCard,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const letters = "department:Lettres";

/** Sends a document as the teacher, and returns the held job. */
async function send(box: TestBox) {
  await printJob(box.ready.ipp, buildCalibrationPdf(), "colette");
  const [job] = await waitForPricedJobs(box, 1);
  assert.ok(job?.price);
  return { ...job, price: job.price };
}

test("a teacher without credit prints on her department's budget, leaving her balance unchanged", async (t) => {
  await using smtp = await startSmtpServer();
  const { box } = await startHallInOwnProcess(t);
  const values = {
    "mail.server": "127.0.0.1",
    "mail.port": String(smtp.port),
    "mail.encryption": "none",
    "mail.sender": "print@school.example",
  };
  await box.client.call("PATCH /api/v1/settings", { body: { values } });
  await box.quoin("user", "change", "amelie", "--email", "head@school.example");
  await box.quoin("user", "add", "colette", "--limited", "--department", "Lettres");
  await box.quoin("card", "add", "colette", "BEEF01");
  await box.quoin("department", "set", "Lettres", "--manager", "amelie");
  await box.quoin("budget", "set", letters, "--pays", "--warn-below", "500.00");
  await box.quoin("budget", "allocate", letters, "500.00", "--reason", "this year");
  const balances = async (at: TestBox = box): Promise<unknown[]> => [
    (await at.quoin("budget", "show", letters))["balance"],
    (await fetchUser(at, "colette")).balance,
  ];

  const { price, purse } = await send(box);
  assert.equal(purse, letters);
  await releaseWithCard(box, "BEEF01");
  assert.partialDeepStrictEqual(await waitForEndedJobs(box), [
    { login: "colette", purse: letters, charged: price },
  ]);
  assert.deepEqual(await balances(), [5_000_000 - price, 0]);
  assert.partialDeepStrictEqual(
    await until("the warning", async () => smtp.mails.find(({ text }) => text.includes("Lettres"))),
    {
      to: ["head@school.example"],
    },
  );

  await box.quoin("topup", "colette", "2.00", "--reason", "cash");
  const second = await send(box);
  assert.equal((await box.quoin("job", "release", second.id, "--printer", "hall"))["purse"], letters);
  assert.deepEqual(await balances(), [5_000_000 - 2 * price, 20_000]);
  await waitForEndedJobs(box, 2);
  await box.quoin("job", "refund", second.id, "--reason", "streaks");
  await box.quoin("job", "release", (await send(box)).id, "--printer", "hall", "--purse", "credit");
  const expected = [5_000_000 - price, 20_000 - price];
  assert.deepEqual(await balances(), expected);
  await waitForEndedJobs(box, 3);
  const { rows } = await box.quoin("ledger", "statement", "colette");
  assert.partialDeepStrictEqual(rows, [{ amount: -price }, { amount: 20_000 }]);
  assert.equal((rows as unknown[]).length, 2, "the budget's rows are not in her statement");

  const file = join(box.data, "monday.backup");
  await box.quoin("backup", file);
  await box.quoin("budget", "take-back", letters, "100.00", "--reason", "after the backup");
  assert.equal(await box.stop(), 0);
  assert.equal((await runQuoin(["restore", file, "--data", box.data])).code, 0);
  const restored = await restartBoxProcess(t, box.data);
  assert.deepEqual(await balances(restored), expected);
  assert.equal((await restored.quoin("ledger", "verify"))["ok"], true);
});

test("undoing an import keeps a user who has printed, even if a budget paid", async (t) => {
  const { box } = await startHall(t);
  const importList = async (text: string, ...options: string[]): Promise<string> => {
    const file = join(box.data, "list.csv");
    await writeFile(file, text);
    return String((await box.quoin("import", file, ...options))["id"]);
  };
  const people = await importList("login;name;credit\ncolette;Colette;2.00\nhugo;Hugo;2.00\n");
  const accounts = await importList(
    "Account;Balance;Users\nChess;10.00;colette, hugo\n",
    "--accounts",
    "activity",
  );
  await box.quoin("job", "release", (await send(box)).id, "--printer", "hall");
  await waitForEndedJobs(box);
  assert.partialDeepStrictEqual(await box.quoin("import", "--undo", accounts), { undone: 1, kept: 2 });
  assert.partialDeepStrictEqual(await box.quoin("import", "--undo", people), { undone: 1, kept: 1 });
  assert.partialDeepStrictEqual(await fetchUser(box, "colette"), {
    closed: false,
    balance: 20_000,
    activities: ["Chess"],
  });
});
