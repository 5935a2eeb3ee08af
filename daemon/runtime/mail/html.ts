// Generates the HTML part of a plain-text mail, with paragraphs and clickable links.

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** Escapes HTML special characters, so that user input cannot inject markup. */
export const escapeHtml = (text: string): string =>
  text.replaceAll(/[&<>"]/g, (sign) => entities[sign] ?? sign);

/** Like `escapeHtml`, and escapes apostrophes too. */
export const escapeHtmlFully = (text: string): string => escapeHtml(text).replaceAll("'", "&#39;");

/** Turns the text of a mail into an HTML page, escaped, with a paragraph for each block of lines. */
export function mailTextToHtml(text: string, language: string): string {
  const paragraphs = text
    .split(/\n{2,}/)
    .map((paragraph) => `<p>${linkifyUrls(escapeHtml(paragraph)).replaceAll("\n", "<br>")}</p>`);
  return `<!doctype html><html lang="${escapeHtml(language)}"><body>\n${paragraphs.join("\n")}\n</body></html>`;
}

/**
 * Turns URLs that are alone on a line into links. A URL inside a sentence is left alone, since it may be part
 * of a user-chosen title.
 */
const linkifyUrls = (text: string): string =>
  text.replaceAll(/^https?:\/\/\S+$/gm, (address) => `<a href="${address}">${address}</a>`);
