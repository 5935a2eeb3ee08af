// Reads an IPP printer's toner, ink and waste levels from the `marker-…` lists (CUPS and most printers) or
// else `printer-supply` (PWG 5100.13 §5.6.37), and its paper levels from `printer-input-tray`. Pure.
import type { PaperLevel } from "#domain/printers/paper-level.ts";
import type { Supply } from "#domain/printers/printer-supply.ts";
import { findAttribute, groupOf, plainText } from "#ipp-protocol/build.ts";
import { type Group, type Message, tags, type Value } from "#ipp-protocol/message.ts";
import { maxTrays, paperLevelsOf } from "../paper-level.ts";
import { maxSupplies, namedColors, toSupply } from "../supply.ts";

/** The supply attributes, which are requested together with the printer's state. */
export const supplyAttributes = [
  "marker-names",
  "marker-colors",
  "marker-types",
  "marker-levels",
  "marker-low-levels",
  "marker-high-levels",
  "printer-supply",
  "printer-supply-description",
  "printer-input-tray",
] as const;

/** PWG 5100.13: an octetString has at most 1023 octets. */
const maxValueBytes = 1_023;

/**
 * Reads the supplies from a Get-Printer-Attributes response: from the `marker-…` attributes, or else from
 * `printer-supply`. Empty if it has neither.
 */
export function readSupplies(response: Message): readonly Supply[] {
  const from = groupOf(response, tags.printer);
  const markers = readMarkerLists(from);
  return markers.length > 0 ? markers : readPrinterSupply(from);
}

/**
 * Reads supplies from the `marker-…` attributes. Each attribute is a list with one value per supply, all in
 * the same order. A list whose length differs from that of `marker-names` is ignored, because its values
 * cannot be matched to the supplies.
 */
function readMarkerLists(from: Group | undefined): Supply[] {
  const names = valuesOf(from, "marker-names");
  const list = <T>(name: string, read: (value: Value) => T): readonly T[] | undefined => {
    const values = valuesOf(from, name);
    return values.length === names.length ? values.slice(0, maxSupplies).map(read) : undefined;
  };
  const [levels, lows, highs] = (["levels", "low-levels", "high-levels"] as const).map((word) =>
    list(`marker-${word}`, numberIn),
  );
  const [types, colors] = (["types", "colors"] as const).map((word) => list(`marker-${word}`, textIn));
  return names.slice(0, maxSupplies).map((name, i) =>
    toSupply({
      name: textIn(name) || (types?.[i] ?? ""),
      level: levels?.[i],
      low: lows?.[i],
      high: highs?.[i],
      colors: colors?.[i]?.match(/#[0-9a-f]{6}\b/gi) ?? [],
      waste: /^waste/i.test(types?.[i] ?? ""),
    }),
  );
}

/**
 * Reads `printer-supply` values such as
 * `index=1;class=supplyThatIsConsumed;type=toner;unit=percent;maxcapacity=100;level=72;colorantname=black;`.
 */
function readPrinterSupply(from: Group | undefined): Supply[] {
  const values = valuesOf(from, "printer-supply");
  const descriptions = valuesOf(from, "printer-supply-description");
  return values.slice(0, maxSupplies).map((value, i) => {
    const fields = parseFields(value);
    const number = (key: string): number | undefined => parseInteger(fields.get(key));
    const level = number("level");
    const capacity = number("maxcapacity");
    const toPercent = (each: number | undefined): number | undefined => {
      if (each === undefined || each < 0 || fields.get("unit") === "percent") return each;
      return capacity !== undefined && capacity > 0 ? Math.round((each * 100) / capacity) : undefined;
    };
    const color = namedColors[fields.get("colorantname")?.toLowerCase() ?? ""];
    return toSupply({
      name:
        (descriptions.length === values.length && textIn(descriptions[i])) ||
        `${fields.get("type") ?? ""} ${fields.get("colorantname") ?? ""}`,
      level: toPercent(level),
      low: toPercent(number("lowlevel")),
      high: toPercent(number("highlevel")),
      colors: color === undefined ? [] : [color],
      waste: fields.get("class") === "receptacleThatIsFilled",
    });
  });
}

/**
 * Reads tray levels from values such as `type=sheetFeedManual;maxcapacity=50;level=-3;status=0;name=manual;`.
 * Empty if the printer lists none.
 */
export function readPaperLevels(response: Message): { readonly paperLevels?: readonly PaperLevel[] } {
  const trays = valuesOf(groupOf(response, tags.printer), "printer-input-tray")
    .slice(0, maxTrays)
    .map(parseFields);
  const paperLevels = paperLevelsOf(
    trays
      .filter((fields) => fields.has("name") || fields.has("level"))
      .map((fields) => ({
        name: fields.get("name") ?? "",
        level: parseInteger(fields.get("level")),
        capacity: parseInteger(fields.get("maxcapacity")),
        unit: (["sheets", "percent"] as const).find((unit) => unit === fields.get("unit")),
      })),
  );
  return paperLevels.length > 0 ? { paperLevels } : {};
}

const parseFields = (value: Value): ReadonlyMap<string, string> =>
  new Map(
    textIn(value)
      .split(";")
      .map((part) => part.split("=", 2) as [string, string?])
      .map(([key, word = ""]) => [key.trim().toLowerCase(), word.trim()]),
  );

const parseInteger = (text = ""): number | undefined => (/^-?\d{1,9}$/.test(text) ? Number(text) : undefined);
const valuesOf = (from: Group | undefined, name: string): readonly Value[] =>
  findAttribute(from, name)?.values ?? [];
const numberIn = ({ value }: Value): number | undefined => (typeof value === "number" ? value : undefined);

const lenientDecoder = new TextDecoder();
function textIn(value: Value | undefined): string {
  if (value === undefined) return "";
  const bytes =
    value.value instanceof Uint8Array && value.tag === tags.octetString
      ? value.value.subarray(0, maxValueBytes)
      : undefined;
  return (bytes ? lenientDecoder.decode(bytes) : (plainText(value) ?? "")).slice(0, maxValueBytes);
}
