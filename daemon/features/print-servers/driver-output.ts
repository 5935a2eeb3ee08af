// Detects the output format of a CUPS queue's driver by printing a test document to a file. Drivers run
// unprivileged, as they do under CUPS.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { chown, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type DocumentFormat, xpsFormat } from "#domain/jobs/document.ts";
import type { QueueDriver } from "#domain/printers/queue-driver.ts";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { learnCommands } from "./ppd-commands.ts";

/**
 * "none" means a raw queue, which passes documents unchanged. "unknown" means a proprietary printer language.
 */
export type DriverOutput = DocumentFormat | "none" | "unknown";

export interface DriverTrial {
  readonly writes: DriverOutput;
  /**
   * The driver's output for the test document with the queue's default options. Absent if there was no
   * recognisable output.
   */
  readonly file?: Uint8Array;
  readonly driver?: Pick<QueueDriver, "name" | "colors" | "commands">;
}

/** The number of pages in the test document. */
export const trialPages = 3;

/** A generous timeout, since a large colour driver takes seconds and many run at once. */
const timeoutMs = 120_000;
const maxOutputBytes = 64 * 1024 * 1024;
const systemPath = "/usr/sbin:/usr/bin:/sbin:/bin";

export interface DriverTrials {
  /** Runs the driver described by the PPD file at path `ppd`. */
  tryOut(ppd: string): Promise<DriverTrial>;
  close(): Promise<void>;
}

/**
 * Creates the driver tester. Results are cached by PPD content, since 200 queues typically share about ten
 * drivers.
 */
export async function createDriverTrials(cups: string): Promise<DriverTrials> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-driver-"));
  const page = join(directory, "page.pdf");
  await writeFile(page, buildCalibrationPdf("Quoin"));
  const user = await userOfFilters();
  for (const path of [directory, page]) await chown(path, user.uid, user.gid);
  const trialsByPpdHash = new Map<string, Promise<DriverTrial>>();
  const print = (ppd: string, text: string): Promise<DriverTrial> =>
    new Promise((resolve) => {
      const args = ["-c", join(cups, "cups-files.conf"), "-p", ppd, "-e", "-m", "printer/trial", page];
      const options = {
        encoding: "buffer",
        timeout: timeoutMs,
        maxBuffer: maxOutputBytes,
        env: { PATH: systemPath },
        cwd: directory,
      } as const;
      execFile("cupsfilter", args, { ...options, ...user }, (error, file) => {
        const writes = error === null && file.length > 0 ? sniffFormat(file) : undefined;
        // Plain text from a driver is really printer commands, and the print settings in XPS are not read, so
        // both count as unknown.
        resolve(
          writes === undefined || writes === "text/plain" || writes === xpsFormat
            ? { writes: "unknown" }
            : { writes, file, driver: describeDriver(text) },
        );
      });
    });
  return {
    async tryOut(ppd) {
      const text = await readFile(ppd, "latin1").catch(() => undefined);
      if (text === undefined) return { writes: "none" };
      const driver = createHash("sha256").update(text).digest("hex");
      const trial = trialsByPpdHash.get(driver) ?? print(ppd, text);
      trialsByPpdHash.set(driver, trial);
      return trial;
    },
    close: () => rm(directory, { recursive: true, force: true }),
  };
}

/**
 * Reads a PPD's name, commands and colour support, including whether it accepts one of the two standard
 * greyscale commands.
 */
function describeDriver(ppd: string): Pick<QueueDriver, "name" | "colors" | "commands"> {
  const [, name = ""] = /^\*NickName:\s*"([^"]*)"/m.exec(ppd) ?? [];
  const hasGray = /ProcessColorModel\s*[/(]DeviceGray|RENDERMODE\s*=\s*GRAYSCALE/.test(ppd);
  const colors = !/^\*ColorDevice:\s*True/m.test(ppd) ? "black" : hasGray ? "color-or-gray" : "color";
  return { name: name.trim().slice(0, 200) || "PPD", colors, commands: learnCommands(ppd) };
}

/** The uid and gid of the `lp` user, under which CUPS runs filters by default. */
async function userOfFilters(): Promise<{ uid: number; gid: number }> {
  const row = (await readFile("/etc/passwd", "utf8")).split("\n").find((line) => line.startsWith("lp:"));
  const [, , uid, gid] = (row ?? "lp:x:7:7").split(":");
  return { uid: Number(uid), gid: Number(gid) };
}
