// Counts how often each kind of event occurred in the simulations. If an event never occurs, the rules about
// it are not tested.
import type { Row } from "#domain/money/ledger.ts";
import { type Booking, creditIn, firstPartOf, legOn } from "./audit/observations.ts";

/**
 * Maps commands to the event names under which the simulation counts them. A command counts only if it wrote
 * a ledger row.
 */
const commandEvents = {
  "grant-credit": "grant",
  "take-back-grant": "grant taken back",
  "set-grant-plan": "change of a regular grant",
  adjust: "correction",
  "pay-out": "pay-out by the accountant",
  transfer: "transfer",
  "redeem-voucher": "voucher redeemed",
  "give-voucher": "voucher of a guest",
  "set-vat": "change of the VAT rule",
  "set-quota": "change of a quota",
  "reset-quota": "reset of a quota",
  "set-price": "change of prices",
  "set-cut-plan": "change of the plan for a cut",
  "clear-suspense": "suspense cleared",
  "declare-dead": "box declared dead",
  "finish-order": "order printed in the print room",
  "close-user": "leaver",
  "erase-user": "erasure",
  "credit-payment": "web payment credited",
  "close-month": "month closed",
} as const;

const tillEvents = {
  opened: "till opened",
  "taken-back": "payment taken back at a till",
  "paid-out": "pay-out at a till",
  deposited: "deposit",
  difference: "difference of a till",
  counted: "till counted",
  closing: "closing of a till",
} as const;

const refusalEvents = {
  "quota-reached": "release refused for a quota",
  "budget-reached": "release refused for a budget",
  "purse-not-allowed": "release refused for its choice of purse",
} as const;

const otherEvents = [
  "cut",
  "crash",
  "command of unknown outcome",
  "month that passed",
  "box cut off overnight",
  "payment in cash",
  "payment by cheque",
  "payment at a till that was cut off",
  "count at a till that was cut off",
  "till moved",
  "regular grant",
  "grant that lapsed",
  "print",
  "print that cost nothing",
  "print on overdraft",
  "print at a box that was cut off",
  "charge in suspense",
  "copy",
  "copy at a box that was cut off",
  "copy beyond the credit",
  "copy beyond a budget",
  "copy after a lock, paid by the site",
  "copy of nobody",
  "copy of two",
  "copier that stayed locked",
  "copier that locked during a run",
  "copy after a lock, paid by the person",
  "copy in the session of somebody who left",
  "sign-in by card",
  "sign-in by code",
  "sign-in during another's session",
  "wrong key",
  "session that its person walked away from",
  "crash during a session",
  "box lost during a session",
  "crash of a dead box that prints",
  "restore",
  "print at a terminal",
  "print of several documents",
  "print that goes on after its session",
  "print stopped at a terminal",
  "jam on the screen",
  "copier asked for after a print",
  "copies confirmed after a print",
  "payer chosen at a terminal",
  "message read at a terminal",
  "coin",
  "coin at a box that was cut off",
  "change in coins",
  "hopper that ran empty",
  "change as a voucher",
  "change voucher typed",
  "receipt of a visitor",
  "debt paid",
  "debt forgiven",
  "order printed by release",
  "order canceled after a stop",
  "order canceled while a cut-off box printed it",
  "order finished by hand after a stop",
  "activity named by a non-member",
  "whole refund",
  "refund of some money",
  "refund of some pages",
  "refund of a free print",
  "refund of a copy",
  "refund of an order",
  "change of group",
  "change of department",
  "change of a quota's period",
  "change of a quota's unit",
  "change of a quota's size",
  "group moved into another",
  "allocation taken back",
  "refill of a budget",
  "job paid by a budget",
  "job paid by a budget while cut off",
  "job paid by the establishment",
  "job wholly offered",
  "job partly offered",
  "refund to a budget",
  "refund of offered pages",
  "charge moved to a budget",
  "charge moved to a person",
  "refund of a moved charge",
  "late line of a statement",
  "transfer of credit that was lent",
  "erasure refused",
  "web payment taken back",
  "web payment given back after a dispute",
  "refund by the provider",
  "dispute won",
  "dispute lost",
  "notification repeated",
  "notification out of order",
  "notification months late",
  "notification at a box that was cut off",
] as const;

const eventNames = [
  ...Object.values(commandEvents),
  ...Object.values(tillEvents),
  ...Object.values(refusalEvents),
  ...otherEvents,
];
export type EventName = (typeof eventNames)[number];

/** Events that happen in fewer than one life out of four, so that only a long run must have them. */
export const rareEvents: ReadonlySet<EventName> = new Set<EventName>([
  "copy beyond a budget",
  "copy after a lock, paid by the site",
  "copy after a lock, paid by the person",
  "copies confirmed after a print",
  "copier asked for after a print",
  "crash of a dead box that prints",
  "print stopped at a terminal",
  "change as a voucher",
  "change voucher typed",
  "debt paid",
  "late line of a statement",
  "order canceled after a stop",
  "order finished by hand after a stop",
  "refund of an order",
]);

const lookUp = (events: Readonly<Record<string, EventName>>, key: string): EventName | undefined =>
  events[key];

function payerEventOf(row: Row, wasCutOff: boolean): EventName | undefined {
  if (legOn(row, "allocations") > 0) return "allocation taken back";
  if (legOn(row, "allocations") < 0 && row.by.kind === "box") return "refill of a budget";
  if (row.kind === "charge" && row.movedFrom)
    return row.purse ? "charge moved to a budget" : "charge moved to a person";
  if (row.kind === "refund" && row.movedTo) return undefined;
  if (row.kind === "refund" && row.offered) return "refund of offered pages";
  if (row.kind === "refund" && row.purse?.includes(":")) return "refund to a budget";
  if (row.kind !== "job" || row.impressions === 0) return undefined;
  if (row.offered) return row.charged === 0 ? "job wholly offered" : "job partly offered";
  if (row.purse === "establishment") return "job paid by the establishment";
  return row.purse && (wasCutOff ? "job paid by a budget while cut off" : "job paid by a budget");
}

function paperEventOf(row: Row): EventName | undefined {
  if (row.kind === "charge" && row.suspense) return "charge in suspense";
  if (row.kind === "charge" && !row.purse && row.legs.some(({ balance = 0 }) => balance < 0))
    return row.reservation?.startsWith("copy.") ? "copy beyond the credit" : "print on overdraft";
  if (row.kind !== "job" || row.ended !== "completed") return undefined;
  if (row.job !== firstPartOf(row.job) && row.service && row.purse === "establishment")
    return "copy after a lock, paid by the site";
  if (row.job !== firstPartOf(row.job))
    return row.service ? "copy beyond a budget" : "order finished by hand after a stop";
  if (row.review === "copied-by-two") return "copy of two";
  return row.service && (row.user ? "copy" : "copy of nobody");
}

export class EventCounts {
  readonly #counts = new Map<EventName, number>(eventNames.map((name) => [name, 0]));

  count(name: EventName | undefined, times = 1): void {
    if (name !== undefined) this.#counts.set(name, (this.#counts.get(name) ?? 0) + times);
  }

  countRefusal(refusal: string): void {
    this.count(lookUp(refusalEvents, refusal));
  }

  countBooking({ command, rows }: Booking): void {
    const wasCutOff = command.name === "drain";
    this.count(lookUp(commandEvents, command.name));
    if (command.name === "settle-debt") this.count(command.how === "paid" ? "debt paid" : "debt forgiven");
    for (const row of rows) {
      this.count(payerEventOf(row, wasCutOff));
      if (row.kind === "job" && row.impressions > 0 && row.service === undefined) {
        this.count(row.charged === 0 ? "print that cost nothing" : "print");
        if (wasCutOff) this.count("print at a box that was cut off");
      }
      this.count(paperEventOf(row));
      if (row.kind === "job" && row.service && wasCutOff) this.count("copy at a box that was cut off");
      const granted =
        row.kind === "adjustment" && row.by.kind === "box"
          ? row.legs.find(({ account }) => account === "grants")
          : undefined;
      if (granted) this.count(granted.amount < 0 ? "regular grant" : "grant that lapsed");
      if (row.kind !== "job" && "means" in row && command.name === "reverse-payment")
        this.count(creditIn(row) < 0 ? "web payment taken back" : "web payment given back after a dispute");
      const till = "till" in row ? row.till : undefined;
      if (!till) continue;
      this.count(lookUp(tillEvents, till.act));
      if (till.act === "paid") this.count(till.forms?.cheque ? "payment by cheque" : "payment in cash");
      if (till.act === "paid" && wasCutOff) this.count("payment at a till that was cut off");
      if (till.act === "counted" && wasCutOff) this.count("count at a till that was cut off");
    }
  }

  add(other: EventCounts): void {
    for (const [name, times] of other.#counts) this.count(name, times);
  }

  /** Returns the kinds of event that never occurred. */
  missing(): readonly EventName[] {
    return eventNames.filter((name) => this.#counts.get(name) === 0);
  }

  toString(): string {
    return [...this.#counts].map(([name, times]) => `${name} ${times}`).join(", ");
  }
}
