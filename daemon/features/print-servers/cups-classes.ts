// Reads and changes the classes of a CUPS server. A class has no device and no driver: it hands each job to one of its member queues.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { keyword, numberOf, setOf, textOf, textsOf, uri } from "../../ipp-protocol/build.ts";
import { operations } from "../../ipp-protocol/codes.ts";
import { tags } from "../../ipp-protocol/message.ts";
import { isClass, queueUri } from "./cups-queues.ts";
import { type CupsCall, CupsRefused } from "./cups-socket.ts";

export interface CupsClass {
  readonly name: string;
  readonly title: string;
  readonly members: readonly string[];
  readonly jobs: number;
}

/** Operations of CUPS that no box answers. */
const deletePrinter = 0x4004;
const addModifyClass = 0x4006;
const lpadminTimeoutMs = 30_000;

export async function cupsClasses(cups: CupsCall): Promise<readonly CupsClass[]> {
  const requested = keyword(
    "requested-attributes",
    "printer-name",
    "printer-type",
    "printer-info",
    "member-names",
    "queued-job-count",
  );
  const groups = await cups(operations.cupsGetPrinters, [requested]);
  return groups
    .filter((group) => group.tag === tags.printer && isClass(group))
    .map((group) => ({
      name: textOf(group, "printer-name") ?? "",
      title: textOf(group, "printer-info") ?? "",
      members: textsOf(group, "member-names"),
      jobs: numberOf(group, "queued-job-count") ?? 0,
    }));
}

/** Replaces all members in one step, so that the class is never empty. Its options, access and waiting jobs stay. */
export async function setMembers(cups: CupsCall, name: string, members: readonly string[]): Promise<void> {
  const uris = members.map((member) => `ipp://localhost/printers/${encodeURIComponent(member)}`);
  const attribute = setOf("member-uris", tags.uri, uris);
  if (!attribute) return;
  const target = uri("printer-uri", `ipp://localhost/classes/${encodeURIComponent(name)}`);
  await cups(addModifyClass, [target], { tag: tags.printer, attributes: [attribute] });
}

export async function deleteQueue(cups: CupsCall, name: string): Promise<void> {
  await cups(deletePrinter, [queueUri(name)]);
}

/** A queue that hands the jobs of a class to a pool. */
export interface Forwarder {
  readonly name: string;
  /** Address of the pool. */
  readonly address: string;
  /** File of its driver; absent: raw. */
  readonly ppd?: string;
}

/** Adds such a queue, or sets it up again. Only root can print to it directly: the class decides who may print. */
export async function addForwarder(socket: string, { name, address, ppd }: Forwarder): Promise<void> {
  // A queue has one job at a time. If it waited for the end of each, one jam would stop the whole pool.
  const device = `${address}?waitjob=false&waitprinter=false`;
  const driver = ppd === undefined ? ["-m", "raw"] : ["-P", ppd];
  const args = [
    "-h",
    socket,
    "-p",
    name,
    "-E",
    "-v",
    device,
    ...driver,
    "-o",
    "printer-is-shared=false",
    "-u",
    "allow:root",
  ];
  try {
    await promisify(execFile)("lpadmin", args, {
      env: { PATH: "/usr/sbin:/usr/bin:/sbin:/bin" },
      timeout: lpadminTimeoutMs,
    });
  } catch (cause) {
    const { stderr = "" } = cause as { stderr?: string };
    throw new CupsRefused(stderr.trim().split("\n").at(-1) || "lpadmin failed", { isAnswer: true, cause });
  }
}
