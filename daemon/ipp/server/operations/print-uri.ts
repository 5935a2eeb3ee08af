// Print-URI and Send-URI (RFC 8011 §4.2.2, §4.3.2). They work like Print-Job and Send-Document, except that
// the box fetches the document from the client.

import { textOf } from "#ipp-protocol/build.ts";
import { statuses } from "#ipp-protocol/codes.ts";
import { fetchDocument } from "../reference/fetch.ts";
import { parseDocumentUri } from "../reference/reference.ts";
import type { Call, IppContext } from "../request-validation.ts";
import { type IppResponse, statusResponse, unsupportedAttributeResponse } from "../responses.ts";

type Handler = (call: Call, context: IppContext) => Promise<IppResponse>;

/**
 * Time limit for fetching a document from the client. It allows the largest document on a slow connection.
 * There must be a limit, because a hanging client ties up a slot that others need.
 */
const fetchTimeoutMs = 10 * 60_000;

export const withDocumentUri =
  (handler: Handler): Handler =>
  async (call, context) => {
    const uri = textOf(call.operation, "document-uri");
    if (uri === undefined) return statusResponse(statuses.badRequest, "There is no document-uri.");
    const reference = parseDocumentUri(uri, call.connection.address);
    if (typeof reference === "number")
      return unsupportedAttributeResponse(
        reference,
        call.operation,
        "document-uri",
        "A document is fetched by http or ftp, from the device that asks for it.",
      );
    return handler(
      { ...call, document: fetchDocument(reference, context.clock.timeout(fetchTimeoutMs)) },
      context,
    );
  };
