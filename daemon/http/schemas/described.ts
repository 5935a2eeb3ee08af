// Schemas of ledger rows and kiosk screens. They are used only in the OpenAPI description, and responses are
// not validated against them.
import { z } from "zod";
import { paymentMeans } from "#domain/money/movement.ts";
import { closingSpans, tillActs } from "#domain/money/till.ts";
import { alertCauses } from "#domain/reports/alert.ts";
import { optionalFlag, optionalInt, optionalMoney, optionalString, refusal } from "./described-fields.ts";
import { describedScreen } from "./described-screens.ts";
import { meterReading } from "./meter-reading.ts";
import { offeredUse } from "./offered-pages.ts";
import { priceLine } from "./price-line.ts";
import { moneyOut, time } from "./shapes.ts";

const actor = z.object({ kind: z.enum(["user", "operator", "box"]), name: z.string() });

const rowBase = {
  id: z.string(),
  at: time,
  by: actor,
  box: z.string(),
};

const leg = z.object({
  account: z.string(),
  currency: z.enum(["money", "impressions"]),
  amount: z.int(),
  n: optionalInt,
  balance: optionalInt,
});

const totals = { receipts: z.int(), taken: moneyOut, back: moneyOut };
const amounts = z.object({ cash: moneyOut, cheque: moneyOut, card: moneyOut });
const session = z.object({ at: time, first: z.int(), float: moneyOut, totals: z.object(totals) });
const tillLine = z.object({
  name: z.string(),
  line: z.int(),
  act: z.enum(tillActs),
  receipt: optionalString,
  forms: amounts.partial().exactOptional(),
  late: optionalFlag,
  closing: z
    .object({
      span: z.enum(closingSpans),
      start: z.string(),
      first: z.int(),
      last: z.int(),
      ...totals,
      forms: amounts,
      ever: z.object(totals),
    })
    .exactOptional(),
  session: session.exactOptional(),
  unclaimed: z.object({ at: time, amount: optionalMoney, coins: optionalInt }).exactOptional(),
});

const moneyRow = z.object({
  ...rowBase,
  kind: z.enum(["charge", "refund", "top-up", "adjustment"]),
  legs: z.array(leg),
  user: z.string(),
  login: z.string(),
  department: optionalString,
  reason: optionalString,
  corrects: optionalString,
  reservation: optionalString,
  job: optionalString,
  lines: z.array(priceLine).exactOptional(),
  vat: z.object({ permille: z.int(), net: moneyOut, amount: moneyOut }).exactOptional(),
  means: z.enum(paymentMeans).exactOptional(),
  payment: optionalString,
  suspense: optionalString,
  till: tillLine.exactOptional(),
  voucher: optionalString,
});

const tillRow = z.object({
  ...rowBase,
  kind: z.literal("till"),
  legs: z.array(leg),
  user: optionalString,
  login: z.string(),
  reason: optionalString,
  till: tillLine,
});

const evidence = z.object({
  source: z.enum(["ipp", "pjl", "snmp", "paper-log", "quote"]),
  final: z.enum(["completed", "aborted", "canceled", "unknown"]),
  impressions: optionalInt,
  sheets: optionalInt,
  reasons: z.array(z.string()).exactOptional(),
  sent: z.boolean(),
  keeps: optionalFlag,
  interrupted: optionalFlag,
  stoppedBy: actor.exactOptional(),
});

const jobRow = z.object({
  ...rowBase,
  kind: z.literal("job"),
  job: z.string(),
  number: z.int(),
  spoolBox: z.string(),
  queue: z.string(),
  printer: optionalString,
  user: optionalString,
  login: optionalString,
  named: z.string(),
  strength: z.enum(["none", "named", "bound", "proven"]),
  title: z.string(),
  activity: optionalString,
  ended: z.enum(["completed", "aborted", "canceled"]),
  impressions: z.int(),
  impressionsColor: z.int(),
  expected: optionalInt,
  sheets: z.int(),
  blankBacks: z.enum(["lone", "drawn"]).exactOptional(),
  uncounted: z.literal(true).exactOptional(),
  lockedPrint: z.literal(true).exactOptional(),
  coverSheetAt: optionalString,
  charged: moneyOut,
  price: optionalMoney,
  offered: offeredUse.exactOptional(),
  refunded: optionalMoney,
  service: z.enum(["print", "copy", "scan", "fax"]).exactOptional(),
  evidence: evidence.extend({ firstBatch: evidence.exactOptional() }).exactOptional(),
  stopper: optionalString,
  restJob: optionalString,
  verified: z.boolean().exactOptional(),
  review: optionalString,
  reservation: optionalString,
  reason: optionalString,
});

const auditValue = z.union([z.string(), z.number(), z.boolean(), z.array(z.string())]);

const auditRow = z.object({
  ...rowBase,
  kind: z.literal("audit"),
  act: z.string(),
  subject: z.string(),
  reason: optionalString,
  detail: optionalString,
  changes: z
    .array(
      z.object({
        field: z.string(),
        before: auditValue.exactOptional(),
        after: auditValue.exactOptional(),
      }),
    )
    .exactOptional(),
});

const attemptRow = z.object({
  ...rowBase,
  kind: z.literal("attempt"),
  user: z.string(),
  job: optionalString,
  queue: optionalString,
  printer: optionalString,
  refusal: refusal.exactOptional(),
  reason: optionalString,
  legs: z.array(leg),
});

const alertRow = z.object({
  ...rowBase,
  kind: z.literal("alert"),
  device: z.object({ kind: z.enum(["printer", "box"]), name: z.string() }),
  cause: z.enum(alertCauses),
  supply: optionalString,
  keywords: optionalString,
  since: time,
  until: time.exactOptional(),
  legs: z.array(leg),
});

const meterRow = z.object({
  ...rowBase,
  kind: z.literal("meter"),
  reading: meterReading,
  legs: z.array(leg),
});

/**
 * The fields that all ledger rows share. They are repeated beside the union of row types, for client
 * generators that do not support unions.
 */
const anyRow = {
  type: "object",
  properties: { id: { type: "string" }, at: { type: "integer" }, kind: { type: "string" } },
  required: ["id", "at", "kind"],
};

/** The schemas, by their names in the OpenAPI description. */
export const documentedSchemas = {
  Row: z.union([moneyRow, tillRow, jobRow, auditRow, attemptRow, alertRow, meterRow]).meta(anyRow),
  KioskScreen: describedScreen,
} as const;
