// Makers whose user codes are known.
import { canonCodes } from "./canon.ts";
import type { CodeMaker } from "./contract.ts";
import { konicaMinoltaCodes } from "./konica-minolta.ts";
import { ricohCodes } from "./ricoh.ts";

export const codeMakers: readonly [CodeMaker, ...CodeMaker[]] = [ricohCodes, konicaMinoltaCodes, canonCodes];

/** Finds a maker of user codes by name; an unknown name gives the first. */
export const codeMakerNamed = (name: string | undefined): CodeMaker =>
  codeMakers.find((maker) => maker.name === name) ?? codeMakers[0];
