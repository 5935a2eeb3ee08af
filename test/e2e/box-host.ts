// Runs several boxes in one process, for tests that only use them: the second box there starts in a tenth of the time of a process of its own.
import process from "node:process";
import { type Box, type BoxOptions, startBox } from "../../daemon/box.ts";

/** Starts a box with these settings, or stops the one with this data. */
export type HostAct = { readonly start: BoxOptions } | { readonly stop: string };
export type HostAnswer = { readonly id: number } & (
  | { readonly ready?: Box["ready"] }
  | { readonly refused: string }
);

process.umask(0o077);
const boxes = new Map<string, Box>();

process.on(
  "message",
  (request: HostAct & { readonly id: number }) =>
    void answer(request).then((answered) => process.send?.(answered)),
);
process.on("disconnect", () => process.exit());

async function answer(request: HostAct & { readonly id: number }): Promise<HostAnswer> {
  const { id } = request;
  try {
    if ("start" in request) return { id, ready: (await started(request.start)).ready };
    const box = boxes.get(request.stop);
    boxes.delete(request.stop);
    await box?.stop();
    return { id };
  } catch (error) {
    return { id, refused: error instanceof Error ? (error.stack ?? error.message) : String(error) };
  }
}

/** A box that is asked to restart does so here, as under `quoin run`. */
async function started(options: BoxOptions, before?: Box["before"]): Promise<Box> {
  const box = await startBox(options, before);
  boxes.set(options.data, box);
  void box.failed.then((error) =>
    process.stderr.write(`the box in ${options.data} failed: ${error.message}\n`),
  );
  void box.restartAsked.then(async () => {
    await box.stop();
    if (boxes.has(options.data)) await started(options, box.before);
  });
  return box;
}
