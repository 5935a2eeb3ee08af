// Evergreen's SIPServer on its raw port, with the sample configuration.
//
// Sources: evergreen-library-system/SIPServer (0483b04); OpenILS::SIP, its module Patron and the sample
// configuration oils_sip in evergreen-library-system/Evergreen (921164c).
// Compared with the real server and its real module Patron, over patrons in memory.
// The location code and the institution of a request are ignored.
// Not imitated: the idle timeout, and SIP2Mediator, the other server that Evergreen offers.
import {
  answerDate,
  decode,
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
import { findPatron, isAccount, type Patron } from "./patrons.ts";
import { refuseToImitate, type System } from "./system.ts";

const institution = "gapines";
const category = { field: "PC", value: "Patrons" };
const loginAttempts = 3;

/** Recalls are denied to everybody. */
const standings = {
  good: { status: "  Y", AF: undefined },
  blocked: { status: "YYYY", AF: "barred" },
  expired: { status: "YYYY", AF: "blocked" },
} as const;

/** Both blanks around the middle name stay when there is none. */
const nameOf = ({ firstName, lastName }: Patron): string => `${firstName}  ${lastName}`;

function describePatron(message: string): string {
  const { AA = "", AD } = readFields(message, fieldsStart.patron);
  const patron = findPatron(AA);
  if (!patron || patron.standing === "lost") {
    const head = `64${flags("YYYY")}${message.slice(2, 5).trim() || "000"}${answerDate}${noItems}`;
    return head + writeFields({ AO: institution, AA, AE: "", BL: "N" });
  }
  const { status, AF } = standings[patron.standing];
  const CQ = AD === undefined ? undefined : yesOrNo(AD === encode(patron.pin, "utf-8"));
  return (
    `64${flags(status)}000${answerDate}${noItems}` +
    writeFields({ AO: institution, AA, AE: nameOf(patron), BH: "USD", BE: patron.email, AQ: "BR1" }) +
    writeFields({ BL: "Y", CQ, PA: patron.expiry, PC: category.value, PI: "Filtered", XI: AA.slice(-1), AF })
  );
}

/** Accents are parted from their letters in every encoding. ASCII then drops them; Latin-1 lacks them. */
function write(text: string, encoding: Encoding): string {
  const parted = text.normalize("NFD");
  return encode(encoding === "ascii" ? parted.replace(/\p{M}/gu, "") : parted, encoding);
}

export const evergreen: System = {
  institution,
  location: "BR1",
  category,
  expiryField: "PA",
  nameOf,
  converse({ encoding = "ascii" }) {
    let isLoggedIn = false;
    let failedLogins = 0;
    return (received) => {
      // Every request is read as UTF-8, so other bytes are replaced and then fail the checksum.
      const text = decode(received, "utf-8").replace(/^[^A-z0-9]+|[^A-z0-9]+$|\n/g, "");
      if (text === "") return {};
      if (!isLoggedIn && text.startsWith("99")) return { closes: true };
      const { message, sequence, isDamaged } = decrypt(encode(text, "utf-8"));
      if (isDamaged) return { bytes: sendAgain, closes: !isLoggedIn };
      const reply = (answer: string) => ({ bytes: `${encrypt(write(answer, encoding), sequence)}\r` });
      if (message.startsWith("93")) {
        if (!/^93[0 ]{2}/.test(message) || !isAccount(readFields(message, fieldsStart.login)))
          return { ...reply("940"), closes: isLoggedIn || ++failedLogins === loginAttempts };
        isLoggedIn = true;
        return reply("941");
      }
      if (!isLoggedIn) return { closes: true };
      if (message.startsWith("99"))
        return reply(`98YYYYNN600003${answerDate}2.00AO${institution}|BXYYYYYYYYYYYNNNYY|`);
      return message.startsWith("63") ? reply(describePatron(message)) : refuseToImitate(message);
    };
  },
};
