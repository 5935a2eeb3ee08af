// The process that makes one scan searchable, in the sandbox. `protocol.ts` describes its input and output.
import { once } from "node:events";
import { createReadStream, writeFileSync } from "node:fs";
import { holdWhole } from "./pictures.ts";
import { NotRecognized, type RecognitionReport, type RecognitionTask } from "./protocol.ts";
import { recognizeScan } from "./recognize-scan.ts";

const pieceBytes = 1024 * 1024;
const maxErrorLength = 200;
/**
 * The file descriptor from which this process reads the scan, and to which it writes the PDF. It is used as a
 * plain file, because opening it as a socket would need Node's permission to use the network.
 */
const documents = 3;

function waitForTurn(): Promise<unknown> {
  process.stdout.write("\n");
  return once(process.stdin, "data");
}

async function work(): Promise<RecognitionReport> {
  const task = JSON.parse(process.argv[2] ?? "") as RecognitionTask;
  const scan = await holdWhole(createReadStream("", { fd: documents, autoClose: false }));
  const { pdf, ...report } = await recognizeScan(scan, task, waitForTurn);
  for (let at = 0; at < pdf.length; at += pieceBytes)
    writeFileSync(documents, pdf.slice(at, at + pieceBytes));
  return { ...report, bytes: pdf.length };
}

const report = await work().catch(
  (error: unknown): RecognitionReport => ({
    failure: error instanceof NotRecognized ? error.failure : "failed",
    detail: String(error).slice(0, maxErrorLength),
  }),
);
process.stdout.write(JSON.stringify(report), () => process.exit());
