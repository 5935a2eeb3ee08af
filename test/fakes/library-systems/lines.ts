// The lines of SIP2. A line is held as bytes, one character for each, until a system decodes it.

export type Encoding = "utf-8" | "latin1" | "cp850" | "ascii";

const upperHalfOfCp850 =
  "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐" +
  "└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0";

/** A character that the encoding lacks becomes a question mark, as in Perl and Java. */
export function encode(text: string, encoding: Encoding): string {
  if (encoding === "utf-8") return Buffer.from(text).toString("latin1");
  return text.replace(/\P{ASCII}/gu, (character) => {
    if (encoding === "latin1" && character <= "ÿ") return character;
    const place = encoding === "cp850" ? upperHalfOfCp850.indexOf(character) : -1;
    return place < 0 ? "?" : String.fromCharCode(0x80 + place);
  });
}

export function decode(bytes: string, encoding: Encoding): string {
  if (encoding === "utf-8") return Buffer.from(bytes, "latin1").toString();
  if (encoding === "latin1") return bytes;
  return bytes.replace(/\P{ASCII}/gu, (byte) =>
    encoding === "cp850" ? upperHalfOfCp850.charAt(byte.charCodeAt(0) - 0x80) : "\ufffd",
  );
}

export function checksumOf(bytes: string): string {
  const sum = [...bytes].reduce((total, byte) => total + byte.charCodeAt(0), 0);
  return (-sum & 0xffff).toString(16).toUpperCase().padStart(4, "0");
}

/** Adds error detection, unless there is no sequence number. */
export function encrypt(bytes: string, sequence: string | undefined): string {
  if (sequence === undefined) return bytes;
  const summed = `${bytes}AY${sequence}AZ`;
  return summed + checksumOf(summed);
}

interface Unsealed {
  readonly message: string;
  /** Absent from a line without error detection. */
  readonly sequence: string | undefined;
  readonly isDamaged: boolean;
}

export function decrypt(line: string): Unsealed {
  if (line.slice(-9, -7) !== "AY") return { message: line, sequence: undefined, isDamaged: false };
  const isDamaged = checksumOf(line.slice(0, -4)) !== line.slice(-4).toUpperCase();
  return { message: line.slice(0, -9), sequence: line.at(-7), isDamaged };
}

/** Asks the client to send its line again. */
export const sendAgain = "96AZFEF6\r";

/** The date of every answer. */
export const answerDate = "20261122    090000";

/** No holds, overdue items, loans, fines, recalls or unavailable holds. */
export const noItems: string = "0000".repeat(6);

/** Where the named fields of a request begin. */
export const fieldsStart = { login: 4, patron: 33 } as const;

/** Of a field that is repeated, the first counts. */
export function readFields(message: string, start: number): Partial<Record<string, string>> {
  const fields = message.slice(start).split("|").reverse();
  return Object.fromEntries(fields.map((field) => [field.slice(0, 2), field.slice(2)]));
}

/** Leaves out the fields that have no value. */
export const writeFields = (fields: Readonly<Record<string, string | undefined>>): string =>
  Object.entries(fields)
    .map(([name, value]) => (value === undefined ? "" : `${name}${value}|`))
    .join("");

export const yesOrNo = (holds: boolean): string => (holds ? "Y" : "N");

/** Fills the patron's status to its fourteen flags. */
export const flags = (first: string): string => first.padEnd(14);
