// The manufacturers whose SNMP counters are supported. All other machines use the standard Printer MIB
// counter.
import { brother } from "./brother.ts";
import { canon } from "./canon.ts";
import { epson } from "./epson.ts";
import { hp } from "./hp.ts";
import { konicaMinolta } from "./konica-minolta.ts";
import { kyocera } from "./kyocera.ts";
import { lexmark } from "./lexmark.ts";
import type { CopierMaker, CounterLayout } from "./maker-interface.ts";
import { oki } from "./oki.ts";
import { ricoh } from "./ricoh.ts";
import { samsung } from "./samsung.ts";
import { sharp } from "./sharp.ts";
import { standardMaker } from "./standard.ts";
import { toshiba } from "./toshiba.ts";
import { fujifilm, xerox } from "./xerox.ts";

/** Order matters: a manufacturer is listed before the manufacturers that reuse its counter layout. */
export const copierMakers: readonly CopierMaker[] = [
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
  standardMaker,
];

/** Finds a manufacturer's profile by name, falling back to the standard page counter of the Printer MIB. */
export const findMakerByName = (name: string | undefined): CopierMaker =>
  copierMakers.find((maker) => maker.name === name) ?? standardMaker;

/**
 * Finds the manufacturer's profile that fits a sysObjectID, falling back to the standard page counter of the
 * Printer MIB.
 */
export const findMakerByObjectId = (objectId: string): CopierMaker =>
  copierMakers.find(({ objects }) => `${objectId}.`.startsWith(`${objects}.`)) ?? standardMaker;

const layouts = new Map(
  copierMakers.flatMap((maker) => maker.layouts.map((layout) => [layout.name, layout])),
);

/**
 * Finds an arrangement of SNMP counters by its name, as stored with a counter reading or in a box's report
 * about a copier.
 */
export const findLayoutByName = (name: string | undefined): CounterLayout | undefined =>
  layouts.get(name ?? "");
