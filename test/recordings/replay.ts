// Replays the file of a recorded device against a new box.
import { join } from "node:path";
import { Readable } from "node:stream";
import { type Recording, recordingFile } from "../../daemon/features/recordings/file-format.ts";
import { exercise, startBoxFor } from "./exercise.ts";
import { playDevice } from "./played-device.ts";

/** Each `NAME.json` here is a test, and `NAME.txt` is what its replay has to print. */
export const keptRecordings = join(import.meta.dirname, "devices");

export const parseRecording = (text: string): Recording => recordingFile.parse(JSON.parse(text));

export const collectLines = (lines: AsyncIterable<string>): Promise<string[]> =>
  Readable.from(lines).toArray();

/** Says what the replay cannot know from the file. */
function* listNotes({ unanswered, printer, trials }: Recording): Generator<string> {
  for (const [what, why] of Object.entries(unanswered)) yield `${what}: ${why}`;
  if (printer && !printer.counting)
    yield "the printer is not calibrated, and is played as counting every side";
  if (printer?.protocol === "lpd" || printer?.protocol === "usb")
    yield `${printer.protocol} is played as a raw port`;
  for (const { moved, ...trial } of trials)
    yield `at the site: ${JSON.stringify({ ...trial, numbersMoved: Object.keys(moved).length })}`;
}

export async function* replay(recording: Recording): AsyncGenerator<string> {
  for (const note of listNotes(recording)) yield `note   ${note}`;
  await using stack = new AsyncDisposableStack();
  const device = await playDevice(recording, stack);
  yield* exercise(await startBoxFor(device, stack), device);
}
