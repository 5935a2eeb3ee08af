// Reads `job-password` (PWG 5100.11): a PIN that is typed where the job is printed. Careful clients send its SHA-256 instead, so the box
// hashes that, and both are one PIN.
import { createHash } from "node:crypto";
import type { Queue } from "../../domain/printing.ts";
import { type Answer, unsupported } from "./answer.ts";
import { find, outOfBand, textOf } from "../../ipp-protocol/build.ts";
import { statuses } from "../../ipp-protocol/codes.ts";
import { type Group, tags } from "../../ipp-protocol/message.ts";

export const passwordEncryptions = ["none", "sha2-256"] as const;
/** Longest PIN: the digits that a keypad takes. */
export const longestPassword = 16;
const hashBytes = 32;

/** Says whether the queue takes PINs: where every job prints by itself there is no place to type one. */
export const takesPasswords = ({ mode }: Queue): boolean => mode !== "tracked";

/**
 * Reads a job's PIN as SHA-256 in hex; undefined: none was sent.
 * A PIN that cannot be kept refuses the job, which would otherwise come out in front of others.
 */
export function passwordOf(operation: Group, queue: Queue): string | undefined | Answer {
  const asked = find(operation, "job-password");
  if (asked === undefined) return undefined;
  const [value] = asked.values;
  const how = textOf(operation, "job-password-encryption") ?? "none";
  const octets =
    asked.values.length === 1 && value?.tag === tags.octetString && value.value instanceof Uint8Array
      ? value.value
      : undefined;
  if (octets !== undefined && takesPasswords(queue)) {
    if (how === "none" && octets.length >= 1 && octets.length <= longestPassword)
      return createHash("sha256").update(octets).digest("hex");
    if (how === "sha2-256" && octets.length === hashBytes) return Buffer.from(octets).toString("hex");
  }
  // Not the PIN itself: clients write answers to their logs.
  const given = [
    outOfBand("job-password", tags.unsupportedValue),
    ...[find(operation, "job-password-encryption") ?? []].flat(),
  ];
  return unsupported(
    statuses.attributesOrValuesNotSupported,
    given,
    "This queue cannot keep the job until that PIN is typed.",
  );
}
