// Programs that tests use as real peers, and the Debian packages that bring them.
import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";
import { etcdBinary } from "./etcd.ts";

/** Program → Debian package. A test asks for a program by needs(); `npm test` as root installs what is missing. */
export const debianPackages = {
  "airscan-discover": "sane-airscan", // how computers reach scanners on the network
  apache2: "apache2-bin", // files by WebDAV; without the service that would start by itself
  "avahi-daemon": "avahi-daemon", // ippeveprinter announces itself through it
  "avahi-browse": "avahi-utils", // what a neighbour finds on the network
  bwrap: "bubblewrap", // what helper programs are confined with, as on the appliance
  certutil: "libnss3-tools", // an authority that Chromium is to trust
  chromium: "chromium", // the whole browser, for messages on devices: its shell takes none
  "chromium-headless-shell": "chromium-headless-shell", // the pages, as people see them; the same engine as chromium, a fifth cheaper
  cupsd: "cups", // the most common print server, as a printer; its socket backend comes with the whole package
  curl: "curl", // TLS as other programs see it
  dnsmasq: "dnsmasq-base", // a name server of the site; without the service
  "dbus-daemon": "dbus", // Avahi's bus
  faketime: "faketime", // a daemon whose clocks are moved on
  "heif-convert": "libheif-examples", // phones' pictures
  gs: "ghostscript", // the peer that measures ink
  ip: "iproute2", // the loopback of a network namespace
  dovecot: "dovecot-imapd", // a mailbox
  ippeveprinter: "cups-ipp-utils", // a printer that speaks IPP Everywhere
  ipptool: "cups-ipp-utils", // the conformance suites for our own server
  localc: "libreoffice-calc", // spreadsheets
  loimpress: "libreoffice-impress", // slides
  lp: "cups-client", // what people print with
  lpadmin: "cups-client",
  "mkfs.xfs": "xfsprogs", // a file system whose power can be cut
  "named-checkzone": "bind9-utils", // a name server's opinion of our records
  openssl: "openssl", // certificates that are not made by us
  "openprinting-ppds": "openprinting-ppds", // the makers' own drivers
  pcscd: "pcscd", // serves card readers
  pdftoppm: "poppler-utils", // the large-document engine
  pebble: "pebble", // an ACME server
  "pebble-challtestsrv": "pebble", // the DNS it asks
  prlimit: "util-linux", // limits on helper programs
  rsyslogd: "rsyslog", // the site's log server
  scanimage: "sane-utils", // what scans on a computer
  python3: "python3", // its reader of Apple's property lists, and its FTP client
  setpriv: "util-linux",
  slapd: "slapd", // a directory of people
  smbclient: "smbclient", // what puts scans into people's folders
  smbd: "samba", // a file server
  snmpd: "snmpd", // a printer's SNMP agent
  soffice: "libreoffice-writer", // letters; not its -nogui kind, for this one has a starter that wants more of its sandbox
  socat: "socat", // pseudo-terminals for serial readers
  strace: "strace", // system calls that are made to fail
  tiff2pdf: "libtiff-tools", // scans of several pages
  tinyproxy: "tinyproxy-bin", // a site's proxy; without the service
  tar: "tar", // what unpacks the diagnostics
  unshare: "util-linux", // a network of their own for helpers
  "vpcd-config": "vsmartcard-vpcd", // a virtual card reader for pcscd
  xfs_io: "xfsprogs",
} as const;

export type Tool = keyof typeof debianPackages;

/** Path of the program, if it is here. /usr/sbin and the drivers of CUPS are searched as well. */
export function toolPath(name: string): string | undefined {
  const directories = [
    ...(process.env["PATH"] ?? "").split(delimiter),
    "/usr/sbin",
    "/sbin",
    "/usr/lib/cups/driver",
  ];
  return directories
    .filter((directory) => directory.startsWith("/"))
    .map((directory) => join(directory, name))
    .find(isProgram);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/** Reason for node:test's `skip`, or false. Every such skip is counted in the closing line. */
export function needs(...wanted: readonly (Tool | "root" | "etcd")[]): string | false {
  for (const want of wanted) {
    if (want === "root") {
      if (process.getuid?.() !== 0) return "needs root";
    } else if (want === "etcd") {
      if (etcdBinary() === undefined) return "needs etcd: npm run etcd";
    } else if (toolPath(want) === undefined) return `needs ${want}: apt-get install ${debianPackages[want]}`;
  }
  return false;
}
