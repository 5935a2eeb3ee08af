// The HTML part of a mail that was written as text: its paragraphs, and links that can be pressed.

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** Text that people typed stays text. */
export const escaped = (text: string): string => text.replaceAll(/[&<>"]/g, (sign) => entities[sign] ?? sign);

/** Turns the text of a mail into an HTML page, escaped, with a paragraph for each block of lines. */
export function htmlOf(text: string, language: string): string {
  const paragraphs = text
    .split(/\n{2,}/)
    .map((paragraph) => `<p>${linked(escaped(paragraph)).replaceAll("\n", "<br>")}</p>`);
  return `<!doctype html><html lang="${escaped(language)}"><body>\n${paragraphs.join("\n")}\n</body></html>`;
}

/** Makes links of addresses that are a line of their own: one within a sentence may be a title that a user chose. */
const linked = (text: string): string =>
  text.replaceAll(/^https?:\/\/\S+$/gm, (address) => `<a href="${address}">${address}</a>`);
