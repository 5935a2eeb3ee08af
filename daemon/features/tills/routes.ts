// Routes for the cash desk: tills, their payments, receipts and closings.

import { z } from "zod";
import type { RowId } from "#domain/ids.ts";
import type { UnclaimedCash } from "#domain/money/till.ts";
import { closingSpans, payForms, tillActs } from "#domain/money/till.ts";
import type { Vat } from "#domain/money/vat.ts";
import { visitBill } from "#features/people/routes.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import type { ShapeOf } from "#http/schemas/shape-of.ts";
import {
  amount,
  byName,
  count,
  done,
  moneyOut,
  optionalFlag,
  sharedMark,
  terminalName,
  text,
  tillName,
  time,
  typedLogin,
  usableAmount,
  version,
} from "#http/schemas/shapes.ts";

export { shortage } from "./routes/shortage.ts";

const params = z.object({ till: tillName });
const payment = z
  .string()
  .max(256)
  .transform((id) => id as RowId);

const form = z.enum(payForms);
const forms = z.object({ cash: moneyOut, cheque: moneyOut, card: moneyOut });
/** Amounts by form of payment. An absent amount is zero. */
const amounts = {
  cash: amount.exactOptional(),
  cheque: amount.exactOptional(),
  card: amount.exactOptional(),
};
const totals = {
  receipts: z.int(),
  taken: moneyOut,
  back: moneyOut.describe("Reversed payments and pay-outs."),
};

const receiptLine = z.object({
  id: z.string().describe("Id of the payment's row in the ledger."),
  receipt: z.string(),
  login: z.string(),
  name: z.string(),
  email: z.boolean(),
  amount: moneyOut.describe("Negative if money was returned to the customer."),
  form,
  at: time,
  by: z.string(),
  balance: moneyOut,
  back: z.boolean().describe("The payment was reversed."),
  handed: z.boolean().describe("The receipt was already handed out, so any further copy is a duplicate."),
  undo: z
    .boolean()
    .describe("The cashier may still reverse the payment, because the till has not been counted since."),
});
export type TillReceiptView = z.output<typeof receiptLine>;

const tillView = z
  .object({
    name: z.string(),
    shared: sharedMark,
    title: z.string(),
    box: z.string().describe("Name of the box that the till belongs to."),
    here: z.boolean().describe("The till belongs to this box. A till takes money only at its own box."),
    boxRemoved: optionalFlag.describe(
      "The till's box was removed. The till can be moved, even if it is open.",
    ),
    open: z
      .object({ by: z.string(), name: z.string(), at: time, float: moneyOut, ...totals })
      .exactOptional()
      .describe("The cashier's session, while the till is open."),
    held: forms.describe("What the till should hold, by form of payment."),
    beyond: moneyOut.describe(
      "The amount by which the cash in the till exceeds the till's limit (`mostHeld`).",
    ),
    mostHeld: moneyOut.describe("The most cash that the till may hold. 0 means no limit."),
    mostADay: moneyOut.describe(
      "The most money that the till is allowed to take in payments per day. Applies when the till belongs to a box that has no vote in the cluster.",
    ),
    paysOut: z.boolean(),
    automatic: z
      .boolean()
      .describe("The till is filled by a terminal's coin acceptors, and no cashier opens it."),
    unclaimed: z
      .array(
        z.object({
          at: time,
          amount: moneyOut.exactOptional(),
          coins: z.int().exactOptional(),
        } satisfies ShapeOf<UnclaimedCash>),
      )
      .describe("Money inserted since the last count whose owner is unknown."),
    fault: z
      .string()
      .exactOptional()
      .describe("In the list of tills at the till's own box: a fault of its coin devices, and the remedy."),
    ever: z.object(totals).describe("Totals since the till was set up."),
    receipts: z.array(receiptLine).describe("The till's recent receipts, newest first."),
    version,
  })
  .meta({ id: "Till" });
export type TillView = z.output<typeof tillView>;

const voucher = z.object({
  amount: moneyOut,
  state: z
    .enum(["change", "prepaid", "used", "over"])
    .describe("Only `change` is paid out. A `prepaid` voucher was sold or given, and adds credit."),
  copiers: z
    .array(z.object({ name: z.string(), title: z.string() }))
    .describe("The terminals whose copier it can open now."),
});
export type TillVoucherView = z.output<typeof voucher>;

const person = z.object({
  login: z.string(),
  name: z.string(),
  department: z.string().exactOptional(),
  spendable: moneyOut,
  credit: moneyOut,
  usable: usableAmount,
  own: moneyOut.describe(
    "The part of the person's credit that is their own money, and so can be paid out to them.",
  ),
  debt: moneyOut.exactOptional().describe("The person's debt. Absent if they owe nothing."),
  visit: visitBill.exactOptional(),
  unused: moneyOut
    .exactOptional()
    .describe("What a visitor has paid beyond their documents, prepaid cards aside."),
  waiting: visitBill
    .exactOptional()
    .describe("The bill for the waiting documents of a person with an account and limited credit."),
  vouchers: z
    .array(voucher.extend({ code: z.string() }))
    .exactOptional()
    .describe("The vouchers that a visitor was given."),
  closedId: z
    .string()
    .exactOptional()
    .describe("The id of a closed account. Pay out to this id, because the login may have been reused."),
});
export type TillPersonView = z.output<typeof person>;

const paymentResult = z.object({
  receipt: z.string(),
  balance: moneyOut,
  alone: optionalFlag.describe("The box is cut off from the cluster, so `balance` may be out of date."),
  deferred: optionalFlag.describe("The money can be spent only once the box is connected again."),
});

const vat = z.object({ permille: z.int(), net: moneyOut, amount: moneyOut } satisfies ShapeOf<Vat>);

const receipt = z
  .object({
    receipt: z.string(),
    duplicate: z.boolean(),
    till: z.string(),
    issuer: z.string().exactOptional().describe("Who issues the receipt."),
    name: z.string(),
    login: z.string(),
    amount: moneyOut,
    form,
    at: time,
    by: z.string(),
    balance: moneyOut,
    vat: vat.exactOptional(),
    moreVat: z
      .array(vat)
      .exactOptional()
      .describe(
        "The VAT at further rates besides the one in `vat`. A receipt for money paid out to a customer can have several rates.",
      ),
  })
  .meta({ id: "TillReceipt" });
export type HandedReceiptView = z.output<typeof receipt>;

const line = z
  .object({
    id: z.string(),
    at: time,
    by: z.string(),
    byName,
    line: z.int().describe("The number of the line in the till's journal."),
    act: z.enum(tillActs),
    receipt: z.string().exactOptional(),
    skipped: z
      .int()
      .exactOptional()
      .describe("How many receipt numbers were skipped just before this receipt."),
    login: z.string().exactOptional(),
    reason: z.string().exactOptional(),
    forms: forms.partial().exactOptional(),
    late: optionalFlag.describe("The line arrived after its day had been closed."),
    undispensed: optionalFlag.describe("Change that was booked but did not come out."),
    corrects: z
      .int()
      .exactOptional()
      .describe("In the correction of a count: the line that this one amends."),
    closing: z
      .object({
        span: z.enum(closingSpans),
        start: z.iso.date(),
        first: z.int(),
        last: z.int(),
        ...totals,
        forms,
        ever: z.object(totals).describe("Totals since the till was set up."),
      })
      .exactOptional()
      .describe("The closing of a day, month or year, from line `first` to line `last`."),
    counted: z
      .object({ at: time, first: z.int(), float: moneyOut, ...totals })
      .exactOptional()
      .describe("The cashier's session that this count ends. It began at line `first`."),
    undone: moneyOut
      .exactOptional()
      .describe(
        "Only with `closings`: the payments among those lines that were taken back among them too. Both `taken` and `back` include this amount.",
      ),
    takings: z
      .object({ taken: moneyOut, back: moneyOut.describe("Pay-outs.") })
      .exactOptional()
      .describe(
        "Only with `closings`: the sums of those lines as in the report of takings, without the payments that were taken back, then or later.",
      ),
    difference: moneyOut
      .exactOptional()
      .describe(
        "Only with `closings`: the sum of the differences between counted and expected money in the lines that a count or closing covers. Negative if money was missing.",
      ),
  })
  .meta({ id: "TillLine" });
export type TillLineView = z.output<typeof line>;

export const routes = defineRoutes("books", {
  "GET /api/v1/tills": {
    summary: { en: "Tills, with their last receipts", fr: "Les caisses, avec leurs derniers reçus" },
    permission: "tills.see",
    answer: z.object({ tills: z.array(tillView) }),
  },
  "PUT /api/v1/tills/{till}": {
    summary: {
      en: "Add or change a till. A new till belongs to this box",
      fr: "Ajouter ou modifier une caisse. Une nouvelle caisse est sur ce boîtier",
    },
    permission: "local.change",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      title: z.string().trim().max(100).exactOptional(),
      mostHeld: amount.exactOptional().describe("The most cash that the till may hold. 0 means no limit."),
      mostADay: amount
        .exactOptional()
        .describe(
          "The most money that the till is allowed to take in payments per day. Applies when the till belongs to a box that has no vote in the cluster.",
        ),
      paysOut: z.boolean().exactOptional(),
      automatic: optionalFlag.describe(
        "Marks a till that is filled by a coin acceptor at an observer (non-voting) box. The name of such a till is `coins-` followed by the name of the coin acceptor's terminal.",
      ),
      here: optionalFlag.describe("Moves the till to the box that receives this request."),
      version: version.exactOptional(),
    }),
    answer: tillView,
  },
  "DELETE /api/v1/tills/{till}": {
    summary: {
      en: "Remove a till. Its receipt numbers continue if it is added again",
      fr: "Retirer une caisse. Si elle revient, sa numérotation continue",
    },
    permission: "local.change",
    ...usualSafeguards,
    params,
    answer: done,
  },
  "GET /api/v1/tills/{till}/people": {
    summary: {
      en: "Find a till's customer by card, by a visitor's code or receipt (`ref. 123`), or by part of their name, or a voucher by its code",
      fr: "Chercher un client de la caisse par carte, par code ou reçu de visiteur (`réf. 123`), ou par une partie du nom, ou un bon par son code",
    },
    permission: "money.add",
    params,
    query: z.strictObject({ search: z.string().trim().min(1).max(100) }),
    answer: z.object({
      people: z.array(person),
      voucher: voucher.exactOptional().describe("The voucher whose code was searched for."),
    }),
  },
  "POST /api/v1/tills/{till}/opening": {
    summary: { en: "Open a till with its float", fr: "Ouvrir une caisse avec son fonds" },
    permission: "money.add",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({
      float: amount,
      topped: amount
        .exactOptional()
        .describe(
          "The part of the float (the till's starting cash) that the accountant added since the till was last counted. Defaults to the whole float if the till is empty, else to zero.",
        ),
    }),
    answer: tillView,
  },
  "POST /api/v1/tills/{till}/payments": {
    summary: {
      en: "Take a payment and add it to somebody's credit",
      fr: "Encaisser un paiement et l'ajouter au crédit d'une personne",
    },
    permission: "money.add",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({ login: typedLogin, amount, form: form.default("cash") }),
    answer: paymentResult,
  },
  "POST /api/v1/tills/{till}/reversals": {
    summary: {
      en: "Reverse a till payment. After the till is counted, this needs an administrator and a reason",
      fr: "Annuler un paiement : le caissier tant que la caisse n'est pas comptée, ensuite un administrateur avec un motif",
    },
    permission: "money.add",
    ...usualSafeguards,
    params,
    body: z.strictObject({
      payment,
      reason: text.exactOptional(),
      to: typedLogin
        .exactOptional()
        .describe(
          "The person who should have got the payment. The money stays in the drawer, and the first person owes what they have spent of it.",
        ),
    }),
    answer: paymentResult,
  },
  "POST /api/v1/tills/{till}/payouts": {
    summary: {
      en: "Pay out credit in cash, if the till allows it",
      fr: "Rendre du crédit en espèces, si la caisse y est autorisée",
    },
    permission: "money.refund",
    reauthentication: "large-amounts",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({ login: typedLogin, amount, reason: text }),
    answer: paymentResult,
  },
  "POST /api/v1/tills/{till}/vouchers": {
    summary: {
      en: "Pay out a voucher for change in cash. `copier`: open this terminal's copier with it instead",
      fr: "Rembourser un bon de monnaie en espèces. `copier` : ouvrir plutôt le copieur de ce terminal",
    },
    permission: "money.refund",
    reauthentication: "large-amounts",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({ code: z.string().max(100), copier: terminalName.exactOptional() }),
    answer: z.object({ amount: moneyOut, receipt: z.string().exactOptional() }),
  },
  "POST /api/v1/tills/{till}/deposits": {
    summary: {
      en: "Record a deposit from a till to the accountant",
      fr: "Enregistrer un versement de la caisse au comptable",
    },
    permission: "money.add",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject(amounts),
    answer: tillView,
  },
  "POST /api/v1/tills/{till}/count": {
    summary: {
      en: "Count and close a till. `left`: cash that stays in it; the rest goes to the accountant",
      fr: "Compter et fermer une caisse. `left` : les espèces qui y restent ; le reste va au comptable",
    },
    permission: "money.add",
    reauthentication: "never",
    approval: "never",
    repeat: "by-key",
    params,
    body: z.strictObject({
      ...amounts,
      left: amount.exactOptional(),
      topped: amount.exactOptional().describe("Change that was put into the machine since its last count."),
      corrects: payment
        .exactOptional()
        .describe(
          "The `id` of an earlier count, whose right amounts these are. The till is then not closed. Needs `reason` and the permission to correct money.",
        ),
      reason: text.exactOptional(),
    }),
    answer: tillView,
  },
  "POST /api/v1/tills/{till}/explanations": {
    summary: {
      en: "Explain why money was missing at a count. `line`: the line of the difference",
      fr: "Expliquer un manque constaté au comptage. `line` : la ligne de l'écart",
    },
    permission: "money.correct",
    ...usualSafeguards,
    params,
    body: z.strictObject({ line: z.int().min(1), reason: text }),
    answer: done,
  },
  "POST /api/v1/tills/{till}/receipts": {
    summary: {
      en: "Issue or mail a receipt. Later copies are marked as duplicates",
      fr: "Remettre un reçu, ou l'envoyer par e-mail. Tous les suivants sont des duplicatas",
    },
    permission: "money.add",
    ...usualSafeguards,
    params,
    body: z.strictObject({ payment, mail: z.boolean().exactOptional() }),
    answer: receipt,
  },
  "GET /api/v1/tills/{till}/receipts": {
    summary: {
      en: "Find a receipt of any age by its number",
      fr: "Retrouver un reçu par son numéro, quel que soit son âge",
    },
    permission: "tills.see",
    params,
    query: z.strictObject({ receipt: z.string().trim().min(1).max(100) }),
    answer: z.object({ receipts: z.array(receiptLine) }),
  },
  "GET /api/v1/tills/{till}/lines": {
    summary: {
      en: "A till's journal, newest first. `closings`: only cash counts and daily, monthly and yearly closings",
      fr: "Les lignes d'une caisse, la dernière d'abord ; `closings` : seulement les comptages et les clôtures du jour, du mois et de l'année",
    },
    permission: "tills.see",
    params,
    query: z.strictObject({
      closings: z.stringbool().default(false),
      before: payment
        .exactOptional()
        .describe("For paging: the `next` value returned with the previous page of results."),
      limit: count(1_000).default(100),
    }),
    answer: z.object({
      lines: z.array(line),
      next: z.string().exactOptional().describe("The cursor for the next page; absent on the last one."),
    }),
  },
});
