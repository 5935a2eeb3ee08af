// Tests certificates in a cluster that still has a box of the second release.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkOutSecondRelease, needsSecondRelease } from "#test/released/release-checkout.ts";
import { etcdBinary } from "#test/setup/etcd.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, removeDirectory, startBoxProcess } from "../support/box-process.ts";
import { formCluster, startBoxes, until } from "../support/boxes.ts";
import {
  assertBookedOnce,
  dayS,
  payIn,
  putAwayWithPayments,
  startAgain,
  stopBoxes,
  waitForFinding,
  waitUntilBack,
} from "../support/browser/drawer.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

test("a box still running version 2 can renew its certificate, but once that has expired must upgrade to rejoin", {
  skip: needs("etcd", "faketime", "tar") || needsSecondRelease(),
  timeout: 900_000,
}, async (t) => {
  await using release = await checkOutSecondRelease();
  const clock = await createJumpingClock(t);
  await using boxes = await startBoxes(2, [], { ...clock.env, QUOIN_ETCD: etcdBinary() ?? "" });
  // Both boxes begin anew with the release's code, so that the cluster is at the release's feature level.
  await stopBoxes(boxes, 0, 1);
  for (const plan of boxes.all) {
    await removeDirectory(plan.data);
    const box = await startBoxProcess({ config: plan.config, env: plan.env, program: release.program });
    Object.assign(plan, { box, data: box.data, program: release.program });
  }
  const upgrade = (i: number): unknown => Object.assign(boxes.all[i] ?? {}, { program: undefined });
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await formCluster(boxes, 1);
  await stopBoxes(boxes, 0);
  upgrade(0);
  await startAgain(boxes, 0);
  await waitUntilBack(boxes, 1, 50_000);

  // Jump twice, so that the voter has noticed the first jump before the observer's certificate is due.
  for (const days of [200, 50]) await clock.forward(boxes.at(0), days * dayS);
  for (const { name, box } of boxes.all)
    await until(async () => /certificate of this box was renewed/.test(box.log()), `${name} renews`);
  await until(() => payIn(boxes.at(0), 1_000, "renewed"), "the voter takes money");
  for (const i of [0, 1]) await waitUntilBack(boxes, i, 51_000);

  await putAwayWithPayments(boxes, 1, [0], [10_000]);
  await clock.jump(400 * dayS);
  await startAgain(boxes, 0, 1);
  assert.match(await waitForFinding(boxes.at(0), "box-expired"), /box2/);
  await stopBoxes(boxes, 1);
  upgrade(1);
  await startAgain(boxes, 1);
  for (const i of [1, 0]) await waitUntilBack(boxes, i, 61_000);
  await assertBookedOnce(boxes.at(0), [10_000]);
});
