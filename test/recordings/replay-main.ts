// `npm run replay -- FILE [--keep NAME]` prints what a box reads, sends and charges with a recorded device.
// With `--keep`, the file and these lines become a test.
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { writeRecording } from "#features/recordings/file-format.ts";
import { toPrintableLine } from "#printing/printers/drivers/printer-text.ts";
import { keptRecordings, parseRecording, replay, UnusableRecording } from "./replay.ts";

function fail(sentence: string): never {
  console.error(sentence);
  process.exit(2);
}

const usage = "usage: npm run replay -- FILE [--keep make-and-model]";

function readArguments() {
  try {
    return parseArgs({ allowPositionals: true, options: { keep: { type: "string" } } });
  } catch {
    return fail(usage);
  }
}

const { positionals, values } = readArguments();
const [file] = positionals;
if (file === undefined || positionals.length > 1 || /[^a-z\d-]/.test(values.keep ?? "")) fail(usage);
const path = values.keep && join(keptRecordings, values.keep);
if (path && existsSync(`${path}.txt`))
  fail(`${path}.txt is a test already. Choose another name, or delete it.`);
const recording = await readFile(resolve(process.env["INIT_CWD"] ?? "", file), "utf8")
  .then(parseRecording)
  .catch((error: Error) =>
    fail(
      `${file} ${error instanceof UnusableRecording ? "" : "cannot be read: "}${toPrintableLine(error.message)}`,
    ),
  );

let printed = "";
for await (const line of replay(recording)) {
  console.log(line);
  printed += `${line}\n`;
}
if (path) {
  await writeFile(`${path}.json`, writeRecording(recording));
  await writeFile(`${path}.txt`, printed);
  console.log(`Kept as a test. Correct the lines of ${path}.txt that are wrong.`);
}
// The process that hosts the box ends only with this one.
process.exit(0);
