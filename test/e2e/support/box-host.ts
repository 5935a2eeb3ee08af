// Process that hosts several boxes, for tests that do not kill or inspect the process. An additional box
// starts here in a tenth of the time of a new process.
import process from "node:process";
import { type Box, type BoxOptions, startBox } from "#box.ts";
import { thisMachine } from "#runtime/clock-watch.ts";
import { MovedClock } from "#test/fakes/moved-clock.ts";
import { keepHeapRoomy } from "#test/runner/roomy-heap.ts";
import { waitForRest } from "./box-rest.ts";

/** Request to start a box with these options, or to stop the box with this data directory or skip its clock ahead. */
export type HostRequest =
  { readonly start: BoxOptions } | { readonly stop: string } | { readonly skip: string; readonly ms: number };
export type HostAnswer = { readonly id: number } & (
  | { readonly ready?: Box["ready"] }
  | { readonly refused: string }
);

process.umask(0o077);
keepHeapRoomy();
/** The boxes by data directory. A promise is pending while its box starts or restarts. */
const boxes = new Map<string, Promise<Box>>();
const clocks = new Map<string, MovedClock>();

process.on(
  "message",
  (request: HostRequest & { readonly id: number }) =>
    void handleRequest(request).then((answered) => process.send?.(answered)),
);
process.on("disconnect", () => process.exit());

async function handleRequest(request: HostRequest & { readonly id: number }): Promise<HostAnswer> {
  const { id } = request;
  try {
    if ("start" in request) {
      const options = withMovedClock(request.start);
      return { id, ready: (await supervise(options, startBox(options))).ready };
    }
    if ("skip" in request) {
      await waitForRest();
      await clocks.get(request.skip)?.skip(request.ms);
      return { id };
    }
    clocks.delete(request.stop);
    const box = boxes.get(request.stop);
    boxes.delete(request.stop);
    // A restart ends first, because the test deletes the data directory as soon as it has the answer.
    await (await box)?.stop();
    return { id };
  } catch (error) {
    return { id, refused: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

/** Gives a box a clock of its own. The machine's uptime follows it, as it does when time really passes. */
function withMovedClock(options: BoxOptions): BoxOptions {
  const clock = new MovedClock();
  clocks.set(options.data, clock);
  return {
    ...options,
    time: { clock, machine: { ...thisMachine, up: () => thisMachine.up() + clock.aheadMs } },
  };
}

/** Restarts a box whenever it requests a restart, as `quoin run` does. */
async function supervise(options: BoxOptions, starting: Promise<Box>): Promise<Box> {
  boxes.set(options.data, starting);
  const box = await starting;
  void box.failed.then((error) =>
    process.stderr.write(`the box in ${options.data} failed: ${error.message}\n`),
  );
  void box.restartAsked.then(async () => {
    if (boxes.get(options.data) !== starting) return; // the test has stopped it
    const restarting = box.stop().then(() => startBox(options, box.before));
    await supervise(options, restarting);
  });
  return box;
}
