// Extracts a card's number at a PC/SC reader. The number comes from the card's ATR (answer to reset), or from
// its response to the Get Data command (PC/SC part 3). All bytes are passed as hexadecimal strings. Pure.
import { hexOfBits, type Sighting, sightingOfUid } from "#devices/card-debounce.ts";

/** The Get Data command for a contactless card's UID. The reader answers it, not the card. */
export const getUidCommand = "FFCA000000";

/** Readers synthesise the ATR of a contactless card. For a storage card it names the card's standard. */
const contactlessAtr = /^3B8.8001/;
const storageAtr = /^3B8F8001804F0CA000000306(..)/;
const iso14443a = ["01", "02", "03"];

/** A UID has four, seven or ten bytes in ISO 14443, eight in ISO 15693 and FeliCa, and five at 125 kHz. */
const uidResponse = /^((?:[0-9A-F]{2}){4,10})9000$/;
/** Status words for "function, instruction or class not supported". */
const notSupported = ["6A81", "6D00", "6E00"];

/** Decodes the response to `getUidCommand`; `response` is undefined if the card gave none. */
export function decodeUid(atr: string, response: string | undefined): Sighting {
  const uid = uidResponse.exec(response ?? "")?.[1];
  if (uid === undefined) {
    const hasNone = notSupported.includes(response ?? "") || (atr !== "" && !contactlessAtr.test(atr));
    return { dropped: hasNone ? "no-number" : "unreadable" };
  }
  if (/^(0+|F+)$/.test(uid)) return { dropped: "no-number" };
  const standard = storageAtr.exec(atr)?.[1];
  return standard === undefined || iso14443a.includes(standard) ? sightingOfUid(uid) : { id: uid };
}

/**
 * Matches Omnikey's 125 kHz readers, which put the card's number into the ATR. At any other reader the ATR
 * identifies only the type of card.
 */
const proximityReader = /OMNIKEY.*\b(5025|5125|5127|5325|5326|5427)/i;
/** The third byte names the format: raw bits, H10301, H10302, H10304, H10320, Corporate 1000. */
const proximityAtr = /^3B0[5-7](00|01|02|04|14|64)((?:[0-9A-F]{2}){4,6})$/;

/**
 * Reads the number of an HID Prox card, which Omnikey readers write into the ATR. Returns undefined for any
 * other card.
 */
export function decodeProximityAtr(reader: string, atr: string): Sighting | undefined {
  const [, format, digits] = (proximityReader.test(reader) && proximityAtr.exec(atr)) || [];
  if (digits === undefined) return undefined;
  // H10301 arrives as decimal digits; convert it to the 24 bits that rf IDEAS readers report.
  const [, facility, number] = (format === "01" && /^(\d{4})(\d{6})$/.exec(digits)) || [];
  const fits = Number(facility) <= 0xff && Number(number) <= 0xffff;
  return { id: fits ? hexOfBits(BigInt(Number(facility) * 0x10000 + Number(number)), 24) : digits };
}
