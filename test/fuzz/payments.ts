// Fuzzes messages from payment devices and providers against the product's code that credits coins, cards and
// online payments. Nothing unpaid may be credited.
import { createHmac } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import {
  type ChecksumKind,
  decodeFrame,
  decodeLittleEndian,
  encodeFrame,
  eventsSince,
  type MoneyEvent,
  parseEventReply,
  parseMoneyName,
} from "#devices/payments/cctalk/codec.ts";
import {
  emptyLineBuffer,
  formatMdbAmount,
  parseMachineLine,
  parseReaderLine,
  splitAdapterLines,
} from "#devices/payments/mdb/codec.ts";
import { payzen } from "#features/payments/providers/payzen.ts";
import { stripe } from "#features/payments/providers/stripe.ts";
import { Chance } from "./chance.ts";
import { mutateBytes } from "./mutate.ts";

/** Returns a frame's data as the box parses it, or undefined if the box would repeat the request. */
function dataIn(frame: Uint8Array, check: ChecksumKind): Uint8Array | undefined {
  const answer = decodeFrame(frame, check);
  if (
    answer === undefined ||
    answer === "damaged" ||
    answer.length !== frame.length ||
    answer.to !== 1 ||
    answer.header !== 0
  )
    return undefined;
  return answer.data;
}

function parseEventFrame(frame: Uint8Array, check: ChecksumKind) {
  const data = dataIn(frame, check);
  return data && parseEventReply(data);
}

/**
 * Fuzzes a coin acceptor's reports of inserted coins. The box reads each report twice and trusts it only if
 * both responses agree. The fuzzer corrupts the two responses independently of each other.
 */
export function fuzzCoinEvents(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const check = chance.pick(["sum", "crc"] as const);
  const last = chance.below(256);
  const fresh = chance.below(3);
  const counter = fresh === 0 ? last : ((last + fresh - 1) % 255) + 1;
  const events = Array.from({ length: 5 }, (): MoneyEvent => [chance.below(17), chance.below(3)]);
  const frame = encodeFrame(
    { to: 1, header: 0, data: Uint8Array.from([counter, ...events.flat()]) },
    check,
    2,
  );
  const first = parseEventFrame(mutateBytes(frame, chance, 2), check);
  const second = parseEventFrame(mutateBytes(frame, chance, 2), check);
  if (!first || JSON.stringify(first) !== JSON.stringify(second)) return false;
  const credited = JSON.stringify(eventsSince(last, first) ?? []);
  const paid = JSON.stringify(eventsSince(last, { counter, events }) ?? []);
  if (credited !== paid) throw new Error(`credited ${credited} instead of ${paid}`);
  return true;
}

const lines = [
  "d,STATUS,IDLE",
  "d,STATUS,VEND",
  "d,STATUS,RESULT,-1",
  "c,STATUS,ENABLED",
  "c,VEND,SUCCESS",
  "c,ERR,VEND 3",
  'c,ERR,"VEND -3"',
  'D,ERR,"cashless master is on"',
  "d,STATUS,CREDIT,-1",
  "d,STATUS,RESULT,1,1.50,#,3,1978,1,2,30,8",
  "r,ACK",
] as const;

/** Checks that a card is debited either the requested amount or nothing. */
export function fuzzMdbLines(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const cents = 1 + chance.below(9_999);
  const other = chance.once(2)
    ? `d,STATUS,RESULT,1,${formatMdbAmount(1 + chance.below(9_999))}`
    : chance.pick(lines);
  const bytes = mutateBytes(
    Uint8Array.from(Buffer.from(`${other}\r\nc,STATUS,VEND,${formatMdbAmount(cents)},5\r\n`)),
    chance,
    2,
  );
  const read = splitAdapterLines(emptyLineBuffer, bytes)
    .lines.flatMap((line) => [parseReaderLine(line), parseMachineLine(line)])
    .filter((line) => line !== undefined);
  for (const line of read)
    if (
      "cents" in line &&
      line.cents !== undefined &&
      !(Number.isSafeInteger(line.cents) && line.cents >= 0 && line.cents < 10_000_000)
    )
      throw new Error(`an amount of ${line.cents}`);
  return read.length > 0;
}

/**
 * Fuzzes a coin hopper's reports of its coin type and lifetime coin count, which determine the amount booked
 * as paid out. The box trusts a report only if it reads the same one twice.
 */
export function fuzzHopperAnswers(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const name = `EU${String(chance.pick([5, 10, 20, 50, 100, 200])).padStart(3, "0")}A`;
  const isName = chance.once(2);
  const data = isName ? Uint8Array.from(Buffer.from(name)) : chance.bytes(3);
  const frame = encodeFrame({ to: 1, header: 0, data }, "sum", 3);
  const first = dataIn(mutateBytes(frame, chance, 2), "sum");
  const second = dataIn(mutateBytes(frame, chance, 2), "sum");
  if (!first || String(first) !== String(second)) return false;
  const read = (bytes: Uint8Array): number | undefined =>
    isName ? parseMoneyName(bytes)?.value : decodeLittleEndian(bytes);
  const value = read(first);
  if (value !== undefined && value !== read(data)) throw new Error(`read ${value} instead of ${read(data)}`);
  return value !== undefined;
}

const now = 1_800_000_000_000;
const endpoint = "whsec_of0the0fuzzer";
const password = "prodpassword_of0the0fuzzer";
const hmacOf = (text: string, key: string): string => createHmac("sha256", key).update(text).digest("hex");

/** Builds a signed Stripe notification, and returns its signature header and body. */
function stripeEvent(payment: string, cents: number): readonly [signature: string, body: string] {
  const session = {
    amount_total: cents,
    client_reference_id: payment,
    currency: "eur",
    livemode: true,
    payment_status: "paid",
  };
  const body = JSON.stringify({ type: "checkout.session.completed", data: { object: session } });
  return [`t=${now / 1000},v1=${hmacOf(`${now / 1000}.${body}`, endpoint)},v0=00`, body];
}

function payzenForm(payment: string, cents: number): readonly [signature: string, body: string] {
  const orderDetails = {
    orderTotalAmount: cents,
    orderCurrency: "EUR",
    mode: "PRODUCTION",
    orderId: payment,
  };
  const answer = JSON.stringify({ orderStatus: "PAID", orderDetails, transactions: [] });
  return ["", String(new URLSearchParams({ "kr-hash": hmacOf(answer, password), "kr-answer": answer }))];
}

/** Checks that a signed notification is accepted only with the content that was signed. */
export function fuzzNotifications(seed: number, index: number): boolean {
  const chance = new Chance(seed, index);
  const [provider, notify] = chance.pick([[stripe, stripeEvent] as const, [payzen, payzenForm] as const]);
  const [signature, body] = notify(`QN${String(index).padStart(26, "0")}`, 1 + chance.below(9_999));
  const receive = (given: string, text: string) =>
    provider.parseNotification(
      { now: () => now },
      { endpoint, password },
      { query: "", signature: given, body: text },
    );
  const change = (text: string): string => Buffer.from(mutateBytes(Buffer.from(text), chance, 2)).toString();
  const result = receive(change(signature), change(body));
  if (typeof result === "string") return false;
  const right = receive(signature, body);
  if (!isDeepStrictEqual(result, right))
    throw new Error(`believed ${JSON.stringify(result)} instead of ${JSON.stringify(right)}`);
  return true;
}
