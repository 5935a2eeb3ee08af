// Makers whose counters are known. The one whose sysObjectID fits is proposed; the standard counter fits every other machine.
import { canon } from "./canon.ts";
import type { Maker } from "./contract.ts";
import { hp } from "./hp.ts";
import { konicaMinolta } from "./konica-minolta.ts";
import { kyocera } from "./kyocera.ts";
import { ricoh } from "./ricoh.ts";
import { standard } from "./standard.ts";
import { xerox } from "./xerox.ts";

export const makers: readonly Maker[] = [canon, hp, konicaMinolta, kyocera, ricoh, xerox, standard];

/** Finds a maker's profile by name; an unknown name gives the standard counter. */
export const makerNamed = (name: string | undefined): Maker => makers.find((maker) => maker.name === name) ?? standard;

/** Finds the maker's profile that fits a sysObjectID, or else the standard counter. */
export const makerOfObjects = (objectId: string): Maker =>
  makers.find(({ objects }) => `${objectId}.`.startsWith(`${objects}.`)) ?? standard;
