// Ex Libris Alma, which is reached only through TLS with a certificate of the client.
//
// Sources: the openings of the pages on self-check and on SIP2 messages at developers.exlibrisgroup.com,
// and CARLI's guide to self-check integration. They tell the transport, the form of the institution's code,
// and that login, status and patron information are supported.
// No recorded answer was found. The answers here have only fields that the standard defines, so no category
// and no expiry, and the character set is a choice. What a wrong terminal password does is not known.
import { answerDate, flags, noItems, writeFields, yesOrNo } from "./lines.ts";
import { lastNameFirst } from "./patrons.ts";
import { converseByStandard, type PatronRequest } from "./standard.ts";
import type { System } from "./system.ts";

const institution = "01MY_INST";
const statuses = { good: "", blocked: "YYYY", expired: "YYYY", lost: "YYYYY" } as const;

function describePatron({ barcode, patron, isPinRight }: PatronRequest): string {
  return (
    `64${flags(patron ? statuses[patron.standing] : "YYYY")}000${answerDate}${noItems}` +
    writeFields({ AO: institution, AA: barcode, AE: patron ? lastNameFirst(patron) : "" }) +
    writeFields({ BL: yesOrNo(patron !== undefined), CQ: yesOrNo(isPinRight), BE: patron?.email })
  );
}

const status = `98YYYYNN999999${answerDate}2.00AO${institution}|BXYYYNYYYYYYYNNNYY|`;

export const alma: System = {
  institution,
  location: "MAIN",
  needsClientCertificate: true,
  nameOf: lastNameFirst,
  converse: (switches) => converseByStandard({ encoding: "utf-8", status, describePatron }, switches),
};
