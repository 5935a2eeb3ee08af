// Tests an activity that got a new code, and whose former code, which is still its stored name, went to another.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nameValue } from "#ipp-protocol/build.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { sendByLpd } from "#test/fakes/lpd-sender.ts";
import { hallConfig, printJob } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

test("a typed code leads to the activity that has it today, and a screen still chooses by name", async (t) => {
  const port = await freePort();
  const { box } = await startHall(t, { box: { config: `${hallConfig}listen:\n  lpd: 127.0.0.1:${port}\n` } });
  const save = (name: string, body: { code?: string; title?: string }) =>
    box.client.call("PUT /api/v1/activities/{name}", { params: { name }, body });
  await save("27-002", { code: "28-100", title: "Mill Road" });
  await save("27-002 (2)", { code: "27-002", title: "Tannery" });
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { activities: ["*"] },
  });
  for (const code of ["27-002", "28-100"])
    await printJob(box.ready.ipp, buildCalibrationPdf(code), "amelie", code, [
      nameValue("job-account-id", code),
    ]);
  const header = `\x1b%-12345X@PJL JOB\r\n@PJL SET ACCOUNT="27-002"\r\n@PJL ENTER LANGUAGE=PDF\r\n`;
  await sendByLpd(port, "Driver", Buffer.concat([Buffer.from(header), buildCalibrationPdf("Driver")]));
  await printJob(box.ready.ipp, buildCalibrationPdf("Chosen"), "amelie", "Chosen");
  await waitForPricedJobs(box, 4);

  const params = { job: (await fetchHeldJobs(box)).find(({ title }) => title === "Chosen")?.id ?? "" };
  // This text is one activity's name and another's code, so the release is refused.
  await assert.rejects(
    box.client.call("POST /api/v1/jobs/{job}/release", {
      params,
      body: { printer: "hall", activity: "27-002" },
      once: "two-meanings",
    }),
    /plusieurs comptes|several accounts/,
  );
  await box.client.call("POST /api/v1/jobs/{job}/activity", { params, body: { activity: "27-002" } });
  await releaseWithCard(box);
  await waitForEndedJobs(box, 4);
  const { jobs: ended } = await box.client.call("GET /api/v1/jobs", { query: { ended: "true" } });
  assert.deepEqual(Object.fromEntries(ended.map((job) => [job.title, [job.activity, job.activityCode]])), {
    "27-002": ["27-002 (2)", "27-002"],
    "28-100": ["27-002", "28-100"],
    Driver: ["27-002 (2)", "27-002"],
    Chosen: ["27-002", "28-100"],
  });

  // Without a code, an activity shows its name, which must not be the code of another.
  await assert.rejects(save("27-002", { code: "" }), /Tannery/);
  await assert.rejects(save("28-100", { title: "Twin" }), /Mill Road/);
});
