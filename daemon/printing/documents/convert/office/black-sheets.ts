// Applies Excel's page setting "Black and white", which LibreOffice ignores: text and borders are black, and cells
// have no fill. Sheets share their styles, so each style gets a black twin for the sheets that have the setting.
import { matchElements, type OfficePackage } from "./office-package.ts";

const dropColors = (xml: string): string => xml.replace(matchElements("color"), "");

/** Adds `by` to the number that follows each match of `before`. */
const shift = (xml: string, before: RegExp, by: number): string =>
  xml.replace(new RegExp(`(${before.source})(\\d+)`, "g"), (_, start, n) => `${start}${Number(n) + by}`);

/** Appends a twin of each item to a part's list. Returns how many items there were, which is how far a twin is. */
function addTwins(
  workbook: OfficePackage,
  part: string,
  [list, item]: readonly [string, string],
  toTwin: (item: string) => string,
): number {
  let count = 0;
  workbook.edit(part, (xml) =>
    xml.replace(matchElements(list), (whole) => {
      const twins = (whole.match(matchElements(item)) ?? []).map(toTwin);
      count ||= twins.length;
      return whole.replace(/<\/[\w:]+>$/, (end) => twins.join("") + end);
    }),
  );
  return count;
}

/** The built-in number formats that show negative amounts in red. Each follows the same format in black. */
const redFormats = /(?<=\bnumFmtId=["'])(?:6|8|38|40)\b/;

/** Adds the twins to a workbook, and returns the function that makes a sheet use them. */
export function addBlackStyles(workbook: OfficePackage): (sheet: string) => string {
  const styles = "xl/styles.xml";
  const dropNumberColors = (xml: string): string =>
    xml.replace(/\[(?:Blue|Cyan|Green|Magenta|Red|White|Yellow|Color ?\d+)\]/gi, "");
  const twinFormats = new Map<string, number>();
  addTwins(workbook, styles, ["numFmts", "numFmt"], (format) =>
    dropNumberColors(format).replace(/(?<=\bnumFmtId=["'])\d+/, (id) =>
      String(twinFormats.getOrInsert(id, Number(id) + 10_000)),
    ),
  );
  const fonts = addTwins(workbook, styles, ["fonts", "font"], dropColors);
  const borders = addTwins(workbook, styles, ["borders", "border"], dropColors);
  const cells = addTwins(workbook, styles, ["cellXfs", "xf"], (style) =>
    shift(shift(style, /\bfontId=["']/, fonts), /\bborderId=["']/, borders)
      .replace(/(?<=\bfillId=["'])\d+/, "0")
      .replace(/(?<=\bnumFmtId=["'])\d+/, (id) => String(twinFormats.get(id) ?? id))
      .replace(redFormats, (id) => String(Number(id) - 1)),
  );
  const conditions = addTwins(workbook, styles, ["dxfs", "dxf"], (style) =>
    dropNumberColors(dropColors(style)).replace(matchElements("fill"), ""),
  );
  const texts = addTwins(workbook, "xl/sharedStrings.xml", ["sst", "si"], dropColors);
  return (original) => {
    // Colour scales, bars and icons have their colours in the rule, as have the rules in a sheet's extensions.
    let sheet = original.replace(matchElements("cfRule"), (rule) => (/\bdxfId=/.test(rule) ? rule : ""));
    sheet = shift(dropColors(sheet), /\bdxfId=["']/, conditions);
    sheet = shift(sheet, /<(?:\w+:)?(?:c|row|col)\b[^<>]*?\s(?:s|style)=["']/, cells);
    return shift(sheet, /\st=["']s["'][^<>]*>\s*<(?:\w+:)?v>/, texts);
  };
}
