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

const britishStem = new RegExp(`(\\{|--)?\\b(?:${Object.keys(americanStems).join("|")})`, "gi");

export function respell(english: string): string {
  if (!spellsAmerican(placeUsage().region)) return english;
  return english.replace(britishStem, (stem, opening?: string) => {
    // Placeholders and the options of commands keep their spelling.
    if (opening) return stem;
    const american = americanStems[stem.toLowerCase()] ?? stem;
    return stem === stem.toUpperCase() ? american.toUpperCase() : stem.charAt(0) + american.slice(1);
  });
}

/**
 * "A4" stands for the usual paper and "A3" for its double, except in the texts that name A4 in their key, count
 * trees by it, or say what a printer does with a document.
 */
const namesRealSizes = /a4|tree|leaves-out/i;

/** Returns what the place calls its usual paper, or that paper's double. */
export function nameUsualSize(language: Language, size: string): string {
  if (placeUsage().paper !== "letter") return size;
  if (size === "A3") return "Tabloid";
  return language === "fr" ? "Lettre" : "Letter";
}

function nameInchSizes(language: Language, text: string): string {
  const withArticles =
    language === "fr"
      ? text
          .replace(/de l'(?=A[34])/g, "du ")
          .replace(/à l'(?=A[34])/g, "au ")
          .replace(/l'(?=A[34])/g, "le ")
      : text.replace(/\b(a)n (?=A[34]\b)/gi, "$1 ");
  return withArticles.replace(/\bA[34]\b/g, (size) => nameUsualSize(language, size));
}

/** `[[words]]` are said only where the place charges. `[[words|others]]` has others for where it does not. */
const chargingPart = /\[\[(.*?)(?:\|(.*?))?\]\]/g;

export function fitToPlace(language: Language, key: string, text: string): string {
  const said = text.includes("[[") ? text.replace(chargingPart, placeCharges() ? "$1" : "$2") : text;
  const spelled = language === "en" ? respell(said) : said;
  return placeUsage().paper === "letter" && !namesRealSizes.test(key)
    ? nameInchSizes(language, spelled)
    : spelled;
}
