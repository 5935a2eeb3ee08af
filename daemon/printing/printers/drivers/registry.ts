// Finds the driver for a printer's address. A new protocol is a new line here.
import path from "node:path";
import type { BoxId } from "../../../domain/ids.ts";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { Random } from "../../../runtime/random.ts";
import type { AgentDeps } from "../snmp/agent.ts";
import { besideSnmp } from "../snmp/companion.ts";
import type { SnmpAccess } from "../snmp/line.ts";
import type { PrinterDevice } from "./contract.ts";
import { createCountedPrinter, isCountedPath } from "./counted.ts";
import { createFolderPrinter } from "./folder.ts";
import type { Guard } from "../../../runtime/outgoing/guard.ts";
import { createIppPrinter } from "./ipp.ts";
import { createLpdPrinter } from "./lpd.ts";
import { createRawPrinter } from "./raw.ts";
import type { Address } from "./raw-wire.ts";
import { isSaid } from "./uri-capabilities.ts";
import { isSimulatedQuery, type SimulatedPrinters, simulatedScheme } from "./simulated.ts";
import type { CertificateTrust } from "./trust.ts";
import { createUsbPrinter, isUsbPath, isUsbQuery, type UsbPlaces } from "./usb.ts";

export interface DeviceDeps {
  readonly clock: Clock;
  /** Absent: it has no printers of its own. */
  readonly box?: BoxId;
  /** Absent: every address is allowed. */
  readonly guard?: Guard;
  readonly trust: CertificateTrust;
  /** Absent: the settings enable none, and no address is theirs. */
  readonly simulated?: SimulatedPrinters;
  /** Absent: where Linux has them. */
  readonly usb?: UsbPlaces;
  /** Absent: no printer is asked by SNMP. */
  readonly snmp?: { readonly access: SnmpAccess; readonly random: Random } & Pick<
    AgentDeps,
    "user" | "isOwnUser"
  >;
}

type Opener = (uri: URL, deps: DeviceDeps) => PrinterDevice;

/** Each box has a `localhost` of its own, so the address of a printer there tells whose it is: one that ipp-usb or CUPS serves. */
const ownerOf = ({ hostname, search }: URL): string | undefined =>
  hostname === "localhost" ? /^\?box=([\w-]{1,64})$/.exec(search)?.[1] : undefined;

/** Address for all boxes, made from one that is valid at this box. */
export function addressFrom(box: BoxId, uri: string): string {
  const at = URL.canParse(uri) ? new URL(uri) : undefined;
  return at?.hostname === "localhost" && at.search === "" ? `${uri}?box=${box}` : uri;
}

const elsewhere = (): Promise<never> =>
  Promise.reject(
    new Fault("printer-failed", "the printer is connected to another box", {
      retry: "never",
      trouble: "printer-elsewhere",
    }),
  );

/**
 * Checks an address on the network, names and numbers of hosts only: a URI is shown, logged and replicated, so a password has no place in
 * it.
 */
const network = (uri: URL): string | undefined =>
  uri.hostname === ""
    ? "host"
    : uri.username !== "" || uri.password !== ""
      ? "password"
      : uri.hash !== "" ||
          (uri.search !== "" && ownerOf(uri) === undefined && !(isBare(uri) && isSaid(uri.searchParams)))
        ? "query"
        : undefined;

/** Checks an address with a queue, whose name is sent in a line of words (RFC 1179 §2). */
const queue = (uri: URL): string | undefined =>
  network(uri) ?? (/^\/[\w.~-]{1,100}$/.test(uri.pathname) ? undefined : "queue");

/** A bare connection leads nowhere but to the port. */
const socket = (uri: URL): string | undefined =>
  network(uri) ?? (uri.pathname === "" || uri.pathname === "/" ? undefined : "no-path");

const directory = (uri: URL): string | undefined =>
  uri.host !== ""
    ? "host"
    : !uri.pathname.startsWith("/") || uri.pathname.length < 2
      ? "path"
      : uri.hash !== ""
        ? "query"
        : undefined;

/** No other file is ever opened. */
const usb = (uri: URL): string | undefined =>
  uri.host === "" && isUsbPath(uri.pathname)
    ? isUsbQuery(uri.search) && uri.hash === ""
      ? undefined
      : "query"
    : "usb";

/** Print server or computer, and its name for the printer. */
const counted = (uri: URL): string | undefined =>
  uri.host === "" && isCountedPath(uri.pathname) && uri.search === "" ? undefined : "path";
const folder = (uri: URL): string | undefined => directory(uri) ?? (uri.search === "" ? undefined : "query");
const simulated = (uri: URL): string | undefined =>
  directory(uri) ?? (isSimulatedQuery(uri.searchParams) ? undefined : "query");

const usualPorts: Readonly<Record<string, number>> = {
  "ipp:": 631,
  "ipps:": 631,
  "socket:": 9100,
  "lpd:": 515,
};

/** Host and port of a printer on the network, without the brackets that an IPv6 address has in a URI. */
const addressOf = (uri: URL): Address => ({
  host: uri.hostname.replace(/^\[|\]$/g, ""),
  port: uri.port === "" ? (usualPorts[uri.protocol] ?? 0) : Number(uri.port),
});

const isBare = ({ protocol }: URL): boolean => protocol === "socket:" || protocol === "lpd:";

const guarded = (uri: URL, { guard }: DeviceDeps): Address => ({
  ...addressOf(uri),
  ...(guard ? { guard } : {}),
});

interface Scheme {
  readonly wrong: (uri: URL) => string | undefined;
  readonly open: Opener;
}

const builtInSchemes: Readonly<Record<string, Scheme>> = {
  "ipp:": { wrong: network, open: (uri, deps) => createIppPrinter(uri.href, deps) },
  "ipps:": { wrong: network, open: (uri, deps) => createIppPrinter(uri.href, deps) },
  "socket:": {
    wrong: socket,
    open: (uri, deps) => createRawPrinter(guarded(uri, deps), { ...deps, said: uri.searchParams }),
  },
  "lpd:": {
    wrong: queue,
    open: (uri, deps) =>
      createLpdPrinter(guarded(uri, deps), uri.pathname.slice(1), { ...deps, said: uri.searchParams }),
  },
  "usb:": { wrong: usb, open: (uri, deps) => createUsbPrinter(uri, deps) },
  "counted:": { wrong: counted, open: (_, { clock }) => createCountedPrinter(clock) },
  "folder:": {
    wrong: folder,
    open: (uri, deps) => createFolderPrinter(path.resolve(decodeURIComponent(uri.pathname)), deps),
  },
};

const schemesOf = (deps: DeviceDeps): Readonly<Record<string, Scheme>> => {
  const played = deps.simulated;
  return played
    ? { ...builtInSchemes, [simulatedScheme]: { wrong: simulated, open: (uri) => played.open(uri) } }
    : builtInSchemes;
};

/** Schemes that people type: a counted printer comes from a log. */
const typed = (schemes: Readonly<Record<string, Scheme>>): readonly string[] =>
  Object.keys(schemes).filter((each) => each !== "counted:");

/** RFC 8011 §5.1.6: a uri value has at most 1023 octets. */
const longestUri = 1023;

/** The device behind a printer's URI, or why there is none: `detail` is scheme, host, path, no-path, queue, usb, query, password, syntax, own-address, no-printer or other-port; `known` the schemes. */
export function openPrinter(uri: string, deps: DeviceDeps): PrinterDevice | Refusal {
  const schemes = schemesOf(deps);
  const wrong = (detail: string): Refusal =>
    refuse("bad-input", { field: "uri", detail, known: typed(schemes).join(", ") });
  const parsed = uri.length <= longestUri && URL.canParse(uri) ? new URL(uri) : undefined;
  if (parsed === undefined) return wrong("syntax");
  const scheme = Object.hasOwn(schemes, parsed.protocol) ? schemes[parsed.protocol] : undefined;
  if (scheme === undefined) return wrong("scheme");
  const detail =
    scheme.wrong(parsed) ??
    (isDecodable(parsed.pathname) ? deps.guard?.refuses(addressOf(parsed), isBare(parsed)) : "path");
  if (detail !== undefined) return wrong(detail);
  const owner = ownerOf(parsed);
  if (owner === undefined) return withAgent(scheme.open(parsed, deps), parsed, deps);
  parsed.search = "";
  return owner === deps.box
    ? scheme.open(parsed, deps)
    : { capabilities: elsewhere, status: elsewhere, print: elsewhere, recall: elsewhere };
}

/** Adds the SNMP agent that a printer on the network has at the same address. Only IPP tells why a printer stopped whatever its make. */
function withAgent(
  device: PrinterDevice,
  { hostname: host, protocol }: URL,
  { clock, snmp, guard }: DeviceDeps,
): PrinterDevice {
  if (snmp === undefined || host === "") return device;
  return besideSnmp(
    device,
    { host, tellsState: /^ipps?:$/.test(protocol) },
    { clock, ...snmp, ...(guard ? { guard } : {}) },
  );
}

function isDecodable(pathname: string): boolean {
  try {
    return !decodeURIComponent(pathname).includes("\0");
  } catch {
    return false;
  }
}
