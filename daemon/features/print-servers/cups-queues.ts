// Reads the queues of a CUPS server. What it answers lacks passwords; these are in its printers.conf alone, which root can read.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { keyword, numberOf, textOf, uri } from "../../ipp-protocol/build.ts";
import { operations } from "../../ipp-protocol/codes.ts";
import { type Group, tags } from "../../ipp-protocol/message.ts";
import type { CupsCall } from "./cups-socket.ts";
import { withoutPassword } from "./device-address.ts";

export interface CupsQueue {
  readonly name: string;
  /** Device as CUPS shows it: without its password. */
  readonly shown: string;
  /** Device with its password. Absent where CUPS has not written it to its file yet. */
  readonly device?: string;
  readonly title: string;
  readonly location: string;
  readonly jobs: number;
}

/** printer-state of a queue that is printing, or trying to. */
const processing = 4;
const stopped = 5;
/** CUPS-Add-Modify-Printer. No box answers it, so that it is not among the operations of the protocol's table. */
const addModifyPrinter = 0x4003;

const asked = keyword(
  "requested-attributes",
  "printer-name",
  "printer-type",
  "device-uri",
  "printer-info",
  "printer-location",
  "queued-job-count",
  "printer-state",
);

/** Says whether these attributes are a class's. CUPS lists classes among its queues, with the device `file:///dev/null`. */
export const isClass = (group: Group): boolean => ((numberOf(group, "printer-type") ?? 0) & 1) === 1;

/** Lists the server's queues by name, without its classes. */
export async function cupsQueues(cups: CupsCall, directory: string): Promise<readonly CupsQueue[]> {
  const groups = await cups(operations.cupsGetPrinters, [asked]);
  const text = await readFile(join(directory, "printers.conf"), "utf8");
  const devices = devicesIn(text);
  return groups
    .filter((group) => group.tag === tags.printer && !isClass(group))
    .flatMap((group) => queueIn(group, devices))
    .toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
}

function queueIn(group: Group, devices: ReadonlyMap<string, string>): readonly CupsQueue[] {
  const name = textOf(group, "printer-name");
  const shown = textOf(group, "device-uri");
  if (name === undefined || shown === undefined) return [];
  const device = devices.get(name);
  return [
    {
      name,
      shown,
      ...(device !== undefined && withoutPassword(device) === withoutPassword(shown) ? { device } : {}),
      title: textOf(group, "printer-info") ?? "",
      location: textOf(group, "printer-location") ?? "",
      jobs: numberOf(group, "queued-job-count") ?? 0,
    },
  ];
}

/** Device of each queue in printers.conf. CUPS writes # as \#. */
export function devicesIn(text: string): ReadonlyMap<string, string> {
  const devices = new Map<string, string>();
  let queue = "";
  for (const line of text.split("\n")) {
    const [, begins] = /^<(?:Default)?Printer (.+)>$/.exec(line) ?? [];
    const [, device] = /^DeviceURI (.+)$/.exec(line) ?? [];
    if (begins !== undefined) queue = begins;
    if (device !== undefined) devices.set(queue, device.replaceAll("\\#", "#"));
  }
  return devices;
}

export const queueUri = (name: string) =>
  uri("printer-uri", `ipp://localhost/printers/${encodeURIComponent(name)}`);

/** Changes the device of a queue and nothing else. A job that is printing begins again at the new one. */
export async function setDevice(cups: CupsCall, name: string, device: string): Promise<void> {
  const attributes = [uri("device-uri", device)];
  await cups(addModifyPrinter, [queueUri(name)], { tag: tags.printer, attributes });
}

/** Has a queue keep its jobs back, or print them again. */
export async function setPaused(cups: CupsCall, name: string, paused: boolean): Promise<void> {
  await cups(paused ? operations.pausePrinter : operations.resumePrinter, [queueUri(name)]);
}

/** Says whether a queue is printing, or trying to. */
export const isPrinting = async (cups: CupsCall, name: string): Promise<boolean> =>
  (await stateOf(cups, name)) === processing;

/** Says whether a queue keeps its jobs back. */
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
