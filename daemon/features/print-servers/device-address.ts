// Translates the device of a CUPS queue into the address by which a box prints to the same printer. Pure.

/** Reasons why a box cannot print there; each has its sentence. */
export type NoAddress =
  /** Plugged into the print server. */
  | "cable"
  /** The printer asks for a name or a password, and a box's records hold none. */
  | "password"
  /** Behind another print server, or a device that only its own program knows. */
  | "device"
  /** Announced by a name that has to be looked up. */
  | "announced"
  /** Behind the backend of linux-script.ts. */
  | "counted";

export type DeviceAddress = { readonly uri: string } | { readonly why: NoAddress };

const cables: readonly string[] = ["usb:", "parallel:", "serial:", "scsi:", "usblp:", "ippusb:"];
/** Languages that a printer's address can name; see uri-capabilities.ts. */
const takes: Readonly<Record<string, string>> = {
  "application/postscript": "POSTSCRIPT",
  "application/vnd.hp-PCL": "PCL",
  "application/vnd.hp-PCLXL": "PCLXL",
  "application/PCLm": "PCLM",
  "image/pwg-raster": "PWGRASTER",
  "image/urf": "URF",
  none: "RAW",
};

/** `writes`: format that the queue's driver makes, which proves what a printer takes that reports nothing; `none` for a raw queue. */
export function addressOfDevice(device: string, writes?: string): DeviceAddress {
  const uri = URL.parse(device);
  if (!uri) return { why: "device" };
  if (cables.includes(uri.protocol) || /^hp:\/(?:usb|par)\//i.test(device)) return { why: "cable" };
  if (uri.protocol === "quoin:") return { why: "counted" };
  if (uri.protocol === "dnssd:") return { why: "announced" };
  const language = takes[writes ?? ""];
  const query = language === undefined ? "" : `?takes=${language}`;
  if (uri.protocol === "hp:") return addressOfHp(uri, query);
  if (uri.hostname === "") return { why: "device" };
  const host = uri.port === "" ? uri.hostname : `${uri.hostname}:${uri.port}`;
  switch (uri.protocol) {
    // A user alone is the name that CUPS gives the printer, and no sign-in.
    case "lpd:":
      return { uri: `lpd://${host}${uri.pathname}${query}` };
    case "socket:":
      return uri.username === "" ? { uri: `socket://${host}${query}` } : { why: "password" };
    case "ipp:":
    case "ipps:":
    case "http:":
    case "https:":
      return uri.username === "" && uri.password === "" ? { uri: ippAddress(uri) } : { why: "password" };
    default:
      return { why: "device" };
  }
}

/** CUPS takes http: and https: for IPP, too, with their own ports. */
function ippAddress({ protocol, hostname, port, pathname }: URL): string {
  const [scheme, usual] = { "http:": ["ipp", "80"], "https:": ["ipps", "443"], "ipps:": ["ipps", ""] }[
    protocol
  ] ?? ["ipp", ""];
  const at = port === "" ? usual : port;
  return `${scheme}://${hostname}${at === "" ? "" : `:${at}`}${pathname}`;
}

/** hp:/net/LaserJet_400?ip=192.168.1.20&port=2 is the second socket of that address. */
function addressOfHp({ searchParams }: URL, query: string): DeviceAddress {
  const host = searchParams.get("ip") ?? searchParams.get("hostname");
  const port = Number(searchParams.get("port") ?? "1");
  if (host === null || !/^[\w.-]+$/.test(host) || !Number.isInteger(port)) return { why: "device" };
  return { uri: `socket://${host}${port > 1 ? `:${9099 + port}` : ""}${query}` };
}

/** The device as it may be shown: without its name and password. */
export const withoutPassword = (device: string): string => device.replace(/^([\w+.-]+:\/\/)[^/?#]*@/, "$1");
