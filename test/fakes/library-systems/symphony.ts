// SirsiDynix Symphony's SIP2 server.
//
// Source: answers of several libraries, recorded in Edmonton-Public-Library/Metro.
// PC is the profile, PA the expiry with a time, PD the birth date, and PE a statistical category.
// A lost card has a profile of its own, and is an invalid patron whose PIN is right.
// For a wrong PIN and an unknown card that source tells only the message; their fields are the standard's.
// No source tells the character set, for which the standard's stands here.
import { answerDate, flags, noItems, yesOrNo } from "./lines.ts";
import { lastNameFirst } from "./patrons.ts";
import { converseByStandard, type PatronRequest } from "./standard.ts";
import type { System } from "./system.ts";

const institution = "MAIN";
const category = { field: "PC", value: "ADULT" };

const standings = {
  good: { status: "", note: "OK" },
  blocked: { status: "YYYY", note: "User BARRED" },
  expired: { status: "YYYY", note: "Privilege has expired" },
  lost: { status: "YYYYY", note: "User card marked LOST" },
} as const;

function describePatron({ barcode, patron, isPinRight }: PatronRequest): string {
  const head = (status: string) => `64${flags(status)}000${answerDate}${noItems}AO|AA${barcode}|`;
  if (!patron) return `${head("YYYY")}AE|BLN|AFUser not found|`;
  const { status, note } = standings[patron.standing];
  const isLost = patron.standing === "lost";
  return (
    `${head(status)}AE${lastNameFirst(patron)}|AQ${institution}|BZ0025|CA0050|CB0050|` +
    `BL${yesOrNo(!isLost)}|CQ${yesOrNo(isPinRight)}|BV 0.00|BE${patron.email}|BHUSD|` +
    `PA${patron.expiry}    235900|PD19800214|PC${isLost ? "LOSTCARD" : category.value}|PECITY|` +
    `DB$0.00|DM$500.00|AF${isPinRight ? note : "Invalid PIN for station user"}|`
  );
}

const status = `98YYYYYN600003${answerDate}2.00AO${institution}|AM${institution}|BXYYYYYYYYYYYNNYYY|ANSIPCHK|`;

export const symphony: System = {
  institution,
  location: institution,
  category,
  expiryField: "PA",
  nameOf: lastNameFirst,
  converse: (switches) => converseByStandard({ encoding: "cp850", status, describePatron }, switches),
};
