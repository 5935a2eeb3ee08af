// Reads the IEEE 1284 device id of a USB printer, such as `MFG:Hewlett-Packard;MDL:LaserJet 400;CMD:PJL,PCL,PDF;`. Pure.
import { believed, languageOf, type PjlAbilities } from "./pjl-abilities.ts";
import { cut, printable } from "./printer-text.ts";

export interface DeviceId {
  /** Make and model, as people call it; may be empty. */
  readonly model: string;
  /** The command sets it takes, by their names in PJL where they have one. */
  readonly commands: readonly string[];
}

/** Keys have a short and a long form (IEEE 1284-2000 §7.6). */
const keys = [
  ["MFG", "MANUFACTURER"],
  ["MDL", "MODEL"],
  ["CMD", "COMMAND SET"],
] as const;

/** Reads the model, with its make, and the command sets from a device id. */
export function readDeviceId(text: string): DeviceId {
  const told = new Map<string, string>();
  for (const part of text.slice(0, 4096).split(";")) {
    const [, key = "", value = ""] = /^([^:]+):(.*)$/s.exec(part) ?? [];
    if (key !== "") told.set(key.trim().toUpperCase(), printable(value));
  }
  const [make = "", model = "", commands = ""] = keys.map((names) =>
    names.map((key) => told.get(key)).find(Boolean),
  );
  const named = model.toLowerCase().startsWith(make.toLowerCase()) ? model : `${make} ${model}`;
  return { model: cut(named.trim(), 127), commands: commands.split(",").map(plain).filter(Boolean) };
}

/** Makers write PCL 6 Emulation, PCL5e or PostScript Level 3. */
const plain = (command: string): string =>
  command
    .trim()
    .toUpperCase()
    .replace(/^PCL ?(6|XL)\b.*/, "PCLXL")
    .replace(/^PCL ?5[CE]?\b.*/, "PCL")
    .replace(/^(POSTSCRIPT|PS ?[23]?)\b.*/, "POSTSCRIPT");

/** A photo printer's pictures are no way to print a document. */
const formatsOf = ({ commands }: DeviceId): readonly string[] => [
  ...new Set(commands.flatMap((name) => languageOf(name) ?? [])),
];

/**
 * Says whether the printer needs its maker's driver. One without PJL does, too: it would print the commands as text, and report nothing.
 * One that names no command sets is asked.
 */
export const needsDriver = (id: DeviceId): boolean =>
  id.commands.length > 0 &&
  !(id.commands.includes("PJL") && formatsOf(id).some((format) => format !== "image/jpeg"));

/** Capabilities until the printer reports more itself. Duplex and colour that the id does not name are not offered. */
export function abilitiesById(id: DeviceId): PjlAbilities {
  const formats = formatsOf(id);
  const { capabilities } = believed;
  const color = /colou?r/i.test(id.model);
  const learnt = { makeModel: id.model, ...(formats.length > 0 ? { formats, color, duplex: false } : {}) };
  return { ...believed, capabilities: { ...capabilities, ...learnt } };
}
