// Gives a redirected queue the driver that CUPS makes of its box's answers, so that pages are read instead of estimated, and the former
// driver back.
import { execFile } from "node:child_process";
import { copyFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Clock } from "../../runtime/clock.ts";
import type { RedirectedQueue, RedirectRecord } from "./redirect-record.ts";

const run = promisify(execFile);
/** CUPS asks the box in the background, and writes its driver then. */
const patienceMs = 30_000;
const programs = "/usr/sbin:/usr/bin:/sbin:/bin";

export interface DriverChanges {
  /** False: CUPS could not make one, and the former driver is back. `to`: the queue's address at the box. */
  replace(name: string, to: string): Promise<boolean>;
  restore(name: string): Promise<void>;
}

interface Deps {
  /** Directory of the server's settings. */
  readonly directory: string;
  readonly socket: string;
  readonly record: RedirectRecord;
  readonly clock: Clock;
}

export function driverChanges({ directory, socket, record, clock }: Deps): DriverChanges {
  const inUse = (name: string) => join(directory, "ppd", `${name}.ppd`);
  const kept = (name: string) => join(directory, "quoin", `${name}.ppd`);
  const lpadmin = (name: string, ...args: readonly string[]) =>
    run("lpadmin", ["-h", socket, "-p", name, ...args], { env: { PATH: programs }, timeout: patienceMs });
  const keep = (name: string, queue: RedirectedQueue): Promise<void> => record.add(new Map([[name, queue]]));

  const restore = async (name: string): Promise<void> => {
    const queue = record.queues.get(name);
    if (queue?.driver === undefined) return;
    await (queue.driver === "kept" ? lpadmin(name, "-P", kept(name)) : lpadmin(name, "-m", "raw"));
    const { driver: _, ...rest } = queue;
    await keep(name, rest);
    await rm(kept(name), { force: true });
  };

  /** Hands CUPS the driver that it wrote itself. It goes on with the former one's filters where its cache is of the same second. */
  const load = async (name: string, driver: string): Promise<void> => {
    const file = `${kept(name)}.new`;
    await writeFile(file, driver, "latin1");
    await lpadmin(name, "-P", file).finally(() => rm(file));
  };

  return {
    restore,
    async replace(name, to) {
      const queue = record.queues.get(name);
      if (queue === undefined || queue.driver !== undefined) return queue !== undefined;
      const before = await readFile(inUse(name), "latin1").catch(() => "");
      if (before !== "") await copyFile(inUse(name), kept(name));
      await keep(name, { ...queue, driver: before === "" ? "none" : "kept" });
      await lpadmin(name, "-v", to, "-m", "everywhere").catch(() => undefined);
      let seen = before;
      for (const until = clock.monotonic() + patienceMs; clock.monotonic() < until; await clock.sleep(200)) {
        const now = await readFile(inUse(name), "latin1").catch(() => "");
        // Unchanged since the last look: CUPS writes it in place.
        if (now !== before && now === seen && now.includes("*cupsFilter2")) {
          await load(name, now);
          return true;
        }
        seen = now;
      }
      await restore(name);
      return false;
    },
  };
}
