// Writes the SIP2 requests that the box sends, and reads their answers. Pure.
import { decodeText } from "../../../runtime/text.ts";

/** The library system was reached, but is of no use. */
export class LibraryError extends Error {
  readonly problem: "account" | "offline" | "garbled" | "other-patron" | "pin-unchecked";

  constructor(problem: LibraryError["problem"]) {
    super(problem);
    this.problem = problem;
  }
}

/** The fields of message 64 that the box uses. Address, birth date, debts and loans are never read. */
export interface PatronAnswer {
  readonly barcode: string;
  readonly isKnown: boolean;
  /** Undefined if the system does not say. A patron is "known" also with a wrong PIN. */
  readonly isPinRight: boolean | undefined;
  readonly name: string;
  readonly category: string;
  readonly number: string;
  /** The last day of the membership, as YYYYMMDD. */
  readonly expires: string | undefined;
  readonly isBarred: boolean;
  readonly isLost: boolean;
  readonly isOverdue: boolean;
  readonly isOwing: boolean;
}

export const loginRequest = (user: string, password: string): string => `9300CN${user}|CO${password}|`;
export const statusRequest = "9900802.00";

/** `day` is YYYYMMDD. The ten blanks ask for no list of loans. */
export const patronRequest = (day: string, institution: string, barcode: string, pin?: string): string =>
  `63000${day}    120000${" ".repeat(10)}AO${institution}|AA${barcode}|AC|${pin === undefined ? "" : `AD${pin}|`}`;

const checksumOf = (bytes: Uint8Array): number => -bytes.reduce((sum, byte) => sum + byte, 0) & 0xffff;

export function frameRequest(request: string, sequence: number): string {
  const body = `${request}AY${sequence}AZ`;
  return `${body}${checksumOf(Buffer.from(body)).toString(16).toUpperCase().padStart(4, "0")}\r`;
}

/** Decodes a line. Its sequence number and checksum must be right, unless the system sends none. */
export function unframeAnswer(line: Buffer, sequence: number): string {
  const [trailer = "", number, sum] = /(?:AY(\d))?AZ([^|]{1,4})$/.exec(line.toString("latin1")) ?? [];
  if (number !== undefined && Number(number) !== sequence) throw new LibraryError("garbled");
  if (sum !== undefined && Number(`0x${sum}`) !== checksumOf(line.subarray(0, -sum.length)))
    throw new LibraryError("garbled");
  return decodeText(line.subarray(0, line.length - trailer.length));
}

export function parsePatronAnswer(answer: string): PatronAnswer {
  // The flags are followed by the language, the date and six counts.
  const [, flags, rest = ""] = /^64([YN ]{14})[^|]{45}(.*)$/s.exec(answer) ?? [];
  const fields = rest.split("|");
  const read = (id: string): string => {
    const [value = "", other] = new Set(fields.filter((field) => field.startsWith(id)));
    if (other !== undefined) throw new LibraryError("garbled");
    return value
      .slice(2)
      .replaceAll("&#124;", "|")
      .replaceAll(/\p{Cc}/gu, " ")
      .normalize("NFC")
      .trim();
  };
  if (flags === undefined || !/^[YN]$/.test(read("BL"))) throw new LibraryError("garbled");
  const hasFlag = (position: number): boolean => flags[position - 1] === "Y";
  return {
    barcode: read("AA"),
    isKnown: read("BL") === "Y",
    isPinRight: read("CQ") === "" ? undefined : read("CQ") === "Y",
    name: read("AE"),
    category: read("PC"),
    number: read("XI"),
    expires: /^\d{8}/.exec(read("PA"))?.[0],
    isBarred: hasFlag(1),
    isLost: hasFlag(5),
    isOverdue: hasFlag(7),
    isOwing: hasFlag(11) || hasFlag(12),
  };
}
