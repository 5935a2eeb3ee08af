// Attributes for the state of a queue and its printers.
import type { Supply } from "../../../domain/printing.ts";
import {
  boolean,
  dateTime,
  enumeration,
  integer,
  keyword,
  setOf,
  text,
  uri,
} from "../../../ipp-protocol/build.ts";
import { reasonSentence, reasonsSentence } from "../../../words/reasons.ts";
import { shorten } from "../answer.ts";
import { printerStates } from "../../../ipp-protocol/codes.ts";
import { type Attribute, tags } from "../../../ipp-protocol/message.ts";
import { queueState } from "../queue-state.ts";
import { description, type PrinterAttribute, type PrinterSubject } from "./line.ts";

const stateOfQueue = ({ offer, conditions, jobs }: PrinterSubject) =>
  queueState(offer.queue, conditions, jobs().processing);
const seconds = (ms: number): number => Math.floor(ms / 1000);

const status: readonly PrinterAttribute[] = [
  description("printer-state", (subject) =>
    enumeration("printer-state", printerStates[stateOfQueue(subject).state]),
  ),
  description("printer-state-reasons", (subject) => {
    const [first = "none", ...more] = stateOfQueue(subject).reasons;
    return keyword("printer-state-reasons", first, ...more);
  }),
  description("printer-state-message", (subject) =>
    text(
      "printer-state-message",
      shorten(reasonsSentence(subject.language, stateOfQueue(subject).reasons), 1_023),
    ),
  ),
  description("printer-is-accepting-jobs", ({ offer }) =>
    boolean("printer-is-accepting-jobs", !offer.queue.closed),
  ),
  description("printer-message-from-operator", ({ offer }) =>
    text("printer-message-from-operator", offer.queue.notice ?? ""),
  ),
  description("queued-job-count", ({ jobs }) => integer("queued-job-count", jobs().queued)),
  // Seconds since 1970, as CUPS counts: a job's times stay true over a restart.
  description("printer-up-time", ({ now }) => integer("printer-up-time", seconds(now))),
  description("printer-current-time", ({ now }) => dateTime("printer-current-time", now)),
  description("printer-state-change-time", ({ changes }) =>
    integer("printer-state-change-time", seconds(changes.stateAt)),
  ),
  description("printer-state-change-date-time", ({ changes }) =>
    dateTime("printer-state-change-date-time", changes.stateAt),
  ),
  description("printer-config-change-time", ({ changes }) =>
    integer("printer-config-change-time", seconds(changes.configAt)),
  ),
  description("printer-config-change-date-time", ({ changes }) =>
    dateTime("printer-config-change-date-time", changes.configAt),
  ),
];

/** Lists the supplies of a queue's printers; with several printers each supply says where it is. */
const suppliesOf = ({ conditions }: PrinterSubject): readonly Supply[] =>
  conditions.flatMap(({ name, supplies = [] }) =>
    conditions.length === 1
      ? supplies
      : supplies.map((supply) => ({ ...supply, name: `${name}: ${supply.name}` })),
  );

/** RFC 3805: -2 unknown, -3 some is left. */
const levelOf = ({ level, some }: Supply): number => level ?? (some ? -3 : -2);

/** One value a supply, for each list in the same order (CUPS, PWG 5100.13 §5.6.37). */
const each = (name: string, tell: (supply: Supply, index: number) => string): PrinterAttribute =>
  description(name, (subject) => setOf(name, tags.name, suppliesOf(subject).map(tell)));

const colored = ({ colors }: Supply): string =>
  colors.length === 0 ? "none" : colors.join("").toUpperCase();
const ascii = new TextEncoder();

const machineReadable = (supply: Supply, index: number): Uint8Array =>
  ascii.encode(
    `index=${index + 1};class=${supply.waste ? "receptacleThatIsFilled" : "supplyThatIsConsumed"};type=${supply.waste ? "wasteToner" : "toner"};` +
      `unit=percent;maxcapacity=100;level=${levelOf(supply)};`,
  );

interface Alert {
  readonly code: string;
  readonly severity: "critical" | "warning" | "other";
  readonly sentence: string;
}

/**
 * Alerts of its printers, in their own words; else that the queue is in service, as a printer's own table begins with its start (RFC 3805).
 */
function alertsOf({ conditions, offer }: PrinterSubject): readonly Alert[] {
  const alerts = conditions.flatMap(({ name, state, reasons }) =>
    reasons.map((reason) => ({
      code: reason.replace(/-(?:error|warning|report)$/, ""),
      severity: state === "stopped" ? ("critical" as const) : ("warning" as const),
      sentence: `${name}: ${reasonSentence("en", reason) ?? reason}`,
    })),
  );
  return alerts.length > 0
    ? alerts
    : [{ code: "powerUp", severity: "other", sentence: `${offer.queue.name} is in service.` }];
}

const alerts: readonly PrinterAttribute[] = [
  description("printer-alert", (subject) =>
    setOf(
      "printer-alert",
      tags.octetString,
      alertsOf(subject).map(({ code, severity }) => ascii.encode(`code=${code};severity=${severity}`)),
    ),
  ),
  description("printer-alert-description", (subject) =>
    setOf(
      "printer-alert-description",
      tags.text,
      alertsOf(subject).map(({ sentence }) => sentence),
    ),
  ),
];

const supplies: readonly PrinterAttribute[] = [
  each("marker-names", ({ name }) => name || "Supply"),
  each("marker-colors", colored),
  description("marker-types", (subject) =>
    setOf(
      "marker-types",
      tags.keyword,
      suppliesOf(subject).map(({ waste }) => (waste ? "waste-toner" : "toner")),
    ),
  ),
  description("marker-levels", (subject) =>
    setOf("marker-levels", tags.integer, suppliesOf(subject).map(levelOf)),
  ),
  description("printer-supply", (subject) =>
    setOf("printer-supply", tags.octetString, suppliesOf(subject).map(machineReadable)),
  ),
  description("printer-supply-description", (subject) =>
    setOf(
      "printer-supply-description",
      tags.text,
      suppliesOf(subject).map(({ name }) => name || "Supply"),
    ),
  ),
  description("printer-supply-info-uri", ({ web }): Attribute | undefined =>
    web === undefined ? undefined : uri("printer-supply-info-uri", web),
  ),
];

export const state: readonly PrinterAttribute[] = [...status, ...alerts, ...supplies];
