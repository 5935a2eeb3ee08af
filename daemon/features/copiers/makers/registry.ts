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

/** Finds a manufacturer's profile by name, falling back to the standard counter. */
export const findMakerByName = (name: string | undefined): CopierMaker =>
  copierMakers.find((maker) => maker.name === name) ?? standardMaker;

/** Finds the maker's profile that fits a sysObjectID, or else the standard counter. */
export const findMakerByObjectId = (objectId: string): CopierMaker =>
  copierMakers.find(({ objects }) => `${objectId}.`.startsWith(`${objects}.`)) ?? standardMaker;

const layouts = new Map(
  copierMakers.flatMap((maker) => maker.layouts.map((layout) => [layout.name, layout])),
);

/** Finds a layout by the name stored in a reading or report. */
export const findLayoutByName = (name: string | undefined): CounterLayout | undefined =>
  layouts.get(name ?? "");
