// Attributes for the state of a queue and its printers.
import type { Supply } from "#domain/printers/printer-supply.ts";
import { boolean, dateTime, enumeration, integer, keyword, setOf, text, uri } from "#ipp-protocol/build.ts";
import { printerStates } from "#ipp-protocol/codes.ts";
import { type Attribute, tags } from "#ipp-protocol/message.ts";
import { say } from "#words/index.ts";
import { reasonSentence, reasonsSentence } from "#words/reasons.ts";
import { computeQueueState } from "../queue-state.ts";
import { truncateUtf8 } from "../responses.ts";
import { declareDescription, type PrinterAttribute, type PrinterSubject } from "./attribute-types.ts";

const stateOfQueue = ({ offer, conditions, jobs }: PrinterSubject) =>
  computeQueueState(offer.queue, conditions, jobs().processing);
const toSeconds = (ms: number): number => Math.floor(ms / 1000);

const statusAttributes: readonly PrinterAttribute[] = [
  declareDescription("printer-state", (subject) =>
    enumeration("printer-state", printerStates[stateOfQueue(subject).state]),
  ),
  declareDescription("printer-state-reasons", (subject) => {
    const [first = "none", ...rest] = stateOfQueue(subject).reasons;
    return keyword("printer-state-reasons", first, ...rest);
  }),
  declareDescription("printer-state-message", (subject) =>
    text(
      "printer-state-message",
      truncateUtf8(reasonsSentence(subject.language, stateOfQueue(subject).reasons), 1_023),
    ),
  ),
  declareDescription("printer-is-accepting-jobs", ({ offer }) =>
    boolean("printer-is-accepting-jobs", !offer.queue.closed),
  ),
  declareDescription("printer-message-from-operator", ({ offer }) =>
    text("printer-message-from-operator", offer.queue.notice ?? ""),
  ),
  declareDescription("queued-job-count", ({ jobs }) => integer("queued-job-count", jobs().queued)),
  // Reported in seconds since 1970, as CUPS does, so that job times stay valid across a restart.
  declareDescription("printer-up-time", ({ now }) => integer("printer-up-time", toSeconds(now))),
  declareDescription("printer-current-time", ({ now }) => dateTime("printer-current-time", now)),
  declareDescription("printer-state-change-time", ({ changes }) =>
    integer("printer-state-change-time", toSeconds(changes.stateAt)),
  ),
  declareDescription("printer-state-change-date-time", ({ changes }) =>
    dateTime("printer-state-change-date-time", changes.stateAt),
  ),
  declareDescription("printer-config-change-time", ({ changes }) =>
    integer("printer-config-change-time", toSeconds(changes.configAt)),
  ),
  declareDescription("printer-config-change-date-time", ({ changes }) =>
    dateTime("printer-config-change-date-time", changes.configAt),
  ),
];

/**
 * Lists the supplies of a queue's printers. With several printers, each supply's name starts with its
 * printer's name.
 */
const suppliesOf = ({ conditions, language }: PrinterSubject): readonly Supply[] =>
  conditions.flatMap(({ name: printer, supplies = [] }) =>
    supplies.map((supply) => {
      const name = supply.name || say(language, "ipp.supply");
      return { ...supply, name: conditions.length === 1 ? name : `${printer}: ${name}` };
    }),
  );

/** The supply's level, or RFC 3805's special values: -2 for unknown, -3 for "some left". */
const levelOf = ({ level, some }: Supply): number => level ?? (some ? -3 : -2);

/**
 * Declares an attribute with one value per supply, such as a toner cartridge. All these attributes list the
 * supplies in the same order (CUPS, PWG 5100.13 §5.6.37).
 */
const declarePerSupply = (
  name: string,
  format: (supply: Supply, index: number) => string,
): PrinterAttribute =>
  declareDescription(name, (subject) => setOf(name, tags.name, suppliesOf(subject).map(format)));

const formatMarkerColor = ({ colors }: Supply): string =>
  colors.length === 0 ? "none" : colors.join("").toUpperCase();
const ascii = new TextEncoder();

const encodeSupply = (supply: Supply, index: number): Uint8Array =>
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
 * Lists the alerts that the queue's printers report. If there are none, returns a single `powerUp` alert,
 * because a real printer's alert table starts with that one (RFC 3805).
 */
function alertsOf({ conditions, offer, language }: PrinterSubject): readonly Alert[] {
  const alerts = conditions.flatMap(({ name, state, reasons }) =>
    reasons.map((reason) => ({
      code: reason.replace(/-(?:error|warning|report)$/, ""),
      severity: state === "stopped" ? ("critical" as const) : ("warning" as const),
      sentence: `${name}: ${reasonSentence(language, reason) ?? reason}`,
    })),
  );
  return alerts.length > 0
    ? alerts
    : [
        {
          code: "powerUp",
          severity: "other",
          sentence: say(language, "ipp.queue.in-service", { queue: offer.queue.name }),
        },
      ];
}

const alertAttributes: readonly PrinterAttribute[] = [
  declareDescription("printer-alert", (subject) =>
    setOf(
      "printer-alert",
      tags.octetString,
      alertsOf(subject).map(({ code, severity }) => ascii.encode(`code=${code};severity=${severity}`)),
    ),
  ),
  declareDescription("printer-alert-description", (subject) =>
    setOf(
      "printer-alert-description",
      tags.text,
      alertsOf(subject).map(({ sentence }) => sentence),
    ),
  ),
];

const supplyAttributes: readonly PrinterAttribute[] = [
  declarePerSupply("marker-names", ({ name }) => name),
  declarePerSupply("marker-colors", formatMarkerColor),
  declareDescription("marker-types", (subject) =>
    setOf(
      "marker-types",
      tags.keyword,
      suppliesOf(subject).map(({ waste }) => (waste ? "waste-toner" : "toner")),
    ),
  ),
  declareDescription("marker-levels", (subject) =>
    setOf("marker-levels", tags.integer, suppliesOf(subject).map(levelOf)),
  ),
  declareDescription("printer-supply", (subject) =>
    setOf("printer-supply", tags.octetString, suppliesOf(subject).map(encodeSupply)),
  ),
  declareDescription("printer-supply-description", (subject) =>
    setOf(
      "printer-supply-description",
      tags.text,
      suppliesOf(subject).map(({ name }) => name),
    ),
  ),
  declareDescription("printer-supply-info-uri", ({ web }): Attribute | undefined =>
    web === undefined ? undefined : uri("printer-supply-info-uri", web),
  ),
];

export const stateAttributes: readonly PrinterAttribute[] = [
  ...statusAttributes,
  ...alertAttributes,
  ...supplyAttributes,
];
