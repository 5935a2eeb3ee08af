// Learns from a PPD file how its driver asks for grey, colour, sides and copies (Adobe, PostScript Printer
// Description File Format Specification 4.3). The names and labels say what a choice means, and its code says
// how the driver writes it. Pure.
import {
  copiesPlaceholder,
  type DriverCommand,
  isPjlCommand,
  maxDriverCodeLength,
  maxDriverCommands,
} from "#domain/printers/queue-driver.ts";
import { choosesGray, colorOption, duplexOptions, sidesOfValue, switchedOn } from "./cups-options.ts";

/** The keyword of an option or a choice and the label that people see, both in lower case. */
interface Named {
  readonly name: string;
  readonly label: string;
}

interface Choice extends Named {
  readonly code: string;
}

interface Option extends Named {
  readonly choices: Choice[];
}

export function learnCommands(ppd: string): DriverCommand[] {
  const options = parseOptions(ppd);
  const all = [...learnColors(options), ...options.flatMap(learnSides), ...options.flatMap(learnCopies)];
  // A code that consists of comments orders nothing, and one that has two meanings proves neither.
  const usable = all.filter(
    ({ code, means }) =>
      /^[^%\s]/m.test(code) &&
      code.length <= maxDriverCodeLength &&
      all.every((other) => other.code !== code || other.means === means),
  );
  return [...new Map(usable.map((command) => [command.code, command])).values()].slice(0, maxDriverCommands);
}

const optionStart = /^\*(?:JCL)?OpenUI\s+\*([^\s/:]+)\/?([^:\r\n]*)/gm;
const choiceEntry = /^\*([^\s/:%]+)[ \t]+([^\s/:]+)\/?([^:\r\n]*):\s*"([^"]*)"/gm;

const decodeHex = (text: string): string =>
  text.replaceAll(/<((?:[\da-f]{2})+)>/gi, (_, hex: string) => Buffer.from(hex, "hex").toString("latin1"));

const toNamed = (name: string, label: string): Named => ({
  name: name.toLowerCase(),
  label: decodeHex(label).trim().toLowerCase(),
});

function parseOptions(ppd: string): readonly Option[] {
  const options = new Map<string, Option>();
  for (const [, name = "", label = ""] of ppd.matchAll(optionStart))
    options.set(name, { ...toNamed(name, label), choices: [] });
  for (const [, option = "", name = "", label = "", code = ""] of ppd.matchAll(choiceEntry))
    options.get(option)?.choices.push({ ...toNamed(name, label), code: tidyCode(code) });
  return [...options.values()];
}

/** Removes indentation and empty lines. In PJL, a PPD writes line ends and quotes in hexadecimal. */
const tidyCode = (code: string): string =>
  (code.includes("@PJL") ? decodeHex(code) : code)
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => line !== "")
    .join("\n");

const isCalled = ({ name, label }: Named, words: RegExp): boolean => words.test(name) || words.test(label);

const grayNames = [
  "gr[ae]y(?: ?scale)?|mono(?:chrome?)?|black(?: ?(?:and|&|/)? ?white|(?: ink)? only)|b ?[&/]? ?w",
  "noir et blanc|niveaux de gris|graustufen|schwarz.?wei..?|blanco y negro|bianco e nero|preto e branco",
].join("|");
const grayWords = new RegExp(`^(?:print )?(?:in |(?:colou?r )?as )?(?:${grayNames})(?: print(?:ing)?)?$`);
const colorWords = /^(?:(?:full ?)?colou?r|couleur|farbe|colore|cor)$/;
const colorModeWords = /^colou?r ?mode$/;
/** Options with these words colour only a part of what is printed. */
const partWords = /mark|stamp|overlay|text|font|image|photo|graphic|banner|cover|separat|paper|media/;

function isGrayChoice(option: Option, choice: Choice): boolean {
  if (/Device(?:CMY|RGB)/.test(choice.code) && !choice.code.includes("DeviceGray")) return false;
  if (grayWords.test(choice.label)) return true;
  if (isCalled(choice, /^auto|colou?r/)) return false;
  return (
    grayWords.test(choice.name) ||
    (isCalled(option, grayWords) && isCalled(choice, switchedOn)) ||
    (colorOption.test(option.name) && choosesGray([option.name, choice.name]))
  );
}

const readsAsColorMode = (option: Option): boolean =>
  isCalled(option, colorModeWords) ||
  isCalled(option, grayWords) ||
  option.choices.some((choice) => isCalled(choice, colorWords));

/** Labels decide only where no option has a usual name. Every choice that is not grey may print in colour. */
function learnColors(options: readonly Option[]): readonly DriverCommand[] {
  const withGray = options.filter(
    (option) => !isCalled(option, partWords) && option.choices.some((choice) => isGrayChoice(option, choice)),
  );
  const usual = withGray.filter(({ name }) => colorOption.test(name));
  return (usual.length > 0 ? usual : withGray.filter(readsAsColorMode)).flatMap((option) =>
    option.choices.map((choice) => ({
      means: isGrayChoice(option, choice) ? "gray" : "color",
      code: choice.code,
    })),
  );
}

const duplexWords =
  /^(?:print on )?(?:duplex|(?:2|two|double)[- ]?sided|(?:both )?sides|recto.verso)(?: printing)?$/;

function learnSides(option: Option): readonly DriverCommand[] {
  const isDuplex =
    duplexOptions.includes(option.name) ||
    isCalled(option, duplexWords) ||
    option.choices.some(({ name }) => name === "duplexnotumble");
  if (!isDuplex) return [];
  return option.choices.flatMap(({ name, label, code }) => {
    const [, edge] = /(long|short)[- ]edge/.exec(label) ?? [];
    const means = sidesOfValue(name) ?? sidesOfValue(edge ? `${edge}edge` : label);
    return means === undefined ? [] : [{ means, code }];
  });
}

const copiesWords = /^(?:jcl|num|number of )?copies$|^quantity$|^copy count$/;

/** A code either has a placeholder that CUPS fills in, or belongs to a choice that is named after its number. */
function learnCopies(option: Option): readonly DriverCommand[] {
  return option.choices.flatMap(({ name, code: written }) => {
    const isNumber = isCalled(option, copiesWords) && /^\d+$/.test(name);
    const parts = written.split(isNumber ? new RegExp(`\\b${name}\\b`) : copiesPlaceholder);
    if (parts.length !== 2) return [];
    const code = parts.join(copiesPlaceholder);
    const line = code.split("\n").find((each) => each.includes(copiesPlaceholder)) ?? code;
    return [{ means: "copies", code: isPjlCommand({ code }) ? line : code }];
  });
}
