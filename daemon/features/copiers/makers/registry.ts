// Makers whose counters are known. The standard counter fits every other machine.
import { brother } from "./brother.ts";
import { canon } from "./canon.ts";
import type { CounterLayout, Maker } from "./contract.ts";
import { epson } from "./epson.ts";
import { hp } from "./hp.ts";
import { konicaMinolta } from "./konica-minolta.ts";
import { kyocera } from "./kyocera.ts";
import { lexmark } from "./lexmark.ts";
import { oki } from "./oki.ts";
import { ricoh } from "./ricoh.ts";
import { samsung } from "./samsung.ts";
import { sharp } from "./sharp.ts";
import { standard } from "./standard.ts";
import { toshiba } from "./toshiba.ts";
import { fujifilm, xerox } from "./xerox.ts";

/** A maker stands before those that borrow its layout. */
export const makers: readonly Maker[] = [
  brother,
  canon,
  epson,
  konicaMinolta,
  kyocera,
  lexmark,
  ricoh,
  samsung,
  hp,
  sharp,
  toshiba,
  oki,
  xerox,
  fujifilm,
  standard,
];

/** Finds a maker's profile by name; an unknown name gives the standard counter. */
export const makerNamed = (name: string | undefined): Maker =>
  makers.find((maker) => maker.name === name) ?? standard;

/** Finds the maker's profile that fits a sysObjectID, or else the standard counter. */
export const makerOfObjects = (objectId: string): Maker =>
  makers.find(({ objects }) => `${objectId}.`.startsWith(`${objects}.`)) ?? standard;

const layouts = new Map(makers.flatMap((maker) => maker.layouts.map((layout) => [layout.name, layout])));

/** Finds the layout that a look or a report names. */
export const layoutNamed = (name: string | undefined): CounterLayout | undefined => layouts.get(name ?? "");
