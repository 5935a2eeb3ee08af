// Tests that two people's documents never come out shuffled, and that the printer learns neither's titles or logins.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { markPdf } from "#test/fakes/printer.ts";
import { addPerson, printJob } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

test("three documents that were confirmed at the terminal come out before two that are released meanwhile", async (t) => {
  const { box, printer } = await startHall(t);
  await addPerson(box, { login: "noe", name: "Noé", card: "B0B0" });
  for (const name of ["amelie 1", "amelie 2", "amelie 3", "noe 1", "noe 2"])
    await printJob(box.ready.ipp, markPdf(buildCalibrationPdf(name), name), name.slice(0, -2), name);
  await waitForPricedJobs(box, 5);
  printer.jam(1); // so that her first document is still printing when he releases his
  await releaseWithCard(box);
  await waitForScreen(box, /jam/i);
  for (const { id } of await fetchHeldJobs(box))
    await box.client.call("POST /api/v1/jobs/{job}/release", {
      params: { job: id },
      body: { printer: "hall" },
      once: `release-${id}`,
    });
  printer.resume();
  await waitForEndedJobs(box, 5);
  assert.equal(printer.jobs.map(({ mark }) => mark?.[0]).join(""), "aaann");
  assert.doesNotMatch(printer.jobs.map(({ name, user }) => `${name} ${user}`).join(), /amelie|noe/);
});
