// Fits a text of the catalogues to the place: its spelling, its paper, and whether it charges. A text is fitted
// before its placeholders are filled, so names and titles stay as they were typed.
import { spellsAmerican } from "#domain/boxes/region.ts";
import type { Language } from "./languages.ts";
import { placeCharges, placeUsage } from "./place-usage.ts";

/** The catalogues are British. Each entry is the beginning of a word, so that its other forms follow. */
const americanStems: Readonly<Record<string, string>> = {
  analyse: "analyze",
  authoris: "authoriz",
  cancelled: "canceled",
  catalogue: "catalog",
  centre: "center",
  cheque: "check",
  colour: "color",
  enrols: "enrolls",
  generalis: "generaliz",
  grey: "gray",
  honour: "honor",
  licence: "license",
  metre: "meter",
  neutralis: "neutraliz",
  organis: "organiz",
  recognis: "recogniz",
  spelt: "spelled",
  synchronis: "synchroniz",
  unrecognis: "unrecogniz",
};

/** Placeholders and the options of commands keep their spelling. */
const britishStem = new RegExp(`(?<![{\\w]|--)(?:${Object.keys(americanStems).join("|")})`, "gi");

export function respell(english: string): string {
  if (!spellsAmerican(placeUsage().region)) return english;
  return english.replace(britishStem, (stem) => {
    const american = americanStems[stem.toLowerCase()] ?? stem;
    return stem === stem.toUpperCase() ? american.toUpperCase() : stem.charAt(0) + american.slice(1);
  });
}

/** "A4" stands for the usual paper, except in the texts whose keys name it or count trees by it. */
const namesRealA4 = /a4|tree/i;

const nameLetter = (language: Language, text: string): string =>
  language === "fr"
    ? text
        .replaceAll("de l'A4", "du A4")
        .replaceAll("à l'A4", "au A4")
        .replaceAll("l'A4", "le A4")
        .replace(/\bA4\b/g, "Lettre")
    : text.replace(/\b(a)n A4\b/gi, "$1 A4").replace(/\bA4\b/g, "Letter");

/** `[[words]]` are said only where the place charges. `[[words|others]]` has others for where it does not. */
const chargingPart = /\[\[(.*?)(?:\|(.*?))?\]\]/g;

export function fitToPlace(language: Language, key: string, text: string): string {
  const said = text.includes("[[") ? text.replace(chargingPart, placeCharges() ? "$1" : "$2") : text;
  const spelled = language === "en" ? respell(said) : said;
  return placeUsage().paper === "letter" && !namesRealA4.test(key) ? nameLetter(language, spelled) : spelled;
}
