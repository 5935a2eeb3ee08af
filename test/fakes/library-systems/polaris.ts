// Polaris's SIP service.
//
// Sources: Innovative's article on the messages 63 and 64 (iii.rightanswers.com, 161220154607673); answers
// recorded in the tests of ThePalaceProject/circulation and Edmonton-Public-Library/Metro.
// PA is the number of the patron code, not a date. PX is the expiry, and PY says whether it has passed.
// A wrong PIN sets the same four flags as a block. The recorded status denies message 63, which is answered.
// No source tells the character set, for which the standard's stands here, or the answer for a lost card.
import { answerDate, flags, noItems, writeFields, yesOrNo } from "./lines.ts";
import { lastNameFirst } from "./patrons.ts";
import { converseByStandard, type PatronRequest } from "./standard.ts";
import type { System } from "./system.ts";

const institution = "3";
const category = { field: "PA", value: "17" };
const statuses = { good: "", blocked: "YYYY", expired: "YYYY", lost: "YYYYY" } as const;
const ownFields = "U1|U2|U3|U4|U5|PZ|";

function describePatron({ barcode, patron, isPinRight }: PatronRequest): string {
  const head = (status: string) =>
    `64${flags(status)}001${answerDate}${noItems}AO${institution}|AA${barcode}|`;
  if (!patron) {
    const AF = "Patron does not exist.";
    const fields = "AE, |BZ0000|CA0000|CB0000|BLN|CQN|BHUSD|BV0.00|CC0.00|BD|BE|BF|BC|PA0|PE|PS|";
    return `${head("YYYY")}${fields}${ownFields}PX|PYN|FA0.00|${writeFields({ AF, AG: AF })}`;
  }
  const note = patron.standing === "good" ? "Patron status is ok." : "Patron has blocks.";
  const notes = isPinRight
    ? { AF: note, AG: note }
    : { AF: "Invalid patron password. Passwords do not match.", AG: "Invalid patron password." };
  return (
    head(isPinRight ? statuses[patron.standing] : "YYYY") +
    `AE${lastNameFirst(patron)}|BZ0050|CA0075|CB0075|BLY|CQ${yesOrNo(isPinRight)}|BHUSD|BV0.00|CC9.99|` +
    `BD|BE${patron.email}|BF|BC19800214    000000|PA${category.value}|PEMAIN|PS|${ownFields}` +
    `PX${patron.expiry}    235959|PY${yesOrNo(patron.standing === "expired")}|FA0.00|${writeFields(notes)}`
  );
}

const status =
  `98YYYYYN300003${answerDate}2.00AO${institution}|AMMain Library|BXYYYYYYYNYNNNYYNN|` +
  "AFSystem status ok.|AGSystem status ok.|";

export const polaris: System = {
  institution,
  location: institution,
  category,
  expiryField: "PX",
  nameOf: lastNameFirst,
  converse: (switches) => converseByStandard({ encoding: "cp850", status, describePatron }, switches),
};
