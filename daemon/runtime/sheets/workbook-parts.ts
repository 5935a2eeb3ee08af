// Finds the parts of a workbook by the relationships between them (ECMA-376, part 2, section 9.3).
import { posix } from "node:path";
import type { SheetChoice } from "./sheet.ts";
import { maxUnpackedBytes, SheetRefused } from "./sheet-limits.ts";
import { toEntryName, type ZipEntry } from "./workbook-archive.ts";
import type { FirstYear } from "./workbook-formats.ts";
import { decode, readPart } from "./workbook-xml.ts";

export interface WorkbookParts {
  /** The chosen sheet of cells. Hidden sheets do not count. */
  readonly sheet: ZipEntry;
  readonly texts: ZipEntry | undefined;
  readonly styles: ZipEntry | undefined;
  readonly firstYear: FirstYear;
}

/** `kind` is the last word of the relationship's type, which is the same in strict and transitional files. */
type Relationship = { readonly id: string; readonly kind: string; readonly name: string };

/** Sheets after this many are not looked at. */
const maxSheets = 1_000;
const maxTitleLength = 200;
const maxNameLength = 1_024;

/** Throws if a part is missing, or if those that are read would unpack to too much. */
export async function findWorkbookParts(
  entries: ReadonlyMap<string, ZipEntry>,
  { place = 0, onSheets }: SheetChoice,
): Promise<WorkbookParts> {
  let unpackedBytes = 0;
  const find = (name: string | undefined): ZipEntry | undefined => {
    const entry = entries.get(toEntryName(name ?? ""));
    unpackedBytes += entry?.size ?? 0;
    if (unpackedBytes > maxUnpackedBytes) throw new SheetRefused("too-much");
    return entry;
  };
  let workbook = "xl/workbook.xml";
  await readRelationships(find("_rels/.rels"), "", ({ kind, name }) => {
    if (kind === "officeDocument") workbook = name;
  });
  const { titles, hiddenSheets, firstYear } = await readSheetList(requirePart(find(workbook)));
  const { dir, base } = posix.parse(workbook);
  const names = new Map<string, string>();
  const worksheets = new Map<string, string>();
  await readRelationships(find(posix.join(dir, "_rels", `${base}.rels`)), dir, ({ id, kind, name }) => {
    if (kind === "sharedStrings" || kind === "styles") names.set(kind, name);
    else if (kind === "worksheet" && titles.has(id) && !worksheets.has(id)) worksheets.set(id, name);
  });
  const sheets = [...titles].filter(([id]) => worksheets.has(id));
  onSheets?.({ sheets: sheets.map(([, title]) => title), hiddenSheets });
  if (place > 0 && place >= sheets.length) throw new SheetRefused("empty");
  return {
    sheet: requirePart(find(worksheets.get(sheets[place]?.[0] ?? ""))),
    texts: find(names.get("sharedStrings") ?? "xl/sharedStrings.xml"),
    styles: find(names.get("styles") ?? "xl/styles.xml"),
    firstYear,
  };
}

function requirePart(entry: ZipEntry | undefined): ZipEntry {
  if (!entry) throw new Error("a part of the workbook is missing");
  return entry;
}

/** Finds the title of each visible sheet by its relationship, in order, and the year from which dates count. */
async function readSheetList(entry: ZipEntry): Promise<{
  readonly titles: ReadonlyMap<string, string>;
  readonly hiddenSheets: readonly string[];
  readonly firstYear: FirstYear;
}> {
  const found = {
    titles: new Map<string, string>(),
    hiddenSheets: [] as string[],
    firstYear: 1900 as FirstYear,
  };
  await readPart(entry, {
    open: (name, getAttributes) => {
      if (name === "workbookPr" && /^(?:1|true)$/.test(getAttributes()["date1904"] ?? ""))
        found.firstYear = 1904;
      if (name !== "sheet" || found.titles.size === maxSheets) return;
      const { state = "visible", name: title = "", ...others } = getAttributes();
      const id = Object.entries(others).find(([key]) => key.endsWith(":id"))?.[1] ?? "";
      const shown = decode(title.slice(0, maxTitleLength));
      if (state === "visible" && id.length <= maxNameLength) found.titles.set(id, shown);
      else if (found.hiddenSheets.length < maxSheets) found.hiddenSheets.push(shown);
    },
  });
  return found;
}

/** Reports each relationship of a part in `folder`, with the name of its target in the archive. */
async function readRelationships(
  entry: ZipEntry | undefined,
  folder: string,
  report: (relationship: Relationship) => void,
): Promise<void> {
  if (!entry) return;
  await readPart(entry, {
    open: (_, getAttributes) => {
      const { Id: id = "", Type: type = "", Target: target = "" } = getAttributes();
      if (target === "" || target.length > maxNameLength) return;
      const name = posix.resolve("/", folder, decode(target).replaceAll("\\", "/")).slice(1);
      report({ id, kind: type.slice(type.lastIndexOf("/") + 1), name });
    },
  });
}
