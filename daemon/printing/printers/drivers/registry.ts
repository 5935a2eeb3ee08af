// Picks the driver for a printer's URI. To add a protocol, add an entry to `builtInSchemes`.
import path from "node:path";
import type { BoxId } from "#domain/ids.ts";
import type { KnownHabits } from "#domain/printers/printer-habits.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { Credentials } from "#ipp-protocol/http-login.ts";
import type { Clock } from "#runtime/clock.ts";
import { printerFault } from "#runtime/faults.ts";
import type { Guard } from "#runtime/outgoing/address-guard.ts";
import type { Random } from "#runtime/random.ts";
import type { AgentDeps } from "../snmp/agent.ts";
import type { SnmpAccess } from "../snmp/connection.ts";
import { withSnmpAgent } from "../snmp/driver-supplement.ts";
import { withColorAnswer } from "./color-answer.ts";
import { createCountedPrinter, isCountedPath } from "./counted.ts";
import type { PrinterDevice } from "./driver-interface.ts";
import { createFolderPrinter } from "./folder.ts";
import type { CertificateTrust } from "./ipp/certificate-pinning.ts";
import { createIppPrinter } from "./ipp/ipp.ts";
import { createLpdPrinter } from "./lpd/lpd.ts";
import { createRawPrinter } from "./raw/raw.ts";
import type { PrinterAddress } from "./raw/raw-connection.ts";
import { isSimulatedQuery, type SimulatedPrinters, simulatedScheme } from "./simulated.ts";
import { isCapabilityQuery } from "./uri-capabilities.ts";
import { createUsbPrinter, isUsbPath, isUsbQuery, type UsbPlaces } from "./usb/usb.ts";

export interface DeviceDeps {
  readonly clock: Clock;
  /** This box's id. If omitted, no printer on `localhost` counts as this box's own. */
  readonly box?: BoxId;
  /** Restricts the addresses that may be reached. If omitted, all are allowed. */
  readonly guard?: Guard;
  readonly trust: CertificateTrust;
  /** The simulated printers. Omitted unless the settings enable them; `simulated:` URIs are then refused. */
  readonly simulated?: SimulatedPrinters;
  /** The printer's habits, which its driver follows and adds to. If omitted, they last as long as the driver. */
  readonly habits?: KnownHabits;
  /** The format that an operator has chosen. The driver sends it even if the printer does not list it. */
  readonly format?: string;
  readonly login?: Credentials;
  /** Where to look for USB devices; defaults to Linux's standard paths. */
  readonly usb?: UsbPlaces;
  /** SNMP access to printers. If omitted, SNMP is not used. */
  readonly snmp?: { readonly access: SnmpAccess; readonly random: Random } & Pick<
    AgentDeps,
    "user" | "isOwnUser" | "isKnownBySnmp"
  >;
}

type Opener = (uri: URL, deps: DeviceDeps) => PrinterDevice;

/**
 * Reads the box id from a `localhost` printer's URI (ipp-usb or CUPS). It is needed because every box has its
 * own `localhost`.
 */
export const owningBoxOf = ({ hostname, search }: URL): string | undefined =>
  hostname === "localhost" ? /^\?box=([\w-]{1,64})$/.exec(search)?.[1] : undefined;

/**
 * Turns a URI that is valid at this box into one for the whole cluster, by adding the box id to `localhost`
 * URIs.
 */
export function toClusterUri(box: BoxId, uri: string): string {
  const parsed = URL.canParse(uri) ? new URL(uri) : undefined;
  return parsed?.hostname === "localhost" && parsed.search === "" ? `${uri}?box=${box}` : uri;
}

const rejectAsElsewhere = (): Promise<never> =>
  Promise.reject(printerFault("the printer is connected to another box", "never", "printer-elsewhere"));

/**
 * Validates a network URI and returns what is wrong with it, if anything. Passwords are refused, because URIs
 * are shown, logged and replicated.
 */
const checkNetworkUri = (uri: URL): string | undefined =>
  uri.hostname === ""
    ? "host"
    : uri.username !== "" || uri.password !== ""
      ? "password"
      : uri.hash !== "" ||
          (uri.search !== "" &&
            owningBoxOf(uri) === undefined &&
            !(isRawProtocol(uri) && isCapabilityQuery(uri.searchParams)))
        ? "query"
        : undefined;

/**
 * Validates an lpd: URI. The queue name is restricted because it is sent in a space-separated command (RFC
 * 1179 §2).
 */
const checkLpdUri = (uri: URL): string | undefined =>
  checkNetworkUri(uri) ?? (/^\/[\w.~-]{1,100}$/.test(uri.pathname) ? undefined : "queue");

/** Validates a socket: URI, which must not have a path. */
const checkSocketUri = (uri: URL): string | undefined =>
  checkNetworkUri(uri) ?? (uri.pathname === "" || uri.pathname === "/" ? undefined : "no-path");

const checkDirectoryUri = (uri: URL): string | undefined =>
  uri.host !== ""
    ? "host"
    : !uri.pathname.startsWith("/") || uri.pathname.length < 2
      ? "path"
      : uri.hash !== ""
        ? "query"
        : undefined;

/** Validates a usb: URI, so that no file other than a USB printer device is ever opened. */
const checkUsbUri = (uri: URL): string | undefined =>
  uri.host === "" && isUsbPath(uri.pathname)
    ? isUsbQuery(uri.search) && uri.hash === ""
      ? undefined
      : "query"
    : "usb";

/**
 * Validates a counted: URI, the address of a printer that the box knows only from another machine's print
 * log. The path names that machine (a print server or computer), and then the name that the printer has on
 * it.
 */
const checkCountedUri = (uri: URL): string | undefined =>
  uri.host === "" && isCountedPath(uri.pathname) && uri.search === "" ? undefined : "path";
const checkFolderUri = (uri: URL): string | undefined =>
  checkDirectoryUri(uri) ?? (uri.search === "" ? undefined : "query");
const checkSimulatedUri = (uri: URL): string | undefined =>
  checkDirectoryUri(uri) ?? (isSimulatedQuery(uri.searchParams) ? undefined : "query");

const defaultPorts: Readonly<Record<string, number>> = {
  "ipp:": 631,
  "ipps:": 631,
  "socket:": 9100,
  "lpd:": 515,
};

/** Host and port of a printer on the network, without the brackets that an IPv6 address has in a URI. */
const addressOf = (uri: URL): PrinterAddress => ({
  host: uri.hostname.replace(/^\[|\]$/g, ""),
  port: uri.port === "" ? (defaultPorts[uri.protocol] ?? 0) : Number(uri.port),
});

const isRawProtocol = ({ protocol }: URL): boolean => protocol === "socket:" || protocol === "lpd:";

const guardedAddressOf = (uri: URL, { guard }: DeviceDeps): PrinterAddress => ({
  ...addressOf(uri),
  ...(guard ? { guard } : {}),
});

interface Scheme {
  readonly wrong: (uri: URL) => string | undefined;
  readonly open: Opener;
}

const builtInSchemes: Readonly<Record<string, Scheme>> = {
  "ipp:": { wrong: checkNetworkUri, open: (uri, deps) => createIppPrinter(uri.href, deps) },
  "ipps:": { wrong: checkNetworkUri, open: (uri, deps) => createIppPrinter(uri.href, deps) },
  "socket:": {
    wrong: checkSocketUri,
    open: (uri, deps) =>
      createRawPrinter(guardedAddressOf(uri, deps), { ...deps, uriOptions: uri.searchParams }),
  },
  "lpd:": {
    wrong: checkLpdUri,
    open: (uri, deps) =>
      createLpdPrinter(guardedAddressOf(uri, deps), uri.pathname.slice(1), {
        ...deps,
        uriOptions: uri.searchParams,
      }),
  },
  "usb:": { wrong: checkUsbUri, open: (uri, deps) => createUsbPrinter(uri, deps) },
  "counted:": { wrong: checkCountedUri, open: (_, { clock }) => createCountedPrinter(clock) },
  "folder:": {
    wrong: checkFolderUri,
    open: (uri, deps) => createFolderPrinter(path.resolve(decodeURIComponent(uri.pathname)), deps),
  },
};

const schemesOf = (deps: DeviceDeps): Readonly<Record<string, Scheme>> => {
  const simulatedPrinters = deps.simulated;
  return simulatedPrinters
    ? {
        ...builtInSchemes,
        [simulatedScheme]: { wrong: checkSimulatedUri, open: (uri) => simulatedPrinters.open(uri) },
      }
    : builtInSchemes;
};

/**
 * The URI schemes that an operator can type in. `counted:` is left out, because such printers are created
 * only from print logs.
 */
const listTypeableSchemes = (schemes: Readonly<Record<string, Scheme>>): readonly string[] =>
  Object.keys(schemes).filter((each) => each !== "counted:");

/** RFC 8011 §5.1.6: a uri value has at most 1023 octets. */
const maxUriLength = 1023;

/**
 * Returns the device for a printer's URI, or a refusal. Its `detail` is scheme, host, path, no-path, queue,
 * usb, query, password, syntax, own-address, no-printer or other-port; `known` lists the schemes.
 */
export function openPrinter(uri: string, deps: DeviceDeps): PrinterDevice | Refusal {
  const schemes = schemesOf(deps);
  const refuseUri = (detail: string): Refusal =>
    badInput("uri", detail, { known: listTypeableSchemes(schemes).join(", ") });
  const parsed = uri.length <= maxUriLength && URL.canParse(uri) ? new URL(uri) : undefined;
  if (parsed === undefined) return refuseUri("syntax");
  const scheme = Object.hasOwn(schemes, parsed.protocol) ? schemes[parsed.protocol] : undefined;
  if (scheme === undefined) return refuseUri("scheme");
  const detail =
    scheme.wrong(parsed) ??
    (isDecodable(parsed.pathname) ? deps.guard?.refuses(addressOf(parsed), isRawProtocol(parsed)) : "path");
  if (detail !== undefined) return refuseUri(detail);
  const owner = owningBoxOf(parsed);
  if (owner === undefined) return withSnmp(withStatedColor(scheme.open(parsed, deps), parsed), parsed, deps);
  parsed.search = "";
  return owner === deps.box
    ? scheme.open(parsed, deps)
    : {
        capabilities: rejectAsElsewhere,
        status: rejectAsElsewhere,
        print: rejectAsElsewhere,
        recall: rejectAsElsewhere,
      };
}

/** Applies `color=yes` or `color=no` in the address of a printer that does not say whether it has colour. */
const withStatedColor = (device: PrinterDevice, { searchParams }: URL): PrinterDevice =>
  searchParams.has("color")
    ? withColorAnswer(device, async () => searchParams.get("color") !== "no")
    : device;

/**
 * Adds SNMP monitoring to a network printer. Among the printing protocols, only IPP reports why a printer has
 * stopped in a way that works for every make. With the others, SNMP supplies that information.
 */
function withSnmp(
  device: PrinterDevice,
  { hostname: host, protocol }: URL,
  { clock, snmp, guard }: DeviceDeps,
): PrinterDevice {
  if (snmp === undefined || host === "") return device;
  return withSnmpAgent(
    device,
    { host, reportsState: /^ipps?:$/.test(protocol) },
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
