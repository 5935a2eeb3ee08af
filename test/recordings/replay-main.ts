// `npm run replay -- FILE [--keep NAME]` prints what a box reads, sends and charges with a recorded device.
// With `--keep`, the file and these lines become a test.
import { readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { z } from "zod";
import { writeRecording } from "../../daemon/features/recordings/file-format.ts";
import { keptRecordings, parseRecording, replay } from "./replay.ts";

function fail(sentence: string): never {
  console.error(sentence);
  process.exit(2);
}

const { positionals, values } = parseArgs({ allowPositionals: true, options: { keep: { type: "string" } } });
const [file] = positionals;
if (file === undefined || positionals.length > 1 || /[^a-z\d-]/.test(values.keep ?? ""))
  fail("usage: npm run replay -- FILE [--keep make-and-model]");
const recording = await readFile(resolve(process.env["INIT_CWD"] ?? "", file), "utf8")
  .then(parseRecording)
  .catch((error: Error) =>
    fail(`${file} is no recording: ${error instanceof z.ZodError ? z.prettifyError(error) : error.message}`),
  );

let printed = "";
for await (const line of replay(recording)) {
  console.log(line);
  printed += `${line}\n`;
}
if (values.keep) {
  const path = join(keptRecordings, values.keep);
  await writeFile(`${path}.json`, writeRecording(recording));
  await writeFile(`${path}.txt`, printed);
  console.log(`Kept as a test. Correct the lines of ${path}.txt that are wrong.`);
}
// The process that hosts the box ends only with this one.
process.exit(0);
