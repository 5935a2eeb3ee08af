// Lists the real third-party programs that tests run against, with their Debian packages.
import { accessSync, constants, existsSync, globSync } from "node:fs";
import { delimiter, join } from "node:path";
import { isQuickRun, leaveForRest } from "#test/runner/quick.ts";
import { etcdBinary } from "./etcd.ts";

/**
 * Maps each program to its Debian package. A test declares a program with `needs`; `npm run test:all --
 * --install` installs the missing ones.
 */
export const debianPackages = {
  "airscan-discover": "sane-airscan", // a client that discovers network scanners
  apache2: "apache2-bin", // a WebDAV server; this package does not start a service
  "avahi-daemon": "avahi-daemon", // the mDNS daemon through which ippeveprinter announces itself
  "avahi-browse": "avahi-utils", // a DNS-SD client
  bwrap: "bubblewrap", // the sandbox for helper programs, as on the appliance
  certtool: "gnutls-bin", // verifies certificates as CUPS's TLS library does
  certutil: "libnss3-tools", // installs a CA for Chromium to trust
  chromium: "chromium", // the full browser, because the headless shell does not support push notifications
  // renders the pages; the same engine as chromium, and a fifth cheaper
  "chromium-headless-shell": "chromium-headless-shell",
  cupsd: "cups", // a print server that acts as a printer; only the full package has the socket backend
  curl: "curl", // an independent TLS client
  dnsmasq: "dnsmasq-base", // a DNS server; this package does not start a service
  "dbus-daemon": "dbus", // the message bus that Avahi needs
  faketime: "faketime", // advances a daemon's clocks
  "heif-convert": "libheif-examples", // converts HEIC photos
  gs: "ghostscript", // the reference for measuring ink coverage
  ip: "iproute2", // configures network namespaces
  dovecot: "dovecot-imapd", // an IMAP server
  "submission-login": "dovecot-submissiond", // Dovecot's SMTP server for mail clients
  ippeveprinter: "cups-ipp-utils", // a printer that speaks IPP Everywhere
  ipptool: "cups-ipp-utils", // the conformance suites for our own server
  localc: "libreoffice-calc", // converts spreadsheets
  loimpress: "libreoffice-impress", // converts slides
  lomath: "libreoffice-math", // draws equations
  lp: "cups-client", // a standard print client
  lpadmin: "cups-client",
  "mkfs.xfs": "xfsprogs", // a file system that can simulate a power cut
  "named-checkzone": "bind9-utils", // validates our DNS records
  nft: "nftables", // a router that translates addresses
  openssl: "openssl", // creates third-party certificates
  "openprinting-ppds": "openprinting-ppds", // vendors' printer drivers
  pcscd: "pcscd", // the PC/SC card reader service
  pdftocairo: "poppler-utils", // writes PDF as GTK's programs do
  pdftopdf: "cups-filters", // what CUPS passes every PDF through
  pdftoppm: "poppler-utils", // renders large PDFs
  pdftotext: "poppler-utils",
  pebble: "pebble", // an ACME server
  "pebble-challtestsrv": "pebble", // the DNS server that pebble queries
  prlimit: "util-linux", // sets resource limits on helper programs
  rclone: "rclone", // a WebDAV server
  rsyslogd: "rsyslog", // a syslog server
  scanimage: "sane-utils", // a desktop scanning client
  python3: "python3", // provides a reader for Apple's property lists, and an FTP client
  "dist-packages/openpyxl": "python3-openpyxl", // reads Excel files, as pandas does
  "dist-packages/PyQt5/QtWebKit.abi3.so": "python3-pyqt5.qtwebkit", // a browser engine of 2016
  setpriv: "util-linux",
  slapd: "slapd", // an LDAP server
  ldapsearch: "ldap-utils", // with ldapwhoami, a copier that asks who signs in
  smbclient: "smbclient", // writes scans to users' folders
  smbd: "samba", // an SMB file server
  snmpd: "snmpd", // a printer's SNMP agent
  // converts text documents; chosen over the -nogui package because its launcher is the harder test of the
  // sandbox
  soffice: "libreoffice-writer",
  socat: "socat", // pseudo-terminals for serial readers
  strace: "strace", // injects failures into system calls
  tcpdump: "tcpdump", // shows what crosses a cable
  tesseract: "tesseract-ocr", // recognises the text of scans
  "tessdata/fra.traineddata": "tesseract-ocr-fra",
  tiff2pdf: "libtiff-tools", // converts scans for text recognition
  tinyproxy: "tinyproxy-bin", // an HTTP proxy; this package does not start a service
  tar: "tar", // unpacks the diagnostics archive
  unshare: "util-linux", // gives helper programs their own network namespace
  "vpcd-config": "vsmartcard-vpcd", // a virtual card reader for pcscd
  xfs_io: "xfsprogs",
  zbarimg: "zbar-tools", // reads QR codes
  "truetype/dejavu/DejaVuSansMono.ttf": "fonts-dejavu-core", // sets plain text
  // Substitutes for Microsoft's fonts.
  "truetype/crosextra/Caladea-Regular.ttf": "fonts-crosextra-caladea",
  "truetype/crosextra/Carlito-Regular.ttf": "fonts-crosextra-carlito",
  "truetype/liberation/LiberationSans-Regular.ttf": "fonts-liberation",
  "truetype/noto/NotoColorEmoji.ttf": "fonts-noto-color-emoji",
  // Fonts for names in other scripts, by their files.
  "truetype/noto/NotoSansTamil-Regular.ttf": "fonts-noto-core",
  "truetype/wqy/wqy-microhei.ttc": "fonts-wqy-microhei",
} as const;

/**
 * Returns the environment in which a program reads its time from libfaketime. The command `faketime` is not used: it
 * fails if a killed process with the same id has left its semaphore behind.
 */
export function preloadFaketime(): { readonly LD_PRELOAD: string } {
  const [library = ""] = globSync("/usr/lib/*/faketime/libfaketime.so.1");
  return { LD_PRELOAD: library };
}

export type Tool = keyof typeof debianPackages;

/** Returns the path of a program, font or Python module if it is installed. Also searches /usr/sbin, CUPS and Dovecot. */
export function toolPath(name: string): string | undefined {
  if (name.startsWith("truetype/")) return [join("/usr/share/fonts", name)].find(existsSync);
  if (name.startsWith("tessdata/")) return [join("/usr/share/tesseract-ocr/5", name)].find(existsSync);
  if (name.startsWith("dist-packages/")) return [join("/usr/lib/python3", name)].find(existsSync);
  const directories = [
    ...(process.env["PATH"] ?? "").split(delimiter),
    "/usr/sbin",
    "/sbin",
    "/usr/lib/cups/driver",
    "/usr/lib/cups/filter",
    "/usr/lib/dovecot",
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

/**
 * Returns a reason for node:test's `skip` if something is missing, or false. The run's closing line counts
 * these skips. In `npm test` everything counts as missing except a "window", which is jsdom there and Chromium
 * in every other run.
 */
export function needs(...requirements: readonly (Tool | "root" | "etcd" | "window")[]): string | false {
  if (isQuickRun) return requirements.some((want) => want !== "window") && leaveForRest();
  for (const want of requirements.map((each) => (each === "window" ? "chromium-headless-shell" : each))) {
    if (want === "root") {
      if (process.getuid?.() !== 0) return "needs root";
    } else if (want === "etcd") {
      if (etcdBinary() === undefined) return "needs etcd: npm run etcd";
    } else if (toolPath(want) === undefined) return `needs ${want}: apt-get install ${debianPackages[want]}`;
  }
  return false;
}
