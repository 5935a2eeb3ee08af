// Opens a TLS connection to a box. Before anything is sent, the box's certificate must either be signed by an
// authority that this machine trusts, or match the fingerprint that the user gave.
import { isIP, type Socket } from "node:net";
import { connect } from "node:tls";
import { Fault } from "#runtime/faults.ts";

/** No authority vouches for the box's certificate, and its fingerprint is not the one that was given. */
export class UnknownCertificate extends Fault {
  readonly where: string;
  readonly fingerprint: string;
  constructor(where: string, fingerprint: string) {
    super("not-running", `${where}: ${fingerprint}`, { retry: "never" });
    this.where = where;
    this.fingerprint = fingerprint;
  }
}

/**
 * Connects by TLS. Rejects with `UnknownCertificate` unless the certificate matches `pinned` or, without a
 * pin, a known authority.
 */
export function connectSecurely(url: URL, pinned: string | undefined, timeoutMs: number): Promise<Socket> {
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const name = isIP(host) === 0 ? { servername: host } : {};
  return new Promise((resolve, reject) => {
    const socket = connect({ host, port: Number(url.port || "443"), ...name, rejectUnauthorized: false });
    socket.setTimeout(timeoutMs, () => socket.destroy(new Error("no answer in time")));
    socket.once("error", reject);
    socket.once("secureConnect", () => {
      const { fingerprint256 = "" } = socket.getPeerCertificate();
      const isKnown =
        pinned === undefined
          ? socket.authorized
          : normalizeFingerprint(pinned) === normalizeFingerprint(fingerprint256);
      socket.setTimeout(0);
      socket.off("error", reject);
      if (isKnown) return resolve(socket);
      socket.destroy();
      reject(new UnknownCertificate(url.origin, fingerprint256));
    });
  });
}

/** Normalises a fingerprint, which browsers show with colons and in upper or lower case. */
const normalizeFingerprint = (fingerprint: string): string =>
  fingerprint.replaceAll(/[^\da-f]/gi, "").toLowerCase();
