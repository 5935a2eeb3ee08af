// FOLIO's edge-sip2, for a tenant that has settings for itself and for one location code.
//
// Source: folio-org/edge-sip2 (71d7d8b): its main verticle, parser, repositories, templates and README.
// Compared with the real parser and templates; the rest of the server was only read.
// As delivered it checks no PIN and sends no CQ, takes no checksums, and speaks code page 850.
// It never closes a connection. No field tells the expiry.
// That source does not tell what becomes of an expired or a lost card, since other modules decide it.
// Here both are inactive users, whom edge-sip2 reports as unknown.
import {
  answerDate,
  decode,
  decrypt,
  encode,
  encrypt,
  fieldsStart,
  noItems,
  readFields,
  sendAgain,
  writeFields,
  yesOrNo,
} from "./lines.ts";
import { findPatron, firstNameFirst, isAccount } from "./patrons.ts";
import { refuseToImitate, type System } from "./system.ts";

const institution = "diku";
const location = "desk1";
const category = { field: "FU", value: "undergrad" };
const problem = "Problems handling the request: ";
const allDenied = "Y".repeat(14);
const seeStaff = "Please see a staff member for assistance.";

/** Returns why the parser throws, if it does. A checksum that it does not expect is an unfinished field. */
function findParserError(message: string): string | undefined {
  if (message.startsWith("99")) return undefined;
  const date = message.slice(5, 23);
  if (message.startsWith("63") && !/^\d{8} {3}[ A-IK-Z]\d{6}$/.test(date))
    return `Text '${date}' could not be parsed at index ${/^\d{8}\D/.test(date) ? 8 : 0}`;
  if (message.endsWith("|")) return undefined;
  const field = message.split("|").at(-1)?.slice(0, 2);
  return `Field does not contain a valid delimiter: ${field === "AY" ? "UNKNOWN" : field}`;
}

function describePatron(message: string, isLoggedIn: boolean, checksPins: boolean): string {
  const { AO, AA, AD } = readFields(message, fieldsStart.patron);
  // The template fails without an institution, and an empty line is sent.
  if (AO === undefined) return "";
  const patron = isLoggedIn ? findPatron(AA) : undefined;
  if (!patron || patron.standing === "expired" || patron.standing === "lost") {
    const AF = `Your library card number cannot be located. ${seeStaff}`;
    const fields = writeFields({ AO, AA, AE: AA, BL: "N", BE: "", AF, FU: "", FV: "" });
    return `64${allDenied}000${answerDate}${noItems}${fields}`;
  }
  const isBlocked = patron.standing === "blocked";
  const language = /^0([01]\d|2[0-7])/.exec(message.slice(2))?.[0] ?? "000";
  const CQ = checksPins ? yesOrNo(AD === patron.pin) : undefined;
  const AF = isBlocked ? `There are unresolved issues with your account. ${seeStaff}` : undefined;
  return (
    `64${isBlocked ? allDenied : " ".repeat(14)}${language}${answerDate}${"0000".repeat(5)}    ` +
    writeFields({ AO, AA, AE: firstNameFirst(patron), BL: "Y", CQ, BH: "USD", BV: "0.0" }) +
    writeFields({ BE: patron.email, AF, FU: category.value, FV: "Undergraduate Student" })
  );
}

/** The template fails for a location code without settings, and an empty line is sent. */
const describeStatus = (locationCode: string | undefined): string =>
  locationCode === location
    ? `98YYYNNN005003${answerDate}2.00AO${institution}|AMMain Library|BXNYYNYYYYYNNNNNNN|AN${location}|`
    : "";

const missingToken =
  "Headers not set correctly: Access token is missing. Please login to Folio to obtain a valid access token.";

export const folio: System = {
  institution,
  location,
  category,
  nameOf: firstNameFirst,
  converse({ errorDetection = false, encoding = "cp850", checksPins = false }) {
    let login: ReturnType<typeof readFields> | undefined;
    return (line) => {
      const request = errorDetection
        ? decrypt(line)
        : { message: line, sequence: undefined, isDamaged: false };
      // A line feed after the carriage return spoils the next request.
      const isInvalid = request.isDamaged || !/^\d\d/.test(line);
      if (errorDetection && (isInvalid || request.sequence === undefined)) return { bytes: sendAgain };
      if (isInvalid) return { bytes: `${problem}\r` };
      const message = decode(request.message, encoding);
      if (!/^(93|99|63)/.test(message)) refuseToImitate(message);
      const error = findParserError(message);
      if (error) return { bytes: `${encode(problem + error, encoding)}\r` };
      const reply = (text: string) => ({ bytes: `${encrypt(encode(text, encoding), request.sequence)}\r` });
      if (message.startsWith("63")) return reply(describePatron(message, login !== undefined, checksPins));
      if (message.startsWith("99"))
        return login ? reply(describeStatus(login.CP)) : { bytes: `${missingToken}\r` };
      const fields = readFields(message, fieldsStart.login);
      login = isAccount(fields) ? fields : undefined;
      return reply(login ? "941" : "940");
    };
  },
};
