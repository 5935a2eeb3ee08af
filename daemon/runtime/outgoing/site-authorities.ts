// Makes every outgoing TLS connection of the process trust the site's own certificate authorities: web, mail and directories.
// Printers and the other boxes are not concerned: they are known by certificates of their own.
import { readdirSync } from "node:fs";
import { getCACertificates, setDefaultCACertificates } from "node:tls";

/** Administrators of Debian and Ubuntu put authorities here, and `update-ca-certificates` adds them to the machine's list. */
const addedToMachine = "/usr/local/share/ca-certificates";

/** Node's own list, with `NODE_EXTRA_CA_CERTS`. undefined while it is the one in force. */
let builtIn: readonly string[] | undefined;
/** Certificates that were set and are not loaded yet. */
let pending: readonly string[] | undefined;

/** Sets the certificates (PEM) that are trusted beside the public authorities and the machine's. They replace those of an earlier call. */
export function setSiteAuthorities(certificates: readonly string[]): void {
  pending = certificates;
}

/** To be called before a TLS connection. Loading takes a tenth of a second and 12 MB, which a box that makes no connection is spared. */
export function loadSiteAuthorities(): void {
  if (pending === undefined) return;
  const own = [...(hasMachineAuthorities() ? getCACertificates("system") : []), ...pending];
  pending = undefined;
  if (own.length === 0 && builtIn === undefined) return;
  builtIn ??= getCACertificates("default");
  setDefaultCACertificates([...builtIn, ...own]);
}

function hasMachineAuthorities(): boolean {
  try {
    return readdirSync(addedToMachine).length > 0;
  } catch {
    return false;
  }
}
