// Tests a box whose disk is full: it reports that, keeps everything that it acknowledged, and recovers once
// there is space.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { open, unlink } from "node:fs/promises";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { promisify } from "node:util";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { grainyPdf } from "#test/fixtures/pdf-documents.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";
import {
  fetchEndedJobs,
  furnishBox,
  hallConfig,
  newDirectory,
  PrintRefused,
  printJob,
  removeDirectory,
  startBoxProcess,
  type TestBox,
  until,
  waitForPricedJob,
} from "../support/box-process.ts";
import { fetchUser, releaseWithCard, waitForEndedJobs, waitForScreen } from "../support/hall.ts";
import { findContradictions } from "../support/stopped-box.ts";

const run = promisify(execFile);
/** Disable the box's reserve of free space, so that documents really fill the disk. */
const config = `${hallConfig}spool:\n  keepFreeBytes: 0\n`;

interface SmallDisk {
  readonly mount: string;
  /** Fills the disk completely. */
  fill(): Promise<void>;
  empty(): Promise<void>;
}

async function smallDisk(t: TestContext, kind: "tmpfs" | "ext4", size = "24M"): Promise<SmallDisk> {
  const base = await newDirectory();
  const mount = await newDirectory();
  if (kind === "tmpfs") await run("mount", ["-t", "tmpfs", "-o", `size=${size}`, "tmpfs", mount]);
  else {
    const image = join(base, "image");
    await run("truncate", ["-s", size, image]);
    await run("mkfs.ext4", ["-q", "-F", "-m", "0", image]);
    await run("mount", ["-o", "loop", image, mount]);
  }
  t.after(async () => {
    await run("umount", ["-l", mount]);
    await removeDirectory(mount);
    await removeDirectory(base);
  });
  const filler = join(mount, "filler");
  return {
    mount,
    fill: async () => {
      const file = await open(filler, "a");
      for (const bytes of [1 << 20, 4096, 1]) {
        const piece = Buffer.alloc(bytes, 1);
        await assert.rejects(
          async () => {
            for (;;) await file.write(piece);
          },
          { code: "ENOSPC" },
        );
      }
      await file.sync().catch(() => undefined);
      await file.close();
    },
    empty: () => unlink(filler),
  };
}

const heldTitles = async (box: TestBox): Promise<string[]> => {
  const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { held: "true" } });
  return jobs.map(({ title }) => title).sort();
};

const balance = async (box: TestBox): Promise<number> =>
  (await box.client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } })).balance;

// Test ext4 here only in `npm run sweeps`, because the last test of this file always covers it.
for (const kind of isSweep ? (["tmpfs", "ext4"] as const) : (["tmpfs"] as const)) {
  test(`with a full ${kind} the box refuses work clearly, loses nothing and recovers when space is freed`, {
    skip: needs("root"),
  }, async (t) => {
    const disk = await smallDisk(t, kind);
    const printer = await startFakePrinter();
    t.after(() => printer.close());
    let box = await startBoxProcess({ data: disk.mount, config });
    t.after(() => box.kill());
    await furnishBox(box, printer.uri);
    const acknowledged = ["Before 1", "Before 2"];
    for (const title of acknowledged)
      await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
    await untilEqual(
      "two priced jobs",
      async () => {
        const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { held: "true" } });
        return jobs.filter(({ price }) => price !== undefined).length;
      },
      2,
    );
    let money = await balance(box);

    await disk.fill();
    for (const [i, bytes] of [0, 100_000, 3_000_000].entries()) {
      const title = `Full ${i}`;
      const document = Buffer.concat([buildCalibrationPdf(title), Buffer.alloc(bytes, "%")]);
      await printJob(box.ready.ipp, document, "amelie", title).then(
        () => acknowledged.push(title),
        (error: unknown) => {
          if (!(error instanceof PrintRefused)) throw error;
          assert.match(error.message, /no room|full|can't be reached/i);
        },
      );
    }
    const topUp = await runQuoinInProcess([
      "topup",
      "amelie",
      "1.00",
      "--reason",
      "on a full disk",
      "--data",
      disk.mount,
    ]);
    if (topUp.code === 0) money += 10_000;
    else assert.match(topUp.stderr, /Payment refused: this box's disk is full/);
    await releaseWithCard(box);
    t.diagnostic(
      `full: ${acknowledged.length - 2} of 3 jobs taken, top-up ended with ${topUp.code}, ${printer.paper.length} sides came out`,
    );
    await waitForScreen(box, /Nothing was printed or charged/);
    assert.equal(await balance(box), money, "no wrong balance is shown");

    await disk.empty();
    await until("a job to be taken again", () =>
      printJob(box.ready.ipp, buildCalibrationPdf("After"), "amelie", "After").then(
        () => true as const,
        () => undefined,
      ),
    );
    acknowledged.push("After");
    await untilEqual(
      "a top-up to be taken again",
      async () => {
        const { code } = await runQuoinInProcess([
          "topup",
          "amelie",
          "1.00",
          "--reason",
          "room again",
          "--data",
          disk.mount,
        ]);
        return code;
      },
      0,
    );
    money += 10_000;
    await until("the job in the list", async () => (await heldTitles(box)).includes("After") || undefined);
    assert.deepEqual(await heldTitles(box), acknowledged.toSorted());

    await box.kill();
    assert.deepEqual(await findContradictions(disk.mount), []);
    box = await startBoxProcess({ data: disk.mount, config });
    assert.deepEqual(
      await heldTitles(box),
      acknowledged.toSorted(),
      "killed and started again: the same jobs wait",
    );
    assert.equal(await balance(box), money);
    await until("prices", async () => {
      const { jobs } = await box.client.call("GET /api/v1/jobs", { query: { held: "true" } });
      return jobs.every(({ price }) => price !== undefined) || undefined;
    });
    const sides = printer.paper.length;
    await releaseWithCard(box);
    const ended = await until("every job to be printed", async () => {
      const rows = await fetchEndedJobs(box);
      return rows.length >= acknowledged.length ? rows : undefined;
    });
    assert.equal(printer.paper.length - sides, 3 * acknowledged.length);
    assert.equal(await balance(box), money - 3000 * ended.length);
    assert.equal((await box.client.call("GET /api/v1/ledger/verification", {})).ok, true);
  });
}

test("a conversion that is larger than the free disk prints", {
  skip: needs("root"),
}, async (t) => {
  const disk = await smallDisk(t, "tmpfs", "16M");
  const printer = await startFakePrinter({ formats: ["image/pwg-raster"] });
  t.after(() => printer.close());
  const box = await startBoxProcess({ data: disk.mount, config });
  t.after(() => box.kill());
  await furnishBox(box, printer.uri);
  await printJob(box.ready.ipp, await grainyPdf(2));
  await waitForPricedJob(box);
  await releaseWithCard(box);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.impressions, row?.charged, printer.documents.map(sniffFormat)],
    [2, 1000, ["image/pwg-raster"]],
  );
  assert.equal((await fetchUser(box)).balance, 49_000);
  t.diagnostic(`${printer.documents[0]?.length} bytes were made, on a disk of 16 MB`);
});

test("the disk fills while a job prints: what came out is charged once there is room again", {
  skip: needs("root"),
}, async (t) => {
  const disk = await smallDisk(t, "ext4");
  const printer = await startFakePrinter({ pageMs: 300 });
  t.after(() => printer.close());
  const box = await startBoxProcess({ data: disk.mount, config });
  t.after(() => box.kill());
  await furnishBox(box, printer.uri);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJob(box);
  await releaseWithCard(box);
  await until("the first side", async () => printer.paper.length > 0 || undefined);
  await disk.fill();
  await untilEqual("the last side", () => printer.paper.length, 3);
  // Although the disk is full, the store's file might still have enough unused space inside it to record the
  // final charge. If not, the money stays reserved. Accept both outcomes.
  const at = await until(
    "the settlement",
    async () => {
      const { balance, reserved } = await box.client.call("GET /api/v1/users/{login}", {
        params: { login: "amelie" },
      });
      assert.ok(
        (balance === 50_000 && reserved === 3000) || (balance === 47_000 && reserved === 0),
        `${balance}, ${reserved} set aside`,
      );
      return reserved > 0 ? undefined : "on the full disk";
    },
    3_000,
  ).catch(() => "once there was room");
  t.diagnostic(`settled ${at}`);
  await disk.empty();
  const [row] = await until("the end of the job", async () => {
    const rows = await fetchEndedJobs(box);
    return rows.length > 0 ? rows : undefined;
  });
  assert.deepEqual([row?.impressions, row?.charged], [3, 3000]);
  assert.equal(await balance(box), 47_000);
  assert.equal(printer.paper.length, 3);
});
