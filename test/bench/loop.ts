// Measures the longest event-loop stall of a whole box while it takes scans of 48 MB and hundreds of small jobs and inspects all of them,
// by its own watch.
import { readFile } from "node:fs/promises";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { furnish, newDirectory, removeDirectory, startBoxProcess } from "../e2e/box-process.ts";
import { fixture } from "../fixtures/make.ts";
import { atMost, type Figure } from "./figure.ts";
import { boxPeer, quiet, roomyConfig, send } from "./print-job.ts";

const scans = 4;
const jobs = 2_000;
/** The issue's own figure. */
const mostMs = 50;

export async function benches(): Promise<Figure[]> {
  const folder = await newDirectory();
  const box = await startBoxProcess({ config: roomyConfig });
  const loop = async (): Promise<{ longestMs: number; long: number }> =>
    (await box.client.call("GET /api/v1/status", {})).loop;
  try {
    await furnish(box, `folder:${folder}`);
    const peer = boxPeer(box);
    const scan = peer.jobOf(await readFile((await fixture("scan-48mb.pdf")).path));
    // Its watch begins once it has started.
    await systemClock.sleep(6_000);
    await Promise.all([send(peer.url, scan, 2, scans), send(peer.url, peer.job, 8, jobs)]);
    await quiet(box.pid);
    const { longestMs, long } = await loop();
    const note = `${scans} scans of 48 MB, two at once, beside ${jobs} small jobs; ${long} times more than ${mostMs} ms; without what other programs took`;
    return [atMost("a box answers nobody for, at most", longestMs, "ms", mostMs, note)];
  } finally {
    await box.stop();
    await Promise.all([folder, box.data].map(removeDirectory));
  }
}
