// Reads the IEEE 1284 device id of a USB printer, such as `MFG:Hewlett-Packard;MDL:LaserJet
// 400;CMD:PJL,PCL,PDF;`. Pure.

import { toColorSupport } from "#domain/printers/printer-capabilities.ts";
import { defaultPjlAbilities, formatOfPjlLanguage, type PjlAbilities } from "../pjl/pjl-capabilities.ts";
import { hasColorByName } from "../pjl/pjl-color.ts";
import { toPrintableLine, truncateToBytes } from "../printer-text.ts";

export interface DeviceId {
  /** The make and model, for display; may be empty. */
  readonly model: string;
  /** The printer's command sets, normalised to their PJL names where they have one. */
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
  const fields = new Map<string, string>();
  for (const part of text.slice(0, 4096).split(";")) {
    const [, key = "", value = ""] = /^([^:]+):(.*)$/s.exec(part) ?? [];
    if (key !== "") fields.set(key.trim().toUpperCase(), toPrintableLine(value));
  }
  const [make = "", model = "", commands = ""] = keys.map((names) =>
    names.map((key) => fields.get(key)).find(Boolean),
  );
  const fullName = model.toLowerCase().startsWith(make.toLowerCase()) ? model : `${make} ${model}`;
  return {
    model: truncateToBytes(fullName.trim(), 127),
    commands: commands.split(",").map(normalizeCommandSet).filter(Boolean),
  };
}

/**
 * Normalises a command set's name, because makers write variants such as "PCL 6 Emulation", "PCL5e" or
 * "PostScript Level 3".
 */
const normalizeCommandSet = (command: string): string =>
  command
    .trim()
    .toUpperCase()
    .replace(/^PCL ?(6|XL)\b.*/, "PCLXL")
    .replace(/^PCL ?5[CE]?\b.*/, "PCL")
    .replace(/^(POSTSCRIPT|PS ?[23]?)\b.*/, "POSTSCRIPT");

/** The MIME types of the command sets that the box knows. */
export const listFormatsOfDeviceId = ({ commands }: DeviceId): readonly string[] => [
  ...new Set(commands.flatMap((name) => formatOfPjlLanguage(name) ?? [])),
];

/**
 * Says whether a USB printer needs its maker's driver. It does if it lacks PJL, because it would print the
 * box's PJL commands as text. It also does if it accepts no format but JPEG. If its device id lists no
 * command sets, the result is false, and the printer is asked for its capabilities instead.
 */
export const needsDriver = (id: DeviceId): boolean =>
  id.commands.length > 0 &&
  !(id.commands.includes("PJL") && listFormatsOfDeviceId(id).some((format) => format !== "image/jpeg"));

/**
 * The capabilities to assume until the printer reports its own. Duplex and colour are offered only if the
 * device id shows them.
 */
export function abilitiesFromDeviceId(id: DeviceId): PjlAbilities {
  const formats = listFormatsOfDeviceId(id);
  const { capabilities } = defaultPjlAbilities;
  const color = toColorSupport(hasColorByName(id.model));
  const derived = {
    makeModel: id.model,
    ...(formats.length > 0 ? { formats, ...color, duplex: false } : {}),
  };
  return { ...defaultPjlAbilities, capabilities: { ...capabilities, ...derived } };
}
