// Tests trusted computers, whose users need not confirm their jobs. ipptool prints from a trusted IP address.
// CUPS prints by LPD under the same user name, from an address that is not trusted.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { freePort } from "#test/fakes/free-port.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig } from "../support/box-process.ts";
import {
  fetchHeldJobs,
  fetchUser,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
} from "../support/hall.ts";

const run = promisify(execFile);

const printJob = `{
  NAME "Print-Job"
  OPERATION Print-Job
  GROUP operation-attributes-tag
  ATTR charset attributes-charset utf-8
  ATTR language attributes-natural-language en
  ATTR uri printer-uri $uri
  ATTR name requesting-user-name $login
  ATTR name job-name "Essay"
  ATTR mimeMediaType document-format application/pdf
  FILE $filename
  STATUS successful-ok
}
`;

test("a direct queue prints a job from a trusted IP address at once, and holds the same user's job from another address", {
  skip: needs("root", "ipptool", "cupsd"),
}, async (t) => {
  // Listen on two loopback addresses, so that the clients' source addresses differ.
  const listen = { http: "127.0.0.1:0", ipp: "[::1]:0" };
  const lpd = `127.0.0.1:${await freePort()}`;
  const { box, printer } = await startHallInOwnProcess(t, {
    box: { listen, config: `${hallConfig}listen:\n  lpd: ${lpd}\n` },
  });
  const room = await box.quoin(
    "queue",
    "add",
    "room",
    "--printer",
    "hall",
    "--direct",
    "--title",
    "Salle info",
    "--trust",
    "::1,10.2.0.0/16",
  );
  assert.deepEqual([room.title, room.trustedComputers], ["Salle info", ["::1", "10.2.0.0/16"]]);
  const script = join(box.data, "print-job.test");
  const document = join(box.data, "essay.pdf");
  await writeFile(script, printJob);
  await writeFile(document, buildCalibrationPdf("Essay"));
  const address = box.ready.ipp.replace(/\/ipp\/.*/, "/ipp/print/room");
  await run("ipptool", ["-tT", "30", "-d", "login=amelie", "-f", document, address, script]);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.login, row?.strength, row?.charged, row?.ended],
    ["amelie", "bound", 3000, "completed"],
  );
  assert.equal(printer.paper.length, 3);

  const env = { ...process.env, DEVICE_URI: `lpd://${lpd}/room?reserve=none` };
  await run("/usr/lib/cups/backend/lpd", ["12", "amelie", "Essay", "1", "", document], { env });
  const [waiting] = await waitForPricedJobs(box, 1);
  assert.deepEqual([waiting?.login, waiting?.strength], ["amelie", "named"]);
  assert.deepEqual(
    [(await fetchHeldJobs(box)).length, printer.paper.length, (await fetchUser(box)).balance],
    [1, 3, 47_000],
  );
});
