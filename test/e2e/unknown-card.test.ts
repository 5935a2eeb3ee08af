// Tests enrolling a card at a terminal. A user taps an unknown card, then signs in and confirms. The card is
// assigned to that user, and from then on opens that user's documents.
import assert from "node:assert/strict";
import { test } from "node:test";
import { buildCalibrationPdf } from "../../daemon/printing/printers/calibration.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { messageReadMs } from "../../daemon/terminals/states-and-timeouts.ts";
import { printJob, until } from "./box-process.ts";
import {
  fetchUser,
  pressKeys,
  releaseWithCard,
  startHall,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "./hall.ts";

test("a user enrols an unknown card with their code and a confirmation, and then prints with it", async (t) => {
  const { box } = await startHall(t);
  const params = { login: "amelie" };
  await box.client.call("PUT /api/v1/users/{login}/code", { params, body: { code: "73915520" } });
  const card = "BADCAFE5";
  await box.quoin("sim", "card", card, "--terminal", "hall");
  await waitForScreen(box, /card/i);
  await pressKeys(box, "73915520#");
  await waitForScreen(box, /card ending in E5 yours/);
  // Wait, because the terminal ignores a key that is pressed before the user has had time to read the
  // question.
  await systemClock.sleep(messageReadMs);
  await pressKeys(box, "#");
  await until("the card to be its owner's", async () => (await fetchUser(box)).cards === 2 || undefined);
  await pressKeys(box, "***");
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"), "amelie", "Essay");
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box, card);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.login, row?.title], ["amelie", "Essay"]);
});
