// Converts between typed page ranges, such as "1-3, 5", and sets of page numbers.

/** Parses page ranges for a document of `total` pages. An open range runs to the last page. */
export function parsePageRanges(text: string, total: number): ReadonlySet<number> {
  const pages = text.split(",").flatMap((part) => {
    const [, first = "", dash, last = ""] = /^\s*(\d*)\s*(-?)\s*(\d*)\s*$/.exec(part) ?? [];
    if (first === "" && last === "") return [];
    const from = first === "" ? 1 : Number(first);
    const to = Math.min(total, dash ? (last === "" ? total : Number(last)) : from);
    return Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i);
  });
  return new Set(pages);
}

/** Formats pages as the shortest list of ranges. Returns "" for all pages. */
export function formatPageRanges(pages: ReadonlySet<number>, total: number): string {
  if (pages.size >= total) return "";
  const ranges: [number, number][] = [];
  for (const page of [...pages].sort((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last && last[1] === page - 1) last[1] = page;
    else ranges.push([page, page]);
  }
  return ranges.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`)).join(", ");
}
