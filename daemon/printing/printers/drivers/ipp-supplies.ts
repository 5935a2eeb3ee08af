// Reads toner, ink and waste boxes of an IPP printer: the marker-… lists (CUPS, and most printers since), else printer-supply (PWG 5100.13
// §5.6.37); and its paper from printer-input-tray. Pure.
import type { PaperLevel } from "../../../domain/paper-level.ts";
import type { Supply } from "../../../domain/printing.ts";
import { find, groupOf, plainText } from "../../../ipp-protocol/build.ts";
import { type Group, type Message, tags, type Value } from "../../../ipp-protocol/message.ts";
import { maxTrays, paperLevelsOf } from "./paper-level.ts";
import { mostSupplies, namedColors, supplyOf } from "./supply.ts";

/** Attributes requested beside the state. */
export const supplyWords = [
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
const longestValue = 1_023;

/** Reads the supplies from an answer to Get-Printer-Attributes; empty where it has neither list. */
export function readSupplies(answer: Message): readonly Supply[] {
  const from = groupOf(answer, tags.printer);
  const markers = fromMarkers(from);
  return markers.length > 0 ? markers : fromSupplies(from);
}

/** Each list has a value for each supply. One of another length says nothing of which value is whose, so it is passed over. */
function fromMarkers(from: Group | undefined): Supply[] {
  const names = valuesOf(from, "marker-names");
  const list = <T>(name: string, read: (value: Value) => T): readonly T[] | undefined => {
    const values = valuesOf(from, name);
    return values.length === names.length ? values.slice(0, mostSupplies).map(read) : undefined;
  };
  const [levels, lows, highs] = (["levels", "low-levels", "high-levels"] as const).map((word) =>
    list(`marker-${word}`, numberIn),
  );
  const [types, colors] = (["types", "colors"] as const).map((word) => list(`marker-${word}`, textIn));
  return names.slice(0, mostSupplies).map((name, i) =>
    supplyOf({
      name: textIn(name) || (types?.[i] ?? ""),
      level: levels?.[i],
      low: lows?.[i],
      high: highs?.[i],
      colors: colors?.[i]?.match(/#[0-9a-f]{6}\b/gi) ?? [],
      waste: /^waste/i.test(types?.[i] ?? ""),
    }),
  );
}

/** `index=1;class=supplyThatIsConsumed;type=toner;unit=percent;maxcapacity=100;level=72;colorantname=black;` */
function fromSupplies(from: Group | undefined): Supply[] {
  const values = valuesOf(from, "printer-supply");
  const described = valuesOf(from, "printer-supply-description");
  return values.slice(0, mostSupplies).map((value, i) => {
    const told = fieldsIn(value);
    const number = (key: string): number | undefined => integerIn(told.get(key));
    const level = number("level");
    const most = number("maxcapacity");
    const share = (each: number | undefined): number | undefined => {
      if (each === undefined || each < 0 || told.get("unit") === "percent") return each;
      return most !== undefined && most > 0 ? Math.round((each * 100) / most) : undefined;
    };
    const color = namedColors[told.get("colorantname")?.toLowerCase() ?? ""];
    return supplyOf({
      name:
        (described.length === values.length && textIn(described[i])) ||
        `${told.get("type") ?? ""} ${told.get("colorantname") ?? ""}`,
      level: share(level),
      low: share(number("lowlevel")),
      high: share(number("highlevel")),
      colors: color === undefined ? [] : [color],
      waste: told.get("class") === "receptacleThatIsFilled",
    });
  });
}

/** Reads the trays, each such as `type=sheetFeedManual;maxcapacity=50;level=-3;status=0;name=manual;`; nothing where it lists none. */
export function readPaperLevels(answer: Message): { readonly paperLevels?: readonly PaperLevel[] } {
  const trays = valuesOf(groupOf(answer, tags.printer), "printer-input-tray")
    .slice(0, maxTrays)
    .map(fieldsIn);
  const paperLevels = paperLevelsOf(
    trays
      .filter((fields) => fields.has("name") || fields.has("level"))
      .map((fields) => ({
        name: fields.get("name") ?? "",
        level: integerIn(fields.get("level")),
        capacity: integerIn(fields.get("maxcapacity")),
        unit: (["sheets", "percent"] as const).find((unit) => unit === fields.get("unit")),
      })),
  );
  return paperLevels.length > 0 ? { paperLevels } : {};
}

const fieldsIn = (value: Value): ReadonlyMap<string, string> =>
  new Map(
    textIn(value)
      .split(";")
      .map((part) => part.split("=", 2) as [string, string?])
      .map(([key, word = ""]) => [key.trim().toLowerCase(), word.trim()]),
  );

const integerIn = (text = ""): number | undefined => (/^-?\d{1,9}$/.test(text) ? Number(text) : undefined);
const valuesOf = (from: Group | undefined, name: string): readonly Value[] => find(from, name)?.values ?? [];
const numberIn = ({ value }: Value): number | undefined => (typeof value === "number" ? value : undefined);

const loose = new TextDecoder();
function textIn(value: Value | undefined): string {
  if (value === undefined) return "";
  const bytes =
    value.value instanceof Uint8Array && value.tag === tags.octetString
      ? value.value.subarray(0, longestValue)
      : undefined;
  return (bytes ? loose.decode(bytes) : (plainText(value) ?? "")).slice(0, longestValue);
}
