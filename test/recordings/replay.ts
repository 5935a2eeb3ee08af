// Replays the file of a recorded device against a new box.
import { join } from "node:path";
import { Readable } from "node:stream";
import { z } from "zod";
import { errorMessage } from "#domain/error-message.ts";
import { type Recording, recordingFile } from "#features/recordings/file-format.ts";
import { toPrintableLine } from "#printing/printers/drivers/printer-text.ts";
import { exercise, startBoxFor } from "./exercise.ts";
import { replayFailedPrints } from "./failed-prints.ts";
import { checkPlayable, playDevice } from "./played-device.ts";

/** Each `NAME.json` here is a test, and `NAME.txt` is what its replay has to print. */
export const keptRecordings = join(import.meta.dirname, "devices");

/** Its message goes on after the file's name. */
export class UnusableRecording extends Error {}

export function parseRecording(text: string): Recording {
  const format = /"quoinRecording":\s*(\d+)/.exec(text)?.[1];
  if (format === undefined) throw new UnusableRecording("is no recording of a device.");
  if (format !== "1") throw new UnusableRecording("was made by a newer Quoin. Replay it with that version.");
  try {
    // An editor may have added a byte order mark.
    const recording = recordingFile.parse(JSON.parse(text.trim()));
    checkPlayable(recording);
    return recording;
  } catch (error) {
    const why = error instanceof z.ZodError ? `at ${error.issues[0]?.path.join(".")}` : errorMessage(error);
    throw new UnusableRecording(
      `is cut or damaged (${why}). Ask the site for the file as it was downloaded.`,
    );
  }
}

export const collectLines = (lines: AsyncIterable<string>): Promise<string[]> =>
  Readable.from(lines).toArray();

/** Says what the replay cannot know from the file. */
function* listNotes({ unanswered, printer, ipp, trials }: Recording): Generator<string> {
  for (const [what, why] of Object.entries(unanswered)) yield `${what}: ${why}`;
  if (printer?.protocol === "ipp" && !ipp) yield "the printer gave no answer, so nothing is printed";
  else if (printer && !printer.counting)
    yield "the printer is not calibrated, and is played as counting every side";
  if (printer?.protocol === "lpd" || printer?.protocol === "usb")
    yield `${printer.protocol} is played as a raw port`;
  for (const { moved, ...trial } of trials)
    yield `at the site: ${JSON.stringify({ ...trial, numbersMoved: Object.keys(moved).length })}`;
}

export async function* replay(recording: Recording): AsyncGenerator<string> {
  for (const note of listNotes(recording)) yield `note   ${toPrintableLine(note)}`;
  yield* replayFailedPrints(recording);
  await using stack = new AsyncDisposableStack();
  const device = await playDevice(recording, stack);
  yield* exercise(await startBoxFor(device, stack), device);
}
