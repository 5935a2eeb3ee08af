// The conversation of a system whose source is closed.
//
// Recorded answers show the fields of such a system, but not what it does with a request that is wrong.
// That follows 3M's definition of SIP2, in its stricter reading: a wrong checksum gets 96, and a request
// before the login closes the connection. Unless the site says otherwise, a line with a checksum is
// answered with one. Location code, institution and terminal password are not checked.
import {
  decode,
  decrypt,
  type Encoding,
  encode,
  encrypt,
  fieldsStart,
  readFields,
  sendAgain,
} from "./lines.ts";
import { findPatron, isAccount, type Patron } from "./patrons.ts";
import { type Conversation, refuseToImitate, type SiteSwitches } from "./system.ts";

export interface PatronRequest {
  readonly barcode: string;
  readonly patron: Patron | undefined;
  readonly isPinRight: boolean;
}

interface Answers {
  readonly encoding: Encoding;
  readonly status: string;
  describePatron(request: PatronRequest): string;
}

export function converseByStandard(answers: Answers, switches: SiteSwitches): Conversation {
  const { errorDetection, encoding = answers.encoding, needsLogin = true } = switches;
  let isLoggedIn = !needsLogin;
  return (line) => {
    const request = decrypt(line.replace(/^\n/, ""));
    const sequence = errorDetection === false ? undefined : request.sequence;
    if (sequence === undefined ? errorDetection : request.isDamaged) return { bytes: sendAgain };
    const message = decode(request.message, encoding);
    const reply = (text: string) => ({ bytes: `${encrypt(encode(text, encoding), sequence)}\r` });
    if (message.startsWith("93")) {
      isLoggedIn = isAccount(readFields(message, fieldsStart.login));
      return reply(isLoggedIn ? "941" : "940");
    }
    if (!isLoggedIn) return { closes: true };
    if (message.startsWith("99")) return reply(answers.status);
    if (!message.startsWith("63")) refuseToImitate(message);
    const { AA: barcode = "", AD } = readFields(message, fieldsStart.patron);
    const patron = findPatron(barcode);
    const isPinRight = patron !== undefined && AD === patron.pin;
    return reply(answers.describePatron({ barcode, patron, isPinRight }));
  };
}
