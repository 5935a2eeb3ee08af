// Maps paper names between PJL and PWG 5101.1. Pure.
import { bareMediaName } from "#domain/jobs/paper/paper-size.ts";

const names: readonly (readonly [pjl: string, pwg: string])[] = [
  ["A4", "iso_a4_210x297mm"],
  ["A3", "iso_a3_297x420mm"],
  ["A5", "iso_a5_148x210mm"],
  ["A6", "iso_a6_105x148mm"],
  ["LETTER", "na_letter_8.5x11in"],
  ["LEGAL", "na_legal_8.5x14in"],
  ["LEDGER", "na_ledger_11x17in"],
  ["EXECUTIVE", "na_executive_7.25x10.5in"],
  ["JISB4", "jis_b4_257x364mm"],
  ["JISB5", "jis_b5_182x257mm"],
];

/** The PJL name for a PWG paper name. */
export const toPjlPaper = (media: string): string | undefined =>
  names.find(([, pwg]) => pwg === bareMediaName(media))?.[0];
/** The PWG name for a PJL paper name, ignoring case. */
export const fromPjlPaper = (paper: string): string | undefined =>
  names.find(([pjl]) => pjl === paper.toUpperCase())?.[1];
