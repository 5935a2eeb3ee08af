// A paper that an organisation must be able to show, and its form as a page. Its texts are French, since French law asks for them: they are
// no part of the catalogues.

export interface PaperSection {
  readonly title: string;
  readonly text?: readonly string[];
  readonly list?: readonly string[];
  /** First row: heads. */
  readonly table?: readonly (readonly string[])[];
}

export interface Paper {
  readonly title: string;
  readonly sections: readonly PaperSection[];
}

/** Placeholder for what only the organisation can say. The page has a field there, to be filled in before printing. */
export const toComplete = "………………………… (à compléter)";

/** Placeholder where a word is enough, such as a severity. */
export const toJudge = "………";
const blank = /…+(?: \(à compléter\))?/g;

/** Text as it is printed in French: no line begins with a punctuation mark. */
export const bound = (text: string): string => text.replace(/ (?=[?!:;»])|(?<=[«°]) /g, "\u00a0");

/** Renders a paper as an HTML page, whose blanks can be filled in before printing. */
export function paperPage({ title, sections }: Paper): string {
  return `<!doctype html>
<html lang="fr"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>${safe(title)}</title>
<style>${style}</style></head><body><main><h1>${safe(title)}</h1>
<p class="screen">Cliquez sur un champ en pointillés pour le remplir, puis imprimez cette page. Rien n'est enregistré.</p>
${sections.map(sectionOf).join("\n")}
</main></body></html>
`;
}

function sectionOf({ title, text = [], list = [], table }: PaperSection): string {
  return [
    `<h2>${safe(title)}</h2>`,
    ...text.map((line) => `<p>${filled(line)}</p>`),
    ...(list.length === 0 ? [] : [`<ul>${list.map((line) => `<li>${filled(line)}</li>`).join("")}</ul>`]),
    ...(table ? [tableOf(table)] : []),
  ].join("\n");
}

/** A wide table becomes a list on a phone, where each cell names its column. */
function tableOf([heads = [], ...rows]: readonly (readonly string[])[]): string {
  const isWide = heads.length > 2;
  const cellOf = (cell: string, head: string, row: string): string =>
    isWide
      ? `<td data-head="${safe(head)}">${filled(cell, `${head} (${row})`)}</td>`
      : `<td>${filled(cell, row)}</td>`;
  return [
    `<table${isWide ? ' class="wide"' : ""}><thead><tr>${heads.map((head) => `<th scope="col">${safe(head)}</th>`).join("")}</tr></thead><tbody>`,
    ...rows.map(
      (row) => `<tr>${row.map((cell, i) => cellOf(cell, heads[i] ?? "", row[0] ?? "")).join("")}</tr>`,
    ),
    "</tbody></table>",
  ].join("\n");
}

/** Text with a field, named `label`, in each place that is to be completed. The browser edits it without a script. */
function filled(line: string, label = line.split(" :")[0] ?? ""): string {
  const field = (text: string): string =>
    `<span class="field" role="textbox" aria-label="${safe(label)}" contenteditable="plaintext-only">${text}</span>`;
  return safe(line).replace(blank, field);
}

const safe = (text: string): string =>
  bound(text)
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");

const style = `body{font:16px/1.5 system-ui,sans-serif;color:#1d2630;background:#fff;margin:0}main{max-width:760px;margin:32px auto;padding:0 16px}
h1{font-size:26px;line-height:1.25}h2{font-size:18px;margin:28px 0 8px}p{margin:8px 0}p,li,td{overflow-wrap:break-word}
table{border-collapse:collapse;width:100%}td,th{text-align:left;vertical-align:top;padding:6px 12px 6px 0;border-bottom:1px solid #767d84}
.screen{background:#e8f4f2;padding:8px 12px;border-radius:8px}.field{border-bottom:1px dotted #0f766e;cursor:text}
@media screen and (max-width:600px){.wide thead{display:none}.wide tr,.wide td{display:block}.wide tr{border-bottom:1px solid #767d84}
.wide td{border:0;padding:3px 0}.wide td:first-child{font-weight:600}.wide td:not(:first-child)::before{content:attr(data-head) " : "}}
@page{size:A4;margin:18mm}@media print{body{font-size:10.5pt}main{max-width:none;margin:0;padding:0}.screen{display:none}.field{border:0}
h1{font-size:18pt}h2{font-size:13pt;margin:16pt 0 4pt;break-after:avoid}tr,li{break-inside:avoid}p{orphans:3;widows:3}}`;
