// Print-URI and Send-URI (RFC 8011 §4.2.2, §4.3.2): the same as with a document, which is fetched from the client.
import { type Answer, say, unsupportedOf } from "../answer.ts";
import { textOf } from "../../../ipp-protocol/build.ts";
import { statuses } from "../../../ipp-protocol/codes.ts";
import { fetchDocument } from "../reference/fetch.ts";
import { readReference } from "../reference/reference.ts";
import type { Call, IppContext } from "../ipp-context.ts";

type Act = (call: Call, context: IppContext) => Promise<Answer>;

/** Time limit: the largest document over a slow line; a client that hangs keeps a place others need. */
const fetchWithinMs = 10 * 60_000;

export const byReference =
  (act: Act): Act =>
  async (call, context) => {
    const uri = textOf(call.operation, "document-uri");
    if (uri === undefined) return say(statuses.badRequest, "There is no document-uri.");
    const reference = readReference(uri, call.connection.address);
    if (typeof reference === "number")
      return unsupportedOf(
        reference,
        call.operation,
        "document-uri",
        "A document is fetched by http or ftp, from the device that asks for it.",
      );
    return act(
      { ...call, document: fetchDocument(reference, context.clock.timeout(fetchWithinMs)) },
      context,
    );
  };
