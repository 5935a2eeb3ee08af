// Tests that a box restarts itself, within its process, after its settings are changed in the console.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { group, groupsOf, integer, keyword, numberOf, textOf } from "#ipp-protocol/build.ts";
import { decode, encode } from "#ipp-protocol/codec.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { buildIppRequest, post, sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import { printJob, type TestBox, until } from "../support/box-process.ts";
import { startHall, startHallInOwnProcess } from "../support/hall.ts";

const set = (box: TestBox, values: Record<string, string | null>) =>
  box.client.call("PATCH /api/v1/settings", { body: { values } });

/** Requests a restart and waits until the box is back. */
async function restart(box: TestBox): Promise<void> {
  const { startedAt } = await box.client.call("POST /api/v1/box/restart", {});
  await until("the box to start anew", async () => {
    const status = await box.client.call("GET /api/v1/status", {}).catch(() => undefined);
    return status !== undefined && status.startedAt !== startedAt ? status : undefined;
  });
}

test("a restart applies a setting and keeps the addresses, and the box still prints and shuts down", async (t) => {
  const { box } = await startHallInOwnProcess(t);
  const changed = await set(box, { "box.name": "library", "spool.maxJobs": "40000" });
  assert.deepEqual([changed.waits, changed.revision], [true, 1]);
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  assert.ok(findings.some(({ code }) => code === "settings-wait"));
  const port = Number(new URL(box.ready.ipp.replace("ipp:", "http:")).port);
  const events = group(tags.subscription, [
    keyword("notify-pull-method", "ippget"),
    keyword("notify-events", "printer-state-changed"),
  ]);
  const request = buildIppRequest({ code: operations.createPrinterSubscriptions });
  const { body } = await post(port, {}, [encode({ ...request, groups: [...request.groups, events] })]);
  const subscription =
    numberOf(groupsOf(decode(body).message, tags.subscription)[0], "notify-subscription-id") ?? 0;
  await restart(box);
  const operation = [integer("notify-subscription-ids", subscription)];
  const response = await sendIpp(port, { code: operations.getNotifications, operation });
  assert.match(
    textOf(groupsOf(response.message, tags.eventNotification)[0], "notify-text") ?? "",
    /available again/,
  );
  const status = await box.client.call("GET /api/v1/status", {});
  assert.deepEqual([status.name, status.http, status.ipp], ["library", box.ready.http, box.ready.ipp]);
  assert.equal((await box.client.call("GET /api/v1/settings", {})).waits, false);
  assert.ok((await printJob(box.ready.ipp, buildCalibrationPdf("After"), "amelie", "After")) > 0);
  assert.equal(await box.stop(), 0);
});

test("a setting that does not let the box start is undone, and the box says so", async (t) => {
  const { box } = await startHall(t);
  const other = createServer().listen(0, "127.0.0.1");
  await once(other, "listening");
  t.after(() => other.close());
  const taken = `127.0.0.1:${(other.address() as AddressInfo).port}`;
  await set(box, { "box.name": "library" });
  await restart(box);
  // The plain port is open before its TLS port fails. The box must close it, or the next start finds it taken.
  for (const setting of ["listen.ipps", "listen.https"]) {
    await set(box, { [setting]: taken });
    await restart(box);
    const { findings } = await box.client.call("GET /api/v1/findings", {});
    const undone = findings.find(({ code }) => code === "settings-undone");
    assert.match(
      undone?.sentence ?? "",
      new RegExp(`cannot listen on ${taken}: another program listens there`),
    );
    assert.equal(
      (await box.client.call("GET /api/v1/status", {})).name,
      "library",
      "what it ran with before stays",
    );
  }
});
