// The client of every bench of Print-Job: the same document by the same connections to each server in turn, a few hundred jobs at a time,
// on an idle machine: a box that still inspects the documents of its last turn would weigh on the others.
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { connect, type Socket } from "node:net";
import { promisify } from "node:util";
import { group, keyword, languageOf, mime, nameValue, uri } from "../../daemon/ipp-protocol/build.ts";
import { encode } from "../../daemon/ipp-protocol/codec.ts";
import { operations } from "../../daemon/ipp-protocol/codes.ts";
import { type Attribute, tags } from "../../daemon/ipp-protocol/message.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import type { BoxProcess } from "../e2e/box-process.ts";
import type { Cupsd } from "../fakes/cupsd.ts";
import { type Figure, median } from "./figure.ts";
import { onePagePdf, onePageRaster } from "./one-page.ts";

/** All jobs of a bench come from one person. */
export const roomyConfig =
  "version: 1\nspool:\n  maxBytesPerPerson: 8 GiB\n  maxJobsPerPerson: 100000\n  maxJobs: 100000\nlog:\n  level: warn\n";

/** Server of a turn, and the process that must be idle before it. */
export interface Peer {
  readonly url: string;
  readonly pid: number;
  readonly job: Buffer;
  /** The smallest there is, to fill it with. */
  readonly small: Buffer;
  /** With any PDF. */
  jobOf(pdf: Uint8Array): Buffer;
}

const turns = 11;
const jobsATurn = 400;
/** V8 compiles a box's code for the last time after some ten thousand jobs, and only then is it as quick as for the rest of its life. */
const warmUpJobs = 12_000;

export const boxPeer = ({ ready, pid }: BoxProcess): Peer => peerOf(ready.ipp, pid, []);

/** CUPS holds the jobs, as a box does. */
export const cupsPeer = ({ uri, pid }: Cupsd): Peer =>
  peerOf(uri, pid, [keyword("job-hold-until", "indefinite")]);

function peerOf(printer: string, pid: number, template: readonly Attribute[]): Peer {
  const jobOf = (document: Uint8Array, format = "application/pdf"): Buffer =>
    Buffer.concat([printJobHeader(printer, format, template), document]);
  const job = jobOf(onePagePdf());
  const small = jobOf(onePageRaster(), "image/pwg-raster");
  return { url: printer.replace(/^ipp:/, "http:"), pid, job, small, jobOf };
}

/** The last ones are what is measured: nothing counts before they have come once. */
export async function fill({ url, small, job, pid }: Peer, jobs = warmUpJobs): Promise<void> {
  await send(url, small, 16, jobs - warmUpJobs);
  await send(url, job, 16, warmUpJobs);
  await quiet(pid);
}

/** Jobs a second of each, which was filled before: the middle one of its turns. */
export async function inTurns(peers: readonly Peer[], connections: number): Promise<number[]> {
  const rates = peers.map((): number[] => []);
  for (let turn = 0; turn < turns; turn++) {
    for (const [i, { url, job }] of peers.entries()) {
      for (const { pid } of peers) await quiet(pid);
      // Writes of the turn before, as cupsd leaves them, would delay this one's first sync.
      await promisify(execFile)("sync");
      const start = systemClock.monotonic();
      await send(url, job, connections, jobsATurn);
      rates[i]?.push((jobsATurn * 1000) / (systemClock.monotonic() - start));
    }
  }
  return rates.map(median);
}

export const rateFigure = (name: string, value: number, bound: number, against: string): Figure => ({
  name,
  value: Math.round(value),
  unit: "/s",
  bound: Math.round(bound),
  ratio: value / bound,
  note: `bound: ${against}`,
});

/** Resolves when a process and its children have used less than a tenth of a core for half a second. */
export async function quiet(pid: number): Promise<void> {
  for (let before = await cpuMs(pid); ; ) {
    await systemClock.sleep(500);
    const now = await cpuMs(pid);
    if (now - before < 50) return;
    before = now;
  }
}

/** User and system time so far, its ended children's too; a running child's counts through its own entry. */
async function cpuMs(pid: number): Promise<number> {
  const fields =
    (await readFile(`/proc/${pid}/stat`, "utf8").catch(() => "")).split(") ")[1]?.split(" ") ?? [];
  const children = (await readFile(`/proc/${pid}/task/${pid}/children`, "utf8").catch(() => ""))
    .split(" ")
    .filter((child) => child !== "");
  const own = [11, 12, 13, 14].reduce((sum, field) => sum + Number(fields[field] ?? 0) * 10, 0);
  return (
    own + (await Promise.all(children.map((child) => cpuMs(Number(child))))).reduce((sum, ms) => sum + ms, 0)
  );
}

/**
 * Sends the same request so many times over kept connections: on plain sockets, for Node's client takes as much of the two cores as a
 * server does.
 */
export async function send(url: string, body: Buffer, connections: number, jobs: number): Promise<void> {
  const { host, hostname, port, pathname } = new URL(url);
  const head = `POST ${pathname} HTTP/1.1\r\nHost: ${host}\r\nContent-Type: application/ipp\r\nContent-Length: ${body.length}\r\n\r\n`;
  const request = Buffer.concat([Buffer.from(head), body]);
  let left = jobs;
  const client = async (): Promise<void> => {
    const socket = connect({ host: hostname, port: Number(port), noDelay: true });
    const answers = answersOn(socket);
    while (left-- > 0) {
      socket.write(request);
      const { value: said = "nothing" } = await answers.next();
      // IPP's status stands in octets 2 and 3.
      if (!said.startsWith("HTTP/1.1 200 ") || said.charCodeAt(bodyAt(said) + 2) >= 4)
        throw new Error(`answered ${said.slice(0, 400)}`);
    }
    socket.destroy();
  };
  await Promise.all(Array.from({ length: connections }, client));
}

/** Each as it came, a character for a byte. */
async function* answersOn(socket: Socket): AsyncGenerator<string, undefined> {
  let said = "";
  for await (const part of socket.setEncoding("latin1")) {
    said += part;
    const length = Number(/\r\ncontent-length: *(\d+)/i.exec(said)?.[1]);
    if (bodyAt(said) < 4 || said.length < bodyAt(said) + length) continue;
    yield said;
    said = "";
  }
}

const bodyAt = (said: string): number => said.indexOf("\r\n\r\n") + 4;

const printJobHeader = (printer: string, format: string, template: readonly Attribute[]): Uint8Array =>
  encode({
    version: [2, 0],
    code: operations.printJob,
    requestId: 1,
    groups: [
      group(tags.operation, [
        ...languageOf("en"),
        uri("printer-uri", printer),
        nameValue("requesting-user-name", "amelie"),
        nameValue("job-name", "bench"),
        mime("document-format", format),
      ]),
      ...(template.length > 0 ? [group(tags.job, template)] : []),
    ],
  });
