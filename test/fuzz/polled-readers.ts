// Fuzzes the responses of polled card readers. An accepted card number must appear in the response, and an
// intact response must yield the card.
import type { Sighting } from "#devices/card-debounce.ts";
import { decodeCard, decodeTimes } from "#devices/readers/keyboard-wedge/pcprox-codec.ts";
import { decodeProximityAtr, decodeUid } from "#devices/readers/pcsc/codec.ts";
import { decodeResponse, decodeSearch } from "#devices/readers/serial-line/twn4-codec.ts";
import { emptyLine, splitReaderLines } from "#devices/transport/text-lines.ts";
import { cards } from "#test/fakes/devices/pcscd.ts";
import { Chance } from "./chance.ts";
import { mutateBytes } from "./mutate.ts";

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex").toUpperCase();
const uidOf = (chance: Chance): string => `04${hex(chance.bytes(chance.pick([3, 6])))}`;

function idOf(sighting: Sighting | undefined): string | undefined {
  const id = sighting && "id" in sighting ? sighting.id : undefined;
  if (id !== undefined && !/^([0-9A-F]{2}){1,64}$/.test(id))
    throw new Error(`no card: ${JSON.stringify(id)}`);
  return id;
}

function isCard(id: string | undefined, card: string, isWhole: boolean): boolean {
  if (isWhole && id !== card) throw new Error(`read ${id} instead of ${card}`);
  return id === card;
}

/** Fuzzes PC/SC ATRs and responses to Get Data. */
export function fuzzPcscResponses(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const uid = uidOf(chance);
  const isWhole = chance.once(3);
  const sent = (text = ""): string =>
    isWhole ? text : hex(mutateBytes(Buffer.from(text, "hex"), chance, 4));
  const card = chance.pick([cards.mifareClassic(uid), cards.desfire(uid)]);
  const response = sent(card.getUid);
  const id = idOf(decodeUid(sent(card.atr), response));
  if (id !== undefined && `${id}9000` !== response) throw new Error(`took ${id} from ${response}`);
  const proximity = idOf(decodeProximityAtr("HID OMNIKEY 5025-CL 00 00", sent(cards.hidProx(1, 2).atr)));
  isCard(proximity, "010002", isWhole);
  return isCard(id, uid, isWhole);
}

/** Fuzzes a TWN4's responses to SearchTag. */
export function fuzzTwn4Responses(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const uid = uidOf(chance);
  const isWhole = chance.once(3);
  const whole = Buffer.from(`000180${hex(Uint8Array.of(4 * uid.length, uid.length / 2))}${uid}\r`);
  const [line] = splitReaderLines(emptyLine, isWhole ? whole : mutateBytes(whole, chance, 4), 0).lines;
  const id = idOf(decodeSearch(decodeResponse(line) ?? "")?.[0]);
  if (id !== undefined && /^000180/.test(line ?? "") && line?.toUpperCase().slice(10) !== id)
    throw new Error(`took ${id} from ${line}`);
  return isCard(id, uid, isWhole);
}

/** Fuzzes a pcProx's feature reports: the card data, its bit count, and the reader's timing settings. */
export function fuzzPcProxReports(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const uid = uidOf(chance);
  const isWhole = chance.once(3);
  const sent = (bytes: Uint8Array): Uint8Array => {
    const report = Buffer.concat([bytes], 8);
    return isWhole ? report : mutateBytes(report, chance, 4);
  };
  const { pauseMs, awayMs } = decodeTimes(sent(Uint8Array.of(0, 25, 20, 20)));
  if (!(pauseMs >= 50 && pauseMs <= 250 && awayMs > pauseMs))
    throw new Error(`polls every ${pauseMs} ms, and forgets after ${awayMs} ms`);
  return isCard(
    idOf(decodeCard(sent(Buffer.from(uid, "hex").reverse()), sent(Uint8Array.of(4 * uid.length)))),
    uid,
    isWhole,
  );
}
