// Tests an account in the header of a driver's file, from the LPD port to a keypad.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { sendByLpd } from "#test/fakes/lpd-sender.ts";
import { hallConfig, until } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  fetchUser,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

async function sendWithAccount(port: number, account: string): Promise<void> {
  const header = `\x1b%-12345X@PJL JOB\r\n@PJL SET ACCOUNT="${account}"\r\n@PJL ENTER LANGUAGE=PDF\r\n`;
  await sendByLpd(port, `For ${account}`, Buffer.concat([Buffer.from(header), buildCalibrationPdf(account)]));
}

test("printing all at a keypad charges a typed account, and leaves the job of an unknown one waiting", async (t) => {
  const port = await freePort();
  const { box } = await startHall(t, { box: { config: `${hallConfig}listen:\n  lpd: 127.0.0.1:${port}\n` } });
  const budget = "activity:Physics";
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { activities: ["Choir", "Physics"] },
  });
  await box.quoin("budget", "set", budget, "--code", "4711", "--pays");
  await box.quoin("budget", "allocate", budget, "1.00", "--reason", "this year");
  await sendWithAccount(port, "9999");
  await sendWithAccount(port, "4711");
  await until("the unknown account's refusal", async () =>
    (await fetchHeldJobs(box)).find(({ problem }) => problem === "purse-not-allowed"),
  );
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await waitForEndedJobs(box);
  assert.deepEqual(
    {
      held: (await fetchHeldJobs(box)).map(({ title }) => title),
      budget: (await box.quoin("budget", "show", budget))["balance"],
      credit: (await fetchUser(box)).balance,
    },
    { held: ["For 9999"], budget: 7000, credit: 50_000 },
  );
});
