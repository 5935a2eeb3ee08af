// The demo's end-to-end print: Amélie submits a document, releases it by card and is charged for it.
import { execFile } from "node:child_process";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { JobRow } from "#domain/money/ledger.ts";
import { money, showMoney } from "#domain/money/money.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { isMissing } from "#runtime/files.ts";
import type { DemoBox, PrintLine } from "./box.ts";

export interface DemoPrintResult {
  readonly job: string;
  readonly impressions: number;
  readonly color: number;
  readonly charged: number;
  readonly balanceBefore: number;
  readonly balanceAfter: number;
  readonly file: string;
}

const login = "amelie";
const card = "25F512BA";
const homework = (): Uint8Array => buildCalibrationPdf("Quoin demo");

/**
 * Prints one document as the demo user, who must have no other held jobs. `paper` is the output folder of the
 * hall printer.
 */
export async function printOnce(box: DemoBox, paper: string, printLine: PrintLine): Promise<DemoPrintResult> {
  const balanceBefore = await box.credit(login);
  printLine("\nAmélie prints three pages, one in colour, from her computer:");
  const number = await box.submit(homework(), login, "Devoir de sciences");
  printLine(`  job ${number} is in the box, encrypted, and waits for her card: nothing is printed yet`);
  printLine("\nShe presents her card at the printer and presses print twice: all, then go.");
  const row = await releaseByCard(box);
  const balanceAfter = await box.credit(login);
  const file = (await readdir(paper))
    .filter((name) => name.endsWith(".pdf"))
    .map((name) => join(paper, name))[0];
  if (file === undefined) throw new Error(`no page in ${paper}`);
  const { job, impressions, impressionsColor: color, charged } = row;
  printLine(`  ${impressions} pages came out, ${color} in colour: ${file}`);
  printLine(
    `  charged ${showMoney(charged)}; she had ${showMoney(money(balanceBefore))}, she has ${showMoney(money(balanceAfter))}`,
  );
  return { job, impressions, color, charged, balanceBefore, balanceAfter, file };
}

/** Prints the same document through CUPS's own client, where one is installed. */
export async function printWithCups(
  box: DemoBox,
  queue: string,
  result: DemoPrintResult,
  printLine: PrintLine,
): Promise<void> {
  const file = join(box.data, "homework.pdf");
  await writeFile(file, homework());
  const { host } = new URL(box.ready.ipp.replace(/^ipp:/, "http:"));
  try {
    await promisify(execFile)("lp", [
      "-h",
      host,
      "-U",
      login,
      "-d",
      queue,
      "-t",
      "Devoir de sciences, bis",
      file,
    ]);
  } catch (error) {
    if (isMissing(error)) return;
    throw error;
  }
  printLine("\nThe same from CUPS's own client (lp), printed the same way:");
  const secondJob = await releaseByCard(box);
  printLine(`  ${secondJob.impressions} pages, ${showMoney(secondJob.charged)}`);
  if (secondJob.charged !== result.charged) throw new Error("the same document had two prices");
}

/** Taps the card, releases the only held job with the keypad, and returns the job's ledger row. */
async function releaseByCard(box: DemoBox): Promise<JobRow> {
  await box.waitForPrices(1);
  const { jobs } = await box.call<{ jobs: { id: string }[] }>("GET /jobs?held=true");
  const credit = await box.credit(login);
  await box.call("POST /terminals/hall/card", { number: card });
  await box.call("POST /terminals/hall/keys", { keys: "##" });
  // Reading a long ledger takes a while, so it is read only once the credit has changed.
  await box.until("the paper", async () => (await box.credit(login)) !== credit || undefined);
  const row = await box.until("the charge", async () =>
    (await box.rows()).filter((each) => each.kind === "job").find(({ job }) => job === jobs[0]?.id),
  );
  // Sign out, or the next card tap would continue the same session.
  await box.call("POST /terminals/hall/keys", { keys: "**" });
  return row;
}
