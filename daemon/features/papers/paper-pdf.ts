// Renders a compliance document as a PDF whose blanks are filled in by hand.
import { type Block, heading, listItem, mainHeading, paragraph, space } from "#runtime/paper/blocks.ts";
import { type PaperFile, renderPages } from "#runtime/paper/pages.ts";
import { layOutTable, type TableColumn } from "#runtime/paper/table.ts";
import { applyFrenchSpacing, type ComplianceDocument, type ComplianceSection } from "./paper.ts";

export interface CompliancePdfRequest {
  readonly paper: ComplianceDocument;
  /** The date shown in each page's footer. */
  readonly day: string;
}

const style = { spacing: 1.15 };

export function renderCompliancePdf({ paper: { title, sections }, day }: CompliancePdfRequest): PaperFile {
  const footer = applyFrenchSpacing(`${title} · ${day}`);
  return renderPages({ title, language: "fr", margin: 50, textSize: 10, footer }, [
    mainHeading(applyFrenchSpacing(title)),
    ...sections.flatMap(layOutSection),
  ]);
}

const layOutText = (text: string): Block => paragraph(applyFrenchSpacing(text), style);

function layOutSection({ title, text = [], list = [], table = [] }: ComplianceSection): Block[] {
  const [head, ...rows] = table.map((row) => row.map(applyFrenchSpacing));
  const widths = head?.length === 2 ? [180] : [85, 100];
  const columnAt = (i: number): TableColumn => ({ width: widths[i] ?? "fill" });
  return [
    heading(applyFrenchSpacing(title)),
    ...text.flatMap((line) => [layOutText(line), space(4)]),
    ...(list.length === 0 ? [] : [...list.map(layOutText).map(listItem), space(4)]),
    ...(head ? [layOutTable({ columns: head.map((_, i) => columnAt(i)), head, rows, style })] : []),
  ];
}
