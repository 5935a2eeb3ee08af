// A compliance document that an organisation must be able to present, and its rendering as HTML. The texts
// are required by French law, so they are French only and not in the translation catalogues.
import { escapeHtml } from "#runtime/mail/html.ts";

export interface ComplianceSection {
  readonly title: string;
  readonly text?: readonly string[];
  readonly list?: readonly string[];
  /** The table's rows, starting with the header row. */
  readonly table?: readonly (readonly string[])[];
}

export interface ComplianceDocument {
  readonly title: string;
  readonly sections: readonly ComplianceSection[];
}

/**
 * Placeholder for information that only the organisation has. It is rendered as an editable field, to be
 * filled in before printing.
 */
export const longPlaceholder = "………………………… (à compléter)";

/** A short placeholder for a single word, such as a severity. */
export const shortPlaceholder = "………";
const blank = /…+(?: \(à compléter\))?/g;

/** Applies French typography: uses non-breaking spaces around punctuation so that no line starts with it. */
export const applyFrenchSpacing = (text: string): string =>
  text.replace(/ (?=[?!:;»])|(?<=[«°]) /g, "\u00a0");

/** Renders a compliance document as an HTML page whose blanks can be filled in before printing. */
export function renderComplianceDocument({ title, sections }: ComplianceDocument): string {
  return `<!doctype html>
<html lang="fr"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${toHtmlText(title)}</title>
<style>${style}</style></head><body><main><h1>${toHtmlText(title)}</h1>
<p class="screen">Cliquez sur un champ en pointillés pour le remplir, puis imprimez cette page. Rien n'est enregistré.</p>
${sections.map(renderSection).join("\n")}
</main></body></html>
`;
}

function renderSection({ title, text = [], list = [], table }: ComplianceSection): string {
  return [
    `<h2>${toHtmlText(title)}</h2>`,
    ...text.map((line) => `<p>${renderWithFields(line)}</p>`),
    ...(list.length === 0
      ? []
      : [`<ul>${list.map((line) => `<li>${renderWithFields(line)}</li>`).join("")}</ul>`]),
    ...(table ? [renderTable(table)] : []),
  ].join("\n");
}

/**
 * Renders a table. On a phone a wide table turns into a list in which each cell shows its column's header.
 */
function renderTable([heads = [], ...rows]: readonly (readonly string[])[]): string {
  const isWide = heads.length > 2;
  const cellOf = (cell: string, head: string, row: string): string =>
    isWide
      ? `<td data-head="${toHtmlText(head)}">${renderWithFields(cell, `${head} (${row})`)}</td>`
      : `<td>${renderWithFields(cell, row)}</td>`;
  return [
    `<table${isWide ? ' class="wide"' : ""}><thead><tr>${heads.map((head) => `<th scope="col">${toHtmlText(head)}</th>`).join("")}</tr></thead><tbody>`,
    ...rows.map(
      (row) => `<tr>${row.map((cell, i) => cellOf(cell, heads[i] ?? "", row[0] ?? "")).join("")}</tr>`,
    ),
    "</tbody></table>",
  ].join("\n");
}

/** Renders text with each placeholder as an editable field named `label`. The fields need no JavaScript. */
function renderWithFields(line: string, label = line.split(" :")[0] ?? ""): string {
  const field = (text: string): string =>
    `<span class="field" role="textbox" aria-label="${toHtmlText(label)}" contenteditable="plaintext-only">${text}</span>`;
  return toHtmlText(line).replace(blank, field);
}

const style = `body{font:16px/1.5 system-ui,sans-serif;color:#1d2630;background:#fff;margin:0}main{max-width:760px;margin:32px auto;padding:0 16px}
h1{font-size:26px;line-height:1.25}h2{font-size:18px;margin:28px 0 8px}p{margin:8px 0}p,li,td{overflow-wrap:break-word}
table{border-collapse:collapse;width:100%}td,th{text-align:left;vertical-align:top;padding:6px 12px 6px 0;border-bottom:1px solid #767d84}
.screen{background:#e8f4f2;padding:8px 12px;border-radius:8px}.field{border-bottom:1px dotted #0f766e;cursor:text}
@media screen and (max-width:600px){.wide thead{display:none}.wide tr,.wide td{display:block}.wide tr{border-bottom:1px solid #767d84}
.wide td{border:0;padding:3px 0}.wide td:first-child{font-weight:600}.wide td:not(:first-child)::before{content:attr(data-head) " : "}}
@page{margin:18mm}@media print{body{font-size:10.5pt}main{max-width:none;margin:0;padding:0}.screen{display:none}.field{border:0}
h1{font-size:18pt}h2{font-size:13pt;margin:16pt 0 4pt;break-after:avoid}tr,li{break-inside:avoid}p{orphans:3;widows:3}}`;

const toHtmlText = (text: string): string => escapeHtml(applyFrenchSpacing(text));
