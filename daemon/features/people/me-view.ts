// A user's own account and printers as the portal shows them.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { sidePrices } from "#domain/jobs/charges/price.ts";
import { ownFields, pickFields } from "#domain/people/person-fields.ts";
import { hasWorkingCode } from "#domain/people/slip.ts";
import { refuseIfSuspended } from "#domain/people/suspension.ts";
import type { User } from "#domain/people/user.ts";
import type { Printer, Queue } from "#domain/printers/printing.ts";
import { buildCreditBreakdown } from "#features/credit/index.ts";
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";
import type { Language } from "#words/index.ts";
import { nameModel } from "#words/printing/printer-model.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import type { MeView, MyPrinterView } from "./routes/me.ts";
import type { PeopleContext } from "./service.ts";

export function buildMeView(context: PeopleContext, user: User, language: Language): MeView {
  const suspended = refuseIfSuspended(user, context.clock.now());
  const userCredit = context.accounting.query({ name: "user-credit", user: user.id });
  const untrusted = [...context.accounting.query({ name: "untrusted-credentials", user: user.id })];
  return {
    ...pickFields(user, ["login", "name", "limited", "release", "department", "language", ...ownFields]),
    titlesHidden: user.titlesHidden ?? false,
    moreTime: user.moreTime ?? false,
    ...(untrusted.length === 0 ? {} : { untrusted }),
    ...defined({ suspension: suspended && refusalSentence(language, suspended, context.currency) }),
    cards: user.cards.length,
    code: hasWorkingCode(user, context.accounting.query({ name: "slip-code-cutoff" })),
    pin: user.pin !== undefined,
    password: user.password !== undefined,
    vouchers: context.accounting.query({ name: "has-voucher-batches" }),
    documentBytes: context.config.spool.maxDocumentBytes,
    documentFormats: [...context.documentFormats],
    balance: userCredit?.balance ?? 0,
    reserved: userCredit?.reserved ?? 0,
    spendable: userCredit?.spendable ?? 0,
    ...buildCreditBreakdown(userCredit),
    ...describePayer(context, user),
  };
}

/** Says what pays for a user's prints before their credit does. */
function describePayer(
  { accounting }: Core,
  { id: user }: User,
): Pick<MeView, "payer" | "offered" | "isFree" | "caveats"> {
  const {
    black,
    color,
    purse = "credit",
    activity,
    caveats = [],
  } = accounting.query({ name: "next-pages", user }) ?? {};
  const isFree = (black?.pays === "free" && (color ?? black).pays === "free") || undefined;
  const payer = purse === "credit" ? undefined : accounting.query({ name: "purse", user, purse });
  const lines = accounting
    .query({ name: "quota-lines", owner: { kind: "user", name: user }, ...defined({ activity }) })
    .filter(({ beyond }) => beyond !== undefined);
  if (lines.length === 0 || (payer && black?.wayOut?.pays !== "offered"))
    return { caveats, ...defined({ payer, isFree }) };
  const left: NonNullable<MeView["offered"]>["left"] = {};
  // Offered pages that are set aside for a box are still the user's.
  for (const { unit, limit, used } of lines)
    left[unit] = Math.min(left[unit] ?? limit, Math.max(0, limit - used));
  const page = lines.every(({ unit }) => unit === "color") ? color : (black?.wayOut ?? black);
  const beyond = page?.beyond ?? (page?.pays === "credit" ? "credit" : "refuse");
  return { offered: { left, beyond }, caveats, ...defined({ payer, isFree }) };
}

export const toPriceFields = (
  prices: ReturnType<typeof sidePrices> | undefined,
): Pick<MyPrinterView, "mono" | "colorPrice" | "sheet"> =>
  prices
    ? { mono: prices.mono, colorPrice: prices.color, ...(prices.sheet > 0 ? { sheet: prices.sheet } : {}) }
    : {};

export function toMyPrinterView(
  printer: Printer,
  queues: readonly Queue[],
  conditions: readonly PrinterCondition[],
  language: Language,
): MyPrinterView {
  const { name, title, capabilities } = printer;
  const condition = conditions.find((each) => each.name === name);
  return {
    name,
    ...defined({ title }),
    ...(capabilities
      ? {
          makeModel: nameModel(language, capabilities.makeModel),
          color: capabilities.color,
          duplex: capabilities.duplex,
        }
      : {}),
    state: condition?.state ?? "unknown",
    reasons: [...(condition?.reasons ?? [])],
    queues: queues.filter(({ printers }) => printers.includes(name)).map((queue) => queue.name),
  };
}

/** Lists the printers that one of the queues prints to. */
export function listUsablePrinters({ accounting }: Core, queues: readonly Queue[]): Printer[] {
  // Omit printers whose pages are only counted from logs, since the box cannot print to them.
  return accounting
    .query({ name: "printers" })
    .filter(
      ({ name, uri }) => !uri.startsWith("counted:") && queues.some((queue) => queue.printers.includes(name)),
    );
}
