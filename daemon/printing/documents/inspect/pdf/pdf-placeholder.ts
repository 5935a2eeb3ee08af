// Recognises a PDF whose page only stands in for the document, such as a form's "Please wait…". The file's
// structure decides, so neither the language of that page nor the engine that would draw it matters.
import type { DocumentCode } from "#domain/refusal.ts";
import type { PdfFile } from "./pdf-file.ts";
import {
  isArray,
  isDict,
  isName,
  isRef,
  PdfDamage,
  type PdfDict,
  PdfTooLarge,
  type PdfValue,
} from "./pdf-syntax.ts";

/** How much of a tree or a list is searched. What is looked for stands at its start in real files. */
const maxItems = 200;

/** A form's settings take a few kB, unless they share one stream with the whole form. */
const maxFormBytes = 16 * 1024 * 1024;

/** Says why the pages of a PDF are not its content; undefined if they are. */
export function detectPlaceholder(file: PdfFile): DocumentCode | undefined {
  const catalog = file.lookUp(file.xref.trailer, "Root");
  const attachments = listAttachments(file, catalog);
  // Before PDF 2.0, Microsoft's rights management marked its cover page in the trailer.
  if (file.xref.trailer.has("Wrapper") || attachments.some((each) => isEncryptedPayload(file, each)))
    return "document-protected";
  if (attachments.length > 0 && isPortfolioCover(file, catalog)) return "document-portfolio";
  return isDynamicForm(file, catalog) ? "document-dynamic-form" : undefined;
}

function listAttachments(file: PdfFile, catalog: PdfValue): PdfDict[] {
  const nodes = listTree(file, file.lookUp(catalog, "Names", "EmbeddedFiles"));
  return [...listAt(file, catalog, "AF"), ...nodes.flatMap((node) => listAt(file, node, "Names"))]
    .slice(0, maxItems)
    .map((each) => file.lookUp(each))
    .filter(isDict);
}

/** Says whether an attachment is the content of an unencrypted wrapper (ISO 32000-2 §7.6.7). */
const isEncryptedPayload = (file: PdfFile, attachment: PdfDict): boolean =>
  attachment.has("EP") || isName(file.lookUp(attachment, "AFRelationship"), "EncryptedPayload");

/**
 * A collection (ISO 32000-2 §12.3.5) has a cover, unless it opens on pages of its own and either has several or
 * hides its files. That is an ordinary document with attachments.
 */
function isPortfolioCover(file: PdfFile, catalog: PdfValue): boolean {
  const collection = file.lookUp(catalog, "Collection");
  if (!isDict(collection)) return false;
  const opensOnAttachment = collection.has("D");
  return opensOnAttachment || (hasOnePage(file) && !isName(file.lookUp(collection, "View"), "H"));
}

/** An XFA form is dynamic if its viewer has to lay it out, and none of its fields is on the file's own pages. */
function isDynamicForm(file: PdfFile, catalog: PdfValue): boolean {
  const form = file.lookUp(catalog, "AcroForm");
  if (!isDict(form) || file.lookUp(form, "XFA") === null || showsFields(file)) return false;
  return file.lookUp(catalog, "NeedsRendering") === true || (hasOnePage(file) && requiresLayout(file, form));
}

const showsFields = (file: PdfFile): boolean =>
  listTree(file, file.pages() ?? null).some((page) =>
    listAt(file, page, "Annots").some((annotation) => {
      // The signature that certifies a form is a field without width.
      const [left, , right] = listAt(file, annotation, "Rect");
      return left !== right && isName(file.lookUp(annotation, "Subtype"), "Widget");
    }),
  );

/** Reads the form's own setting. An XFA form is one stream, or a list of names and streams. */
function requiresLayout(file: PdfFile, form: PdfDict): boolean {
  const streams = [form.get("XFA"), ...listAt(file, form, "XFA")].filter(isRef);
  let bytesLeft = maxFormBytes;
  for (const { ref } of streams) {
    try {
      const text = Buffer.from(file.readContentStream(ref, bytesLeft)).toString("latin1");
      const setting = /<dynamicRender\s*>\s*(\w+)/.exec(text)?.[1];
      bytesLeft -= text.length;
      if (setting !== undefined || bytesLeft <= 0) return setting === "required";
    } catch (error) {
      if (error instanceof PdfTooLarge) return false;
      if (!(error instanceof PdfDamage)) throw error;
    }
  }
  return false;
}

const hasOnePage = (file: PdfFile): boolean => file.lookUp(file.pages(), "Count") === 1;

function listAt(file: PdfFile, holder: PdfValue, key: string): readonly PdfValue[] {
  const list = file.lookUp(holder, key);
  return isArray(list) ? list.slice(0, maxItems) : [];
}

/** Lists the first nodes of a tree of pages or names. */
function listTree(file: PdfFile, root: PdfValue): PdfValue[] {
  const nodes = [root];
  for (const node of nodes) nodes.push(...listAt(file, node, "Kids").slice(0, maxItems - nodes.length));
  return nodes;
}
