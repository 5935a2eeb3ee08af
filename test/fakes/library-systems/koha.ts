// Koha's SIP server on its raw port, for an account with neither `encoding` nor `terminator`.
//
// Sources: the modules SIPServer, Sip, MsgType, Checksum and Patron of C4::SIP, in openfifth/koha and
// Koha-Community/Koha, and the sample configuration of Koha's Debian package.
// Compared with the real server of Koha 3.17, over patrons in memory; where they differ, today's source holds.
// The location code and the institution of a request are ignored. No field tells the expiry.
// Not imitated: the idle timeouts, and the lock after a number of wrong PINs that a site may set.
import {
  answerDate,
  checksumOf,
  decrypt,
  type Encoding,
  encode,
  encrypt,
  fieldsStart,
  flags,
  noItems,
  readFields,
  sendAgain,
  writeFields,
  yesOrNo,
} from "./lines.ts";
import { findPatron, firstNameFirst, isAccount } from "./patrons.ts";
import { refuseToImitate, type System } from "./system.ts";

const institution = "CPL";
const category = { field: "PC", value: "PT" };

const standings = {
  good: { status: "", note: "" },
  blocked: { status: "YYYY", note: "" },
  expired: { status: "YYYY", note: "Your account has expired as of 01/31/2020" },
  lost: { status: "YYYYY", note: " -- Borrower's card reported lost." },
} as const;

function describePatron(message: string): string {
  const { AA = "", AD } = readFields(message, fieldsStart.patron);
  const patron = findPatron(AA);
  // A blank language is made up for a known patron only. For an unknown one the answer is shorter.
  const language = message.slice(2, 5).trimEnd() || (patron ? "000" : "");
  const head = (status: string) => `64${flags(status)}${language}${answerDate}${noItems}`;
  if (!patron)
    return head("YYYY") + writeFields({ AO: institution, AA, AE: "", BL: "N", AF: "Invalid cardnumber" });
  const { status, note } = standings[patron.standing];
  // The bytes are hashed as they come, so a PIN is UTF-8 whatever the account's encoding.
  const CQ = AD === undefined ? undefined : yesOrNo(AD === encode(patron.pin, "utf-8"));
  return (
    head(status) +
    writeFields({ AO: institution, AA, AE: firstNameFirst(patron), BL: "Y", CQ, BH: "USD", BV: "0" }) +
    writeFields({ CC: "5", BE: patron.email, PC: category.value, PI: yesOrNo(status === "") }) +
    writeFields({ AF: `Greetings from Koha. ${note}${CQ === "N" ? " -- Invalid password" : ""}` })
  );
}

/** Without an encoding Perl prints Latin-1 if that suffices, else UTF-8, but sums the characters. */
function write(text: string, sequence: string | undefined, encoding: Encoding | undefined): string {
  if (encoding || encode(text, "latin1") === text)
    return `${encrypt(encode(text, encoding ?? "latin1"), sequence)}\r\n`;
  const summed = `${text}AY${sequence}AZ`;
  const line =
    sequence === undefined ? text : summed + checksumOf(Buffer.from(summed, "latin1").toString("latin1"));
  return `${encode(line, "utf-8")}\r\n`;
}

export const koha: System = {
  institution,
  location: institution,
  category,
  nameOf: firstNameFirst,
  converse({ encoding }) {
    let isLoggedIn = false;
    return (received) => {
      // The end is trimmed even where it belongs to the last field, such as a PIN that ends in "!".
      const line = received.replace(/^[^A-z0-9]+|[^A-z0-9]+$|\n/g, "");
      if (line === "" || !(isLoggedIn || line.startsWith("93"))) return { closes: true };
      const { message, sequence, isDamaged } = decrypt(line);
      if (isDamaged) return { bytes: sendAgain, closes: !isLoggedIn };
      const reply = (text: string) => ({ bytes: write(text, sequence, encoding) });
      switch (message.slice(0, 2)) {
        case "93":
          isLoggedIn = /^93[0 ]{2}/.test(message) && isAccount(readFields(message, fieldsStart.login));
          return reply(isLoggedIn ? "941" : "940");
        case "99":
          return reply(`98YYYYNN025005${answerDate}2.00AO${institution}|BXYYYYYYYYYYYNYYYY|`);
        case "63":
          return reply(describePatron(message));
        default:
          return refuseToImitate(message);
      }
    };
  },
};
