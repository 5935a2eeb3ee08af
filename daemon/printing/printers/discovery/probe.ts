// Probes an address that a person typed: a host, an IP address, or a printer's URI. Tries the paths that
// printers use.
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { isRefusal } from "#domain/refusal.ts";
import { isFault, type PrinterTrouble } from "#runtime/faults.ts";
import { trustWithoutPinning } from "../drivers/ipp/certificate-pinning.ts";
import { type DeviceDeps, openPrinter } from "../drivers/registry.ts";

export interface ProbedAddress {
  readonly uri: string;
  /** The capabilities of the printer at this URI; absent if none responded. */
  readonly printer?: Pick<Capabilities, "makeModel" | "color" | "duplex">;
  readonly trouble?: PrinterTrouble;
  /** Set if something accepts connections on the raw port without saying what it is. */
  readonly isSilent?: true;
}

export type ProbeDeps = Pick<DeviceDeps, "clock" | "guard">;

/**
 * Timeout per probe, short because a web page is waiting. A printer that was asleep responds to the next
 * attempt.
 */
const probeTimeoutMs = 4_000;

/**
 * The URI paths to try. IPP Everywhere's path comes first. Then come the paths used by HP, Xerox and Canon,
 * by Ricoh and Konica Minolta, and by single-printer print servers.
 */
const paths = ["ipp/print", "ipp/printer", "ipp", "printer", ""];

/** Lists the URIs to try, in rounds with the likeliest first; undefined if the text cannot be an address. */
export function listCandidateUris(typed: string): readonly (readonly string[])[] | undefined {
  const text = typed.trim().replace(/^https?:\/\//i, "");
  if (/^(socket|lpd):\/\//i.test(text))
    return URL.canParse(text) && new URL(text).hostname !== "" ? [[text]] : undefined;
  if (/^usb:/i.test(text)) return [[text]];
  if (/^ipps?:\/\//i.test(text)) {
    if (!URL.canParse(text)) return undefined;
    return new URL(text).pathname.length > 1 ? [[text]] : listCandidateUris(text.replace(/^ipps?:\/\//i, ""));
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
  const withBothSchemes = (path: string): string[] => [`ipps://${host}/${path}`, `ipp://${host}/${path}`];
  const [first = "", ...others] = paths;
  // Older printers without IPP accept documents on a raw socket port.
  const raw = new URL(`http://${host}`).port === "" ? [[`socket://${host}`]] : [];
  return [withBothSchemes(first), ...others.map(withBothSchemes), ...raw];
}

/**
 * Tries the groups of candidate URIs one group at a time, and returns the first printer found, preferring
 * TLS. If none is found, returns all the failed attempts.
 */
export async function probeAddress(
  rounds: readonly (readonly string[])[],
  deps: ProbeDeps,
): Promise<ProbedAddress[]> {
  const failures: ProbedAddress[] = [];
  let isUnreachable = false;
  for (const round of rounds) {
    // Nothing is listening for IPP on this host, so skip the other IPP paths.
    if (isUnreachable && round.every((uri) => /^ipps?:/.test(uri))) continue;
    const tried = await Promise.all(round.map((uri) => probeUri(uri, deps, rounds.length === 1)));
    const found = tried.find(({ printer }) => printer !== undefined);
    if (found) return [found];
    failures.push(...tried);
    isUnreachable ||= tried.every(({ trouble }) => trouble === "printer-unreachable");
  }
  return failures;
}

/**
 * Probes one URI. `isExplicit` means that a person typed exactly this URI, so a device that accepts the
 * connection but reports nothing is assumed to be a printer.
 */
async function probeUri(uri: string, deps: ProbeDeps, isExplicit: boolean): Promise<ProbedAddress> {
  const device = openPrinter(uri, { ...deps, trust: trustWithoutPinning });
  if (isRefusal(device)) return { uri, trouble: "printer-unreachable" };
  try {
    const { makeModel, color, duplex, askedAt } = await device.capabilities(
      deps.clock.timeout(probeTimeoutMs),
    );
    if (askedAt === 0 && !isExplicit) return { uri, trouble: "printer-unreachable", isSilent: true };
    return { uri, printer: { makeModel, color, duplex } };
  } catch (error) {
    if (!isFault(error)) throw error;
    return { uri, trouble: error.trouble ?? "printer-unreachable" };
  }
}
