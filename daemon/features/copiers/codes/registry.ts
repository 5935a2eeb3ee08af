// The copier manufacturers whose user codes are supported.
import { canonCodes } from "./canon.ts";
import { konicaMinoltaCodes } from "./konica-minolta.ts";
import type { CodeMaker } from "./maker-interface.ts";
import { ricohCodes } from "./ricoh.ts";

export const codeMakers: readonly [CodeMaker, ...CodeMaker[]] = [ricohCodes, konicaMinoltaCodes, canonCodes];

/** Finds a manufacturer's profile by name, falling back to the first. */
export const findCodeMaker = (name: string | undefined): CodeMaker =>
  codeMakers.find((maker) => maker.name === name) ?? codeMakers[0];
