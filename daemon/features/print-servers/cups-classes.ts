// Reads and changes the classes of a CUPS server. A class has no device and no driver: it hands each job to
// one of its member queues.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { keyword, numberOf, setOf, textOf, textsOf, uri } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { tags } from "#ipp-protocol/message.ts";
import { isClass, queueUri } from "./cups-queues.ts";
import { type CupsCall, CupsRefused } from "./cups-socket.ts";

export interface CupsClass {
  readonly name: string;
  readonly title: string;
  readonly members: readonly string[];
  readonly jobs: number;
}

/** CUPS operation codes that Quoin sends but does not serve. */
const deletePrinter = 0x4004;
const addModifyClass = 0x4006;
const lpadminTimeoutMs = 30_000;

export async function listCupsClasses(cups: CupsCall): Promise<readonly CupsClass[]> {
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

/**
 * Replaces all members of a CUPS class in one step, so that the class is never empty. The class keeps its
 * options, access rules and waiting jobs.
 */
export async function setClassMembers(
  cups: CupsCall,
  name: string,
  members: readonly string[],
): Promise<void> {
  const uris = members.map((member) => `ipp://localhost/printers/${encodeURIComponent(member)}`);
  const attribute = setOf("member-uris", tags.uri, uris);
  if (!attribute) return;
  const target = uri("printer-uri", `ipp://localhost/classes/${encodeURIComponent(name)}`);
  await cups(addModifyClass, [target], { tag: tags.printer, attributes: [attribute] });
}

export async function deleteQueue(cups: CupsCall, name: string): Promise<void> {
  await cups(deletePrinter, [queueUri(name)]);
}

/** A CUPS queue that forwards the jobs of a CUPS class to a printer pool on a Quoin box. */
export interface Forwarder {
  readonly name: string;
  /** The URI of the Quoin pool. */
  readonly address: string;
  /** The driver's PPD file. If absent, the queue is raw. */
  readonly ppd?: string;
}

/**
 * Adds or reconfigures the CUPS queue that forwards the jobs of a CUPS class to the box. Only root is allowed
 * to print to this queue directly, so other users must go through the class and its access rules.
 */
export async function addForwarder(socket: string, { name, address, ppd }: Forwarder): Promise<void> {
  // Do not wait for jobs to finish: a CUPS queue sends one job at a time, so one jam would block the whole
  // pool.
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
