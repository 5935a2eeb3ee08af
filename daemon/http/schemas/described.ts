// Schemas of ledger rows and kiosk screens, for the OpenAPI description. The box sends both as they are;
// `test/daemon/http/openapi.test.ts` holds these schemas to the same fields as their types.

import { z } from "zod";
import { identityStrengths, jobSources } from "#domain/jobs/job.ts";
import { senderSteps } from "#domain/jobs/sender-steps.ts";
import { budgetKinds } from "#domain/limits/purse.ts";
import { quotaUnits } from "#domain/limits/quota.ts";
import { moneyRowKinds, paymentMeans } from "#domain/money/movement.ts";
import { closingSpans, tillActs } from "#domain/money/till.ts";
import { alertCauses } from "#domain/reports/alert.ts";
import { savingCauses } from "#domain/reports/saving.ts";
import { colorSides } from "./color-sides.ts";
import { optionalInt, optionalMoney, optionalString } from "./described-fields.ts";
import { describedScreen } from "./described-screens.ts";
import { meterReading } from "./meter-reading.ts";
import { offeredUse } from "./offered-pages.ts";
import { priceLine } from "./price-line.ts";
import { moneyOut, optionalFlag, purse, refusal, time } from "./shapes.ts";

const actor = z.object({
  kind: z.enum(["user", "operator", "box"]),
  name: z.string(),
  user: optionalString.describe("The id of the person who acted. Absent in rows of version 0.5 and earlier."),
});
const texts = z.record(z.string(), z.string());

const rowBase = {
  seq: optionalInt.describe("The row's sequence number in the ledger."),
  hash: optionalString.describe("The row's hash in the ledger's chain, in hexadecimal."),
  id: z.string(),
  at: time,
  by: actor,
  box: z.string(),
  salt: optionalString.describe("Salts the hashes of the row's personal fields, so that they can be erased."),
  erasableFields: optionalFlag.describe("Custom fields and typed texts are hashed in the same way."),
  deleted: z
    .partialRecord(z.string(), z.string())
    .exactOptional()
    .describe("Hashes of the personal values that were erased, by field."),
  salts: z
    .partialRecord(z.string(), z.string())
    .exactOptional()
    .describe("Once a personal value is erased, the salts of the others replace `salt`."),
  sealed: optionalString.describe("The encrypted title, if this box lacks its key."),
  hidden: z.array(z.string()).exactOptional().describe("The personal fields that are served empty."),
};

const legs = z
  .array(
    z.object({
      account: z.string(),
      currency: z
        .enum(["money", "impressions"])
        .describe(
          "The unit of `amount` and `balance`: ten-thousandths of the currency unit, or printed sides.",
        ),
      amount: z.int(),
      n: optionalInt.describe("The number of rows posted to the account, including this one."),
      balance: optionalInt.describe("The balance afterwards, for a user or a budget."),
    }),
  )
  .describe("The amounts posted to accounts. They sum to zero in each currency.");

const totals = { receipts: z.int(), taken: moneyOut, back: moneyOut };
const amounts = z.object({ cash: moneyOut, cheque: moneyOut, card: moneyOut });
const session = z.object({ at: time, first: z.int(), float: moneyOut, totals: z.object(totals) });
const tillLine = z.object({
  name: z.string(),
  line: z.int().describe("The number of the line in the till's journal."),
  act: z.enum(tillActs),
  receipt: optionalString,
  skipped: optionalInt.describe("How many receipt numbers were skipped just before this receipt."),
  forms: amounts.partial().exactOptional(),
  late: optionalFlag.describe("The line arrived after its day had been closed."),
  undispensed: optionalFlag.describe("Change that was booked but did not come out."),
  corrects: optionalInt.describe("In the correction of a count: the line that this one amends."),
  closing: z
    .object({
      span: z.enum(closingSpans),
      start: z.string(),
      first: z.int(),
      last: z.int(),
      ...totals,
      forms: amounts,
      ever: z.object(totals).describe("Totals since the till was set up."),
    })
    .exactOptional()
    .describe("The closing of a day, month or year, from line `first` to line `last`."),
  session: session
    .exactOptional()
    .describe("The cashier's session that this count ends. It began at line `first`."),
  unclaimed: z
    .object({ at: time, amount: optionalMoney, coins: optionalInt })
    .exactOptional()
    .describe("Money that was inserted by an unknown person."),
});

const vat = z.object({ permille: z.int(), net: moneyOut, amount: moneyOut });
const vatFields = {
  corrects: optionalString.describe("The id of the row that this one corrects."),
  vat: vat.exactOptional(),
  moreVat: z.array(vat).exactOptional().describe("VAT at further rates."),
};
const creditPart = z.object({ amount: moneyOut, permille: optionalInt });

const quotaUnit = z.enum(quotaUnits);
const counted = z
  .object({
    use: z.object(offeredUse.shape),
    offered: offeredUse.exactOptional(),
    quotas: z.array(
      z.object({
        owner: z.object({
          kind: z.enum(["user", "group", ...budgetKinds]),
          name: z.string(),
          member: optionalString.describe("The user whose share of a budget is counted."),
        }),
        day: z.string(),
        earlier: z
          .partialRecord(quotaUnit, z.string())
          .exactOptional()
          .describe("By unit, an earlier day on which the job counts instead."),
        offers: z.array(quotaUnit).exactOptional().describe("The units in which only offered sides count."),
      }),
    ),
  })
  .exactOptional()
  .describe("What was counted against quotas.");

const moneyRow = z.object({
  ...rowBase,
  kind: z.enum(moneyRowKinds),
  legs,
  user: z.string(),
  login: z.string(),
  purse: purse.exactOptional(),
  department: optionalString,
  activity: optionalString,
  reason: optionalString,
  title: optionalString,
  movedTo: purse.exactOptional().describe("On the refund of a charge that was moved: its new payer."),
  movedFrom: purse.exactOptional().describe("On a charge that was moved: its former payer."),
  price: moneyOut
    .exactOptional()
    .describe("On a move or a refund to the establishment: what its pages cost."),
  reservation: optionalString,
  job: optionalString,
  lines: z.array(priceLine).exactOptional(),
  grants: z
    .array(z.object({ amount: moneyOut, next: z.string(), zone: z.string() }))
    .exactOptional()
    .describe("The free credit that moved. `next` is the first day on which it can no longer be spent."),
  quotas: z
    .array(z.object({ account: z.string(), amount: z.int() }))
    .exactOptional()
    .describe("What a charge used or a refund restored, by quota account."),
  counted,
  standalone: optionalFlag.describe("No job row includes this charge."),
  printed: z
    .object({ printer: optionalString, sheets: z.int(), vat: optionalInt })
    .exactOptional()
    .describe("A print that was reported after its job had ended. `vat` is a rate in permille."),
  pages: optionalInt.describe("The pages that were refunded or moved."),
  colorPages: optionalInt,
  offered: offeredUse.exactOptional(),
  ...vatFields,
  untaxed: optionalFlag.describe("A pay-out of credit that was paid in without VAT."),
  prepaid: z
    .array(creditPart)
    .exactOptional()
    .describe("The parts of a charge whose VAT fell due when the credit was paid in, by rate."),
  debt: creditPart
    .exactOptional()
    .describe("The part of a charge that became a debt, with a rate if VAT is due on its payment."),
  vatOffset: optionalFlag.describe(
    "The VAT departs from the rule of the day, because another rule taxes this money.",
  ),
  means: z
    .enum(paymentMeans)
    .exactOptional()
    .describe("The means of payment, if it is not the usual one for this kind of ledger row."),
  payment: optionalString.describe("The id of the online payment."),
  provider: z
    .object({
      contract: z.string(),
      reference: optionalString.describe("The provider's id for the payment."),
    })
    .exactOptional(),
  suspense: optionalString.describe("Why the amount went to the suspense account."),
  till: tillLine.exactOptional(),
  voucher: optionalString.describe("The batch of the redeemed voucher."),
});

const tillRow = z.object({
  ...rowBase,
  kind: z.literal("till"),
  legs,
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
  sent: z.boolean().describe("Whether any data reached the printer."),
  keeps: optionalFlag.describe("The printer may still print the rest."),
  interrupted: optionalFlag,
  stoppedBy: actor.exactOptional(),
});

const jobReport = z.object({
  department: optionalString,
  groups: z.array(z.string()),
  format: optionalString,
  source: z.enum(jobSources).exactOptional(),
  senderSteps: z
    .array(z.enum(senderSteps))
    .exactOptional()
    .describe("How the box found who sent the job, in order."),
  sides: z
    .record(z.string(), z.array(z.int()))
    .describe("Printed sides in black and in colour, by paper size."),
  twoSided: z.int().describe("Sheets with both sides printed."),
  visit: optionalFlag.describe("Printed without an account."),
  saved: z
    .partialRecord(
      z.enum([...savingCauses, "declined"]),
      z.object({ amount: moneyOut, sides: z.int(), sheets: z.int() }),
    )
    .exactOptional(),
});

const jobRow = z.object({
  ...rowBase,
  kind: z.literal("job"),
  job: z.string(),
  number: z.int(),
  spoolBox: z.string().describe("The box that numbered the job."),
  queue: z.string(),
  printer: optionalString,
  user: optionalString,
  login: optionalString,
  named: z.string(),
  strength: z.enum(identityStrengths),
  title: z.string(),
  activity: optionalString,
  namedActivity: optionalString.describe(
    "The activity that the client named, if the job was charged to none.",
  ),
  fields: texts.exactOptional().describe("Custom job fields, by name."),
  ended: z.enum(["completed", "aborted", "canceled"]),
  impressions: z.int(),
  impressionsColor: z.int(),
  colorSides,
  expected: optionalInt.describe(
    "Number of impressions that should have been printed; present only if fewer were.",
  ),
  sheets: z.int(),
  blankBacks: z
    .enum(["lone", "drawn"])
    .exactOptional()
    .describe(
      "Blank backs that a printer may count. `lone`: those of one-page copies. `drawn`: blank pages in the file.",
    ),
  uncounted: optionalFlag.describe("The document could not be read, so `impressions` is a placeholder."),
  lockedPrint: optionalFlag.describe("The printer holds the job until a code is entered at its panel."),
  watermarked: optionalFlag,
  ordered: z
    .object({ number: optionalInt, copies: z.int() })
    .exactOptional()
    .describe("The print room's order that was printed."),
  confidential: optionalFlag.describe("Only its owner may read the title."),
  coverSheetAt: optionalString.describe("The box that printed a cover sheet, which the counts leave out."),
  charged: moneyOut,
  purse: purse.exactOptional(),
  price: optionalMoney.describe("What the pages would have cost, where nobody was charged for them."),
  lines: z
    .array(priceLine)
    .exactOptional()
    .describe("The lines of its price, if no charge has them or a sheet has an unusual size."),
  vatRate: optionalInt.describe("VAT in the prices, in permille."),
  offered: offeredUse.exactOptional(),
  refunded: optionalMoney.describe("What was reserved for pages that were not printed."),
  service: z.enum(["print", "copy", "scan", "fax"]).exactOptional(),
  evidence: evidence
    .extend({ firstBatch: evidence.exactOptional() })
    .exactOptional()
    .describe(
      "What the printer reported. For a job that was sent in two batches, `firstBatch` is the report on the first.",
    ),
  stopper: optionalString.describe("Who stopped the job."),
  restJob: optionalString.describe("The held job that the rest of the print became."),
  verified: z.boolean().exactOptional().describe("Whether the printer's count proves the charge."),
  review: optionalString.describe("Why an administrator should review the job."),
  signedIn: optionalString.describe("For copies that are nobody's: in whose session they came out."),
  reservation: optionalString,
  counted,
  reason: optionalString,
  report: jobReport.exactOptional().describe("What reports add up, as it was when the job ended."),
});

const auditValue = z.union([z.string(), z.number(), z.boolean(), z.array(z.string())]);

const closedBudgets = z.array(
  z.object({ kind: z.enum(budgetKinds), name: z.string(), title: optionalString, code: optionalString }),
);
const monthClosing = z.object({
  month: z.string(),
  from: time,
  to: time,
  zone: z.string(),
  currency: z.string(),
  site: z.string(),
  series: optionalString.describe("Letters in the statements' numbers, which change with a restore."),
  budgets: closedBudgets,
  more: z
    .object({ list: z.string(), rows: z.int() })
    .exactOptional()
    .describe("Identifies the earlier rows that list further budgets."),
  silentBoxes: z
    .array(z.string())
    .describe(
      "The boxes that had not reported when it was closed. Their charges stand in a later statement.",
    ),
  skipsUnused: z
    .literal(true)
    .exactOptional()
    .describe("A budget with neither a balance nor a movement has no statement."),
});

const auditRow = z.object({
  ...rowBase,
  kind: z.literal("audit"),
  act: z.string().describe("What happened, as a name for programs."),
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
  undone: z.literal(true).exactOptional(),
  ...vatFields,
  receipt: optionalString,
  move: z
    .object({ job: z.string(), from: optionalString, activity: z.string(), counted })
    .exactOptional()
    .describe("An ended job was moved to another activity, or to none, and kept its payer."),
  bookkeeping: z
    .object({
      journalCode: z.string(),
      language: z.string(),
      firstMonth: z.int(),
      siren: z.string(),
      accounts: texts,
      version: z.int(),
    })
    .exactOptional()
    .describe("New settings of the accounting export."),
  closing: monthClosing.exactOptional().describe("The month that this row closes."),
  budgets: closedBudgets.exactOptional().describe("Further budgets of a month that is being closed."),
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
  legs,
});

const alertRow = z.object({
  ...rowBase,
  kind: z.literal("alert"),
  device: z.object({ kind: z.enum(["printer", "box"]), name: z.string() }),
  cause: z.enum(alertCauses),
  supply: optionalString,
  keywords: optionalString.describe("The printer's state reasons when the alert began."),
  since: time,
  until: time.exactOptional(),
  legs,
});

const meterRow = z.object({
  ...rowBase,
  kind: z.literal("meter"),
  reading: meterReading,
  legs,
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
