// Inspects a test page from a manufacturer's driver, to show how the box would count it.

import {
  copiesOf,
  impressionsInCopy,
  mergeDocumentSettings,
  packFacts,
  plainTicket,
} from "#domain/jobs/document.ts";
import { mayPassAsOriginal } from "#domain/jobs/driver-passthrough.ts";
import { toBilledFacts } from "#domain/jobs/options/blank-backs.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { recognizeDocument } from "#printing/documents/format-detection.ts";
import { holdDocument, streamHeldDocument } from "#printing/documents/inspect/held-document.ts";
import type { PrintServersService } from "./service.ts";

/** Size limit of a driver's trial file. Three pages of colour raster take a few MB. */
const maxTrialBytes = 64 * 1024 * 1024;

export async function inspectTrialPage(
  inspect: PrintServersService["inspect"],
  document: AsyncIterable<Uint8Array>,
) {
  const file = await holdDocument(document, { maxBytes: maxTrialBytes, directory: undefined });
  if (isRefusal(file)) return file;
  try {
    const { format, isEmpty } = await recognizeDocument(streamHeldDocument(file));
    if (isEmpty) return refuse("document-empty");
    if (isRefusal(format)) return format;
    const found = await inspect(format, () => streamHeldDocument(file), file.length);
    if (isRefusal(found)) return found;
    const { ticket, facts } = mergeDocumentSettings(plainTicket, format, packFacts(found));
    const billed = toBilledFacts(facts, ticket);
    return {
      format,
      impressions: impressionsInCopy(billed, ticket) * copiesOf(billed, ticket),
      options: [...(facts.driver?.options ?? [])],
      removed: [...(facts.driver?.removed ?? [])],
      original: mayPassAsOriginal(format, facts),
    };
  } finally {
    file.close();
  }
}
