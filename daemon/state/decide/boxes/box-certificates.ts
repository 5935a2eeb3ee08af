// Keeps the certificates in a box's record: the one that it presents, its next one, and those that are
// revoked.
import type { BoxRecord, BoxRole } from "#domain/boxes/box.ts";

/** A certificate is valid for a year and is renewed once in that time, or more often if a response gets lost. */
export const maxSerials = 32;

/** Returns what a box's list of revoked certificates becomes when all its present ones are revoked too. */
export const listRevokedSerials = ({ serials = [], revoked = [] }: BoxRecord): readonly string[] =>
  [...new Set([...serials, ...revoked])].slice(0, 2 * maxSerials);

/**
 * The previous certificate stays valid until the box confirms the new one, because the response that carries
 * the new one can get lost, even several times.
 */
export function toRenewedCertificateFields(
  before: BoxRecord,
  { fingerprint, serial }: { fingerprint: string; serial: string },
): Partial<BoxRecord> {
  const serials = [serial, ...(before.serials ?? [])].slice(0, maxSerials);
  return {
    serials,
    ...(before.fingerprint === undefined ? { fingerprint } : { nextFingerprint: fingerprint }),
  };
}

export function withConfirmedCertificate(before: BoxRecord, shows: string | undefined): BoxRecord {
  const { nextFingerprint, ...rest } = before;
  return shows !== undefined && shows === nextFingerprint ? { ...rest, fingerprint: shows } : before;
}

/** A demoted voter's certificates are revoked, since they would give access to etcd until they expire. */
export function withRole(box: BoxRecord, role: BoxRole): BoxRecord {
  if (box.role !== "voter" || role === "voter") return { ...box, role };
  const { promoted: _promoted, serials = [], ...rest } = box;
  return { ...rest, serials, role, revoked: listRevokedSerials(box) };
}
