// Sierra's SIP2 server.
//
// Source: answers recorded in the tests of ThePalaceProject/circulation, which reads them as code page 850.
// They have no category and no expiry. Their dates have zeros for a zone, and the counts of an unknown
// patron are blank. A wrong PIN sets twelve flags, that of a lost card among them.
// No source tells the status, which has only the standard's required fields here, or the answers for a
// blocked, expired or lost card: these get the flags and the second message of a wrong PIN.
import { answerDate, flags, noItems, yesOrNo } from "./lines.ts";
import { lastNameFirst, type Patron } from "./patrons.ts";
import { converseByStandard, type PatronRequest } from "./standard.ts";
import type { System } from "./system.ts";

const institution = "main";
const date = answerDate.replace("    ", "0000");
const seeStaff = "see a staff member for assistance.";

const nameOf = (patron: Patron): string => lastNameFirst(patron).toUpperCase();

function describePatron({ barcode, patron, isPinRight }: PatronRequest): string {
  const identity = `AO${institution} |AA${barcode}|`;
  if (!patron) {
    const note = `AFYour library card number cannot be located.  Please ${seeStaff}|`;
    return `64${flags("Y")}   ${date}${" ".repeat(24)}${identity}AENo Name|BLN|${note}`;
  }
  const isRefused = !isPinRight || patron.standing !== "good";
  return (
    `64${flags(isRefused ? "Y  YYYYYYYYYYY" : "")}000${date}${noItems}${identity}AE${nameOf(patron)}|` +
    `BZ0030|CA0050|CB0050|BLY|CQ${yesOrNo(isPinRight)}|BV0|CC15.00|BE${patron.email}|` +
    (isPinRight ? "" : `AFInvalid PIN entered.  Please try again or ${seeStaff}|`) +
    (isRefused ? `AFThere are unresolved issues with your account.  Please ${seeStaff}|` : "")
  );
}

const status = `98YYYYNN999999${date}2.00AO${institution} |BXYYYYYYYYYYYYYYYY|`;

export const sierra: System = {
  institution,
  location: institution,
  nameOf,
  converse: (switches) => converseByStandard({ encoding: "cp850", status, describePatron }, switches),
};
