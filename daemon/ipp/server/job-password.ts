// Reads `job-password` (PWG 5100.11), a PIN that the user types at the printer. Some clients send the SHA-256
// hash of the PIN instead of the PIN itself. The box hashes a plain PIN too, so that both forms give the same
// value.
import { createHash } from "node:crypto";
import type { Queue } from "#domain/printers/printing.ts";
import { findAttribute, outOfBand, textOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { type Group, tags } from "#ipp-protocol/message.ts";
import { type IppResponse, translated, unsupportedResponse } from "./responses.ts";

export const passwordEncryptions = ["none", "sha2-256"] as const;
/** Maximum length of a PIN: as many digits as a keypad accepts. */
export const maxJobPasswordLength = 16;
const hashBytes = 32;

/**
 * Says whether the queue accepts PINs. A queue in `tracked` mode prints every job at once, so the user has no
 * chance to type a PIN.
 */
export const takesPasswords = ({ mode }: Queue): boolean => mode !== "tracked";

/**
 * Reads a job's PIN as SHA-256 in hex; undefined if none was sent. If the PIN cannot be honoured the job is
 * refused, because it would otherwise print unattended.
 */
export function readJobPassword(operation: Group, queue: Queue): string | undefined | IppResponse {
  const attribute = findAttribute(operation, "job-password");
  if (attribute === undefined) return undefined;
  const [value] = attribute.values;
  const encryption = textOf(operation, "job-password-encryption") ?? "none";
  const octets =
    attribute.values.length === 1 && value?.tag === tags.octetString && value.value instanceof Uint8Array
      ? value.value
      : undefined;
  if (octets !== undefined && takesPasswords(queue)) {
    if (encryption === "none" && octets.length >= 1 && octets.length <= maxJobPasswordLength)
      return createHash("sha256").update(octets).digest("hex");
    if (encryption === "sha2-256" && octets.length === hashBytes) return Buffer.from(octets).toString("hex");
  }
  // Do not echo the PIN, because clients write responses to their logs.
  const echoed = [
    outOfBand("job-password", tags.unsupportedValue),
    ...[findAttribute(operation, "job-password-encryption") ?? []].flat(),
  ];
  return unsupportedResponse(statuses.attributesOrValuesNotSupported, echoed, translated("ipp.options.pin"));
}
