// Finds out what a queue's driver writes, by having it print a page into a file. Drivers run as CUPS runs them: without root's rights.
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { chown, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { DocumentFormat } from "../../domain/document.ts";
import type { QueueDriver } from "../../domain/queue-driver.ts";
import { testDocument } from "../../printing/printers/calibration.ts";
import { sniff } from "../../printing/documents/sniff.ts";

/** `none`: the queue has no driver, and documents pass as they came. `unknown`: a language of the maker's own. */
export type DriverOutput = DocumentFormat | "none" | "unknown";

export interface DriverTrial {
  readonly writes: DriverOutput;
  /** The trial document as the driver wrote it, with the queue's default options. Absent where it wrote none. */
  readonly file?: Uint8Array;
  readonly driver?: Pick<QueueDriver, "name" | "colors">;
}

/** Pages of the trial document. */
export const trialPages = 3;

/** A large colour driver takes seconds, and many are tried at once. */
const patienceMs = 120_000;
const longestPage = 64 * 1024 * 1024;
const programs = "/usr/sbin:/usr/bin:/sbin:/bin";

export interface DriverTrials {
  /** `ppd`: the queue's description of its printer. */
  tryOut(ppd: string): Promise<DriverTrial>;
  close(): Promise<void>;
}

/** Two hundred queues have some ten drivers: each is tried once for each set of default options. */
export async function driverTrials(cups: string): Promise<DriverTrials> {
  const directory = await mkdtemp(join(tmpdir(), "quoin-driver-"));
  const page = join(directory, "page.pdf");
  await writeFile(page, testDocument("Quoin"));
  const user = await userOfFilters();
  for (const path of [directory, page]) await chown(path, user.uid, user.gid);
  const known = new Map<string, Promise<DriverTrial>>();
  const print = (ppd: string, text: string): Promise<DriverTrial> =>
    new Promise((resolve) => {
      const args = ["-c", join(cups, "cups-files.conf"), "-p", ppd, "-e", "-m", "printer/trial", page];
      const options = {
        encoding: "buffer",
        timeout: patienceMs,
        maxBuffer: longestPage,
        env: { PATH: programs },
        cwd: directory,
      } as const;
      execFile("cupsfilter", args, { ...options, ...user }, (error, file) => {
        const writes = error === null && file.length > 0 ? sniff(file) : undefined;
        // Text from a driver is the commands of its printer.
        resolve(
          writes === undefined || writes === "text/plain"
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
      const trial = known.get(driver) ?? print(ppd, text);
      known.set(driver, trial);
      return trial;
    },
    close: () => rm(directory, { recursive: true, force: true }),
  };
}

/** Reads a PPD's name, and whether its printers have colour and take one of the two orders for grey that a box gives. */
function describeDriver(ppd: string): Pick<QueueDriver, "name" | "colors"> {
  const [, name = ""] = /^\*NickName:\s*"([^"]*)"/m.exec(ppd) ?? [];
  const hasGray = /ProcessColorModel\s*[/(]DeviceGray|RENDERMODE\s*=\s*GRAYSCALE/.test(ppd);
  const colors = !/^\*ColorDevice:\s*True/m.test(ppd) ? "black" : hasGray ? "color-or-gray" : "color";
  return { name: name.trim().slice(0, 200) || "PPD", colors };
}

/** User and group of CUPS's filters: lp, unless its files say otherwise. */
async function userOfFilters(): Promise<{ uid: number; gid: number }> {
  const row = (await readFile("/etc/passwd", "utf8")).split("\n").find((line) => line.startsWith("lp:"));
  const [, , uid, gid] = (row ?? "lp:x:7:7").split(":");
  return { uid: Number(uid), gid: Number(gid) };
}
