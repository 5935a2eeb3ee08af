// Keeps a document's title, author, subject and keywords out of the PDFs that the box makes for a printer. Pure.

/** PostScript for Ghostscript's `pdfwrite`. It must run after the document, whose own values it replaces. */
export const clearPropertiesProgram = "[ /Title () /Author () /Subject () /Keywords () /DOCINFO pdfmark";

/**
 * Overwrites the information dictionary and the XMP packet of a PDF from LibreOffice, which compresses neither.
 * Spaces take their place, so that every offset stays right.
 */
export function blankProperties(pdf: Buffer): void {
  const blank = (from: number, opening: string, closing: string): void => {
    const start = from < 0 ? -1 : pdf.indexOf(opening, from);
    const end = start < 0 ? -1 : pdf.indexOf(closing, start);
    if (end >= 0) pdf.fill(" ", start + opening.length, end);
  };
  const [, info] = /\/Info (\d+) 0 R/.exec(pdf.toString("latin1", pdf.lastIndexOf("trailer"))) ?? [];
  blank(pdf.lastIndexOf(`\n${info} 0 obj`), "<<", ">>\nendobj");
  blank(pdf.lastIndexOf("<rdf:RDF"), ">", "</rdf:RDF>");
}
