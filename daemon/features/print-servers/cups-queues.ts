// Reads the queues of a CUPS server. CUPS omits passwords from device URIs, so those are read from
// printers.conf, which needs root.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { keyword, numberOf, textOf, uri } from "#ipp-protocol/build.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { type Group, tags } from "#ipp-protocol/message.ts";
import type { CupsCall } from "./cups-socket.ts";
import { withoutPassword } from "./device-address.ts";

export interface CupsQueue {
  readonly name: string;
  /** The device URI as CUPS reports it, without the password. */
  readonly shown: string;
  /** The full device URI including the password. Absent if CUPS has not written it to printers.conf yet. */
  readonly device?: string;
  readonly title: string;
  readonly location: string;
  readonly jobs: number;
}

/** printer-state of a queue that is printing, or trying to. */
const processing = 4;
const stopped = 5;
/** CUPS-Add-Modify-Printer. Quoin does not serve it, so it is not in our table of IPP operations. */
const addModifyPrinter = 0x4003;

const requestedAttributes = keyword(
  "requested-attributes",
  "printer-name",
  "printer-type",
  "device-uri",
  "printer-info",
  "printer-location",
  "queued-job-count",
  "printer-state",
);

/**
 * Says whether these IPP attributes describe a CUPS class (a set of queues that share jobs). CUPS lists
 * classes among its queues, with the device `file:///dev/null`.
 */
export const isClass = (group: Group): boolean => ((numberOf(group, "printer-type") ?? 0) & 1) === 1;

/** Lists the server's queues by name, without its classes. */
export async function listCupsQueues(cups: CupsCall, directory: string): Promise<readonly CupsQueue[]> {
  const groups = await cups(operations.cupsGetPrinters, [requestedAttributes]);
  const text = await readFile(join(directory, "printers.conf"), "utf8");
  const devices = parseDeviceUris(text);
  return groups
    .filter((group) => group.tag === tags.printer && !isClass(group))
    .flatMap((group) => toCupsQueue(group, devices))
    .toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}

function toCupsQueue(group: Group, devices: ReadonlyMap<string, string>): readonly CupsQueue[] {
  const name = textOf(group, "printer-name");
  const reportedUri = textOf(group, "device-uri");
  if (name === undefined || reportedUri === undefined) return [];
  const device = devices.get(name);
  return [
    {
      name,
      shown: reportedUri,
      ...(device !== undefined && withoutPassword(device) === withoutPassword(reportedUri) ? { device } : {}),
      title: textOf(group, "printer-info") ?? "",
      location: textOf(group, "printer-location") ?? "",
      jobs: numberOf(group, "queued-job-count") ?? 0,
    },
  ];
}

/** Parses each queue's device URI from printers.conf, where CUPS escapes # as \#. */
export function parseDeviceUris(text: string): ReadonlyMap<string, string> {
  const devices = new Map<string, string>();
  let queue = "";
  for (const line of text.split("\n")) {
    const [, sectionName] = /^<(?:Default)?Printer (.+)>$/.exec(line) ?? [];
    const [, device] = /^DeviceURI (.+)$/.exec(line) ?? [];
    if (sectionName !== undefined) queue = sectionName;
    if (device !== undefined) devices.set(queue, device.replaceAll("\\#", "#"));
  }
  return devices;
}

export const queueUri = (name: string) =>
  uri("printer-uri", `ipp://localhost/printers/${encodeURIComponent(name)}`);

/** Changes only a queue's device URI. A job that is printing restarts on the new device. */
export async function setDevice(cups: CupsCall, name: string, device: string): Promise<void> {
  const attributes = [uri("device-uri", device)];
  await cups(addModifyPrinter, [queueUri(name)], { tag: tags.printer, attributes });
}

/** Pauses or resumes a queue. */
export async function setPaused(cups: CupsCall, name: string, paused: boolean): Promise<void> {
  await cups(paused ? operations.pausePrinter : operations.resumePrinter, [queueUri(name)]);
}

/** Says whether a queue is printing, or trying to. */
export const isPrinting = async (cups: CupsCall, name: string): Promise<boolean> =>
  (await stateOf(cups, name)) === processing;

/** Says whether a queue is paused. */
export const isPaused = async (cups: CupsCall, name: string): Promise<boolean> =>
  (await stateOf(cups, name)) === stopped;

async function stateOf(cups: CupsCall, name: string): Promise<number | undefined> {
  const groups = await cups(operations.getPrinterAttributes, [
    queueUri(name),
    keyword("requested-attributes", "printer-state"),
  ]);
  const printer = groups.find(({ tag }) => tag === tags.printer);
  return numberOf(printer, "printer-state");
}
