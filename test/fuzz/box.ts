// Runs a whole box for the fuzzer in its own process, with real intake, spool and inspection, and monitors
// its memory, log and exit from outside.
import { readFile } from "node:fs/promises";
import { newDirectory, removeDirectory, startBoxProcess } from "#test/e2e/support/box-process.ts";

export interface FuzzedBox {
  readonly port: number;
  /** Returns the resident memory in bytes, or undefined if the process has exited. */
  memory(): Promise<number | undefined>;
  /** Returns the longest event-loop stall, in ms. */
  longestStall(): Promise<number>;
  /** Returns the lines that the box logged as errors. */
  loggedErrors(): readonly string[];
  /** Returns the number of accepted jobs, held or ended. It shows how many inputs got past parsing. */
  jobs(): Promise<number>;
  /** Adds a printer or changes its address, which makes the box query its capabilities. */
  setPrinter(printer: string, uri: string): Promise<void>;
  /** Searches for printers, as an administrator at the console does. */
  discoverPrinters(): Promise<void>;
  /** Stops the box and returns its exit code. */
  stop(): Promise<number | null>;
}

/** The per-user limits are high, because all inputs come from one address and many are accepted as jobs. */
const config = `version: 1
spool:
  maxBytesPerPerson: 8 GiB
  maxJobsPerPerson: 50000
log:
  level: warn
`;

export async function startFuzzedBox(): Promise<FuzzedBox> {
  const paper = await newDirectory();
  // Listen on all interfaces, so that the box announces itself and receives announcements.
  const box = await startBoxProcess({ config, listen: { http: "0.0.0.0:0", ipp: "127.0.0.1:0" } });
  const { client } = box;
  await client.call("PUT /api/v1/prices/{price}", {
    params: { price: "default" },
    body: { mono: 500, color: 2000 },
  });
  await client.call("PUT /api/v1/printers/{printer}", {
    params: { printer: "hall" },
    body: { uri: `folder:${paper}` },
  });
  for (const [queue, mode] of [
    ["main", "pull"],
    ["direct", "direct"],
  ] as const) {
    const body = {
      mode,
      least: "none" as const,
      printers: ["hall"],
      ...(queue === "main" ? { makeDefault: true } : {}),
    };
    await client.call("PUT /api/v1/queues/{queue}", { params: { queue }, body });
  }
  await client.call("POST /api/v1/users", { body: { login: "ann", name: "Ann", limited: true } });
  return {
    port: Number(new URL(box.ready.ipp.replace(/^ipp:/, "http:")).port),
    memory: async () => {
      const status = await readFile(`/proc/${box.pid}/status`, "utf8").catch(() => "");
      const kib = /^VmRSS:\s+(\d+) kB$/m.exec(status)?.[1];
      return kib === undefined ? undefined : Number(kib) * 1024;
    },
    longestStall: async () => (await client.call("GET /api/v1/status", {})).loop.longestMs,
    loggedErrors: () =>
      box
        .log()
        .split("\n")
        .filter((line) => /"level":[56]0/.test(line)),
    jobs: async () => {
      const { held, unclaimed } = (await client.call("GET /api/v1/status", {})).jobs;
      return held + unclaimed + (await box.rows()).filter(({ kind }) => kind === "job").length;
    },
    setPrinter: async (printer, uri) =>
      void (await client
        .call("PUT /api/v1/printers/{printer}", { params: { printer }, body: { uri } })
        .catch(() => undefined)),
    discoverPrinters: async () =>
      void (await client.call("GET /api/v1/discovery/printers", {}).catch(() => undefined)),
    stop: async () => {
      const code = await box.stop();
      await Promise.all([removeDirectory(box.data), removeDirectory(paper)]);
      return code;
    },
  };
}
