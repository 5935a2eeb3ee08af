// Switches a CUPS queue that prints through the box to a driverless (IPP Everywhere) PPD generated from the
// box. The box can then count the pages of its jobs instead of estimating them. The original driver can be
// restored.
import { execFile } from "node:child_process";
import { copyFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Clock } from "#runtime/clock.ts";
import type { RedirectedQueue, RedirectRecord } from "./redirect-record.ts";

const run = promisify(execFile);
/** How long to wait for CUPS, which queries the box and writes the PPD in the background. */
const timeoutMs = 30_000;
const systemPath = "/usr/sbin:/usr/bin:/sbin:/bin";

export interface DriverChanges {
  /**
   * Replaces a CUPS queue's driver with a driverless one. `to` is the URI of the matching queue on the box.
   * If CUPS could not generate the new driver, restores the old driver and returns false.
   */
  replace(name: string, to: string): Promise<boolean>;
  restore(name: string): Promise<void>;
}

interface DriverChangesDeps {
  /** The CUPS configuration directory. */
  readonly directory: string;
  readonly socket: string;
  readonly record: RedirectRecord;
  readonly clock: Clock;
}

export function createDriverChanges({ directory, socket, record, clock }: DriverChangesDeps): DriverChanges {
  const activePpdOf = (name: string) => join(directory, "ppd", `${name}.ppd`);
  const savedPpdOf = (name: string) => join(directory, "quoin", `${name}.ppd`);
  const lpadmin = (name: string, ...args: readonly string[]) =>
    run("lpadmin", ["-h", socket, "-p", name, ...args], { env: { PATH: systemPath }, timeout: timeoutMs });
  const saveRecord = (name: string, queue: RedirectedQueue): Promise<void> =>
    record.add(new Map([[name, queue]]));

  const restore = async (name: string): Promise<void> => {
    const queue = record.queues.get(name);
    if (queue?.driver === undefined) return;
    await (queue.driver === "kept" ? lpadmin(name, "-P", savedPpdOf(name)) : lpadmin(name, "-m", "raw"));
    const { driver: _, ...rest } = queue;
    await saveRecord(name, rest);
    await rm(savedPpdOf(name), { force: true });
  };

  /**
   * Installs a queue's PPD file again. Without this step, CUPS keeps using the old driver's filters if it
   * wrote its cache in the same second as the new PPD.
   */
  const load = async (name: string, driver: string): Promise<void> => {
    const file = `${savedPpdOf(name)}.new`;
    await writeFile(file, driver, "latin1");
    await lpadmin(name, "-P", file).finally(() => rm(file));
  };

  return {
    restore,
    async replace(name, to) {
      const queue = record.queues.get(name);
      if (queue === undefined || queue.driver !== undefined) return queue !== undefined;
      const before = await readFile(activePpdOf(name), "latin1").catch(() => "");
      if (before !== "") await copyFile(activePpdOf(name), savedPpdOf(name));
      await saveRecord(name, { ...queue, driver: before === "" ? "none" : "kept" });
      await lpadmin(name, "-v", to, "-m", "everywhere").catch(() => undefined);
      let previous = before;
      for (const until = clock.monotonic() + timeoutMs; clock.monotonic() < until; await clock.sleep(200)) {
        const current = await readFile(activePpdOf(name), "latin1").catch(() => "");
        // Wait until the file stops changing, because CUPS writes it in place.
        if (current !== before && current === previous && current.includes("*cupsFilter2")) {
          await load(name, current);
          return true;
        }
        previous = current;
      }
      await restore(name);
      return false;
    },
  };
}
