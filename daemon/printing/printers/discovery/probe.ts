// Probes an address that a person typed: a host, an IP address, or a printer's URI. Tries the paths that printers use.
import type { Capabilities } from "../../../domain/printing.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import { isFault, type PrinterTrouble } from "../../../runtime/faults.ts";
import { type DeviceDeps, openPrinter } from "../drivers/registry.ts";

export interface ProbedAddress {
  readonly uri: string;
  /** Capabilities of the printer there; absent: none answered. */
  readonly printer?: Pick<Capabilities, "makeModel" | "color" | "duplex">;
  readonly trouble?: PrinterTrouble;
}

export type ProbeDeps = Pick<DeviceDeps, "clock" | "guard">;

/** Time limit while a page waits; a printer that wakes from sleep answers the next time. */
const limitMs = 4_000;

/**
 * The first path is that of IPP Everywhere; then those of HP, Xerox and Canon, Ricoh and Konica Minolta, and of print servers with one
 * printer.
 */
const paths = ["ipp/print", "ipp/printer", "ipp", "printer", ""];

/** The addresses to try, the likeliest first, in rounds; undefined: nothing that could be an address. */
export function candidates(typed: string): readonly (readonly string[])[] | undefined {
  const text = typed.trim().replace(/^https?:\/\//i, "");
  if (/^(socket|lpd):\/\//i.test(text))
    return URL.canParse(text) && new URL(text).hostname !== "" ? [[text]] : undefined;
  if (/^usb:/i.test(text)) return [[text]];
  if (/^ipps?:\/\//i.test(text)) {
    if (!URL.canParse(text)) return undefined;
    return new URL(text).pathname.length > 1 ? [[text]] : candidates(text.replace(/^ipps?:\/\//i, ""));
  }
  const bare = text.replace(/\/.*$/s, "");
  const host = /^[0-9a-f:]+:[0-9a-f:]*$/i.test(bare) && bare.split(":").length > 2 ? `[${bare}]` : bare;
  if (
    host === "" ||
    /[\s@?#]/.test(host) ||
    !URL.canParse(`http://${host}`) ||
    new URL(`http://${host}`).hostname === ""
  )
    return undefined;
  const both = (path: string): string[] => [`ipps://${host}/${path}`, `ipp://${host}/${path}`];
  const [first = "", ...others] = paths;
  // Older ones, which speak no IPP, take documents on a port of their own.
  const raw = new URL(`http://${host}`).port === "" ? [[`socket://${host}`]] : [];
  return [both(first), ...others.map(both), ...raw];
}

/** Tries a round at a time and ends with the first that prints; with TLS where both do. What said no is told, too. */
export async function probeAddress(
  rounds: readonly (readonly string[])[],
  deps: ProbeDeps,
): Promise<ProbedAddress[]> {
  const heard: ProbedAddress[] = [];
  let silent = false;
  for (const round of rounds) {
    // Nothing listens there for IPP at all: other paths are as silent.
    if (silent && round.every((uri) => /^ipps?:/.test(uri))) continue;
    const tried = await Promise.all(round.map((uri) => ask(uri, deps, rounds.length === 1)));
    const right = tried.find(({ printer }) => printer !== undefined);
    if (right) return [right];
    heard.push(...tried);
    silent ||= tried.every(({ trouble }) => trouble === "printer-unreachable");
  }
  return heard;
}

/** `named`: a person gave this very address as a printer's, so one that takes a connection and says nothing is believed to be one. */
async function ask(uri: string, deps: ProbeDeps, named: boolean): Promise<ProbedAddress> {
  // The certificate is held to once the printer is added: nothing is sent yet.
  const device = openPrinter(uri, {
    ...deps,
    trust: { accept: async () => true, forget: async () => undefined },
  });
  if (isRefusal(device)) return { uri, trouble: "printer-unreachable" };
  try {
    const { makeModel, color, duplex, askedAt } = await device.capabilities(deps.clock.timeout(limitMs));
    if (askedAt === 0 && !named) return { uri, trouble: "printer-unreachable" };
    return { uri, printer: { makeModel, color, duplex } };
  } catch (error) {
    if (!isFault(error)) throw error;
    return { uri, trouble: error.trouble ?? "printer-unreachable" };
  }
}
