// The cash desk: tills, payments, receipts, closings.
import { defined } from "../../domain/defined.ts";
import { type RowId, rowId, takenBackOf, type TillName } from "../../domain/ids.ts";
import type { MoneyRow, TillRow } from "../../domain/ledger.ts";
import { money } from "../../domain/money.ts";
import { wordsIn } from "../../domain/plain.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { mostTakenADay } from "../../domain/takings.ts";
import {
  beyondHeld,
  newTillState,
  noAmounts,
  payForms,
  type Till,
  type TillReceipt,
  type TillState,
} from "../../domain/till.ts";
import type { User } from "../../domain/user.ts";
import type { VatRule } from "../../domain/vat.ts";
import { formatDate, formatMoney } from "../../words/format.ts";
import { type Language, say } from "../../words/index.ts";
import { archiveOf } from "./archive.ts";
import type { routes, HandedReceiptView, TillLineView, TillReceiptView, TillView } from "./routes.ts";
import type { Handlers } from "../../http/handler.ts";
import { withAnybody, withUser } from "../../http/find-user.ts";
import type { Core } from "../../core.ts";

/** People shown to choose from. */
const mostFound = 8;

export const handlers: Handlers<typeof routes> = {
  "GET /api/v1/tills": (deps) => ({
    tills: deps.accounting.ask({ name: "tills" }).map(({ till, state }) => tillView(deps, till, state)),
  }),

  "PUT /api/v1/tills/{till}": async (deps, { params, body, by }) => {
    const { version, here, ...change } = body;
    const before = deps.accounting.ask({ name: "till", till: params.till })?.till;
    const first: Till = { name: params.till, box: deps.box, mostADay: mostTakenADay, zone: deps.zone };
    const till = { ...(before ?? first), ...(here ? { box: deps.box } : {}), ...change };
    const set = await deps.accounting.propose({ name: "set-till", by, till, ...defined({ version }) });
    return isRefusal(set) ? set : viewOf(deps, params.till);
  },

  "DELETE /api/v1/tills/{till}": (deps, { params, by }) =>
    deps.accounting.propose({ name: "remove-till", by, till: params.till }),

  "GET /api/v1/tills/{till}/people": (deps, { query: { search } }) => {
    const { accounting, secrets } = deps;
    const owner =
      accounting.ask({ name: "user-by-card", indexes: secrets.cardIndexes(search) }) ?? visitOf(deps, search);
    const words = wordsIn(search);
    const asked = {
      name: "people",
      sort: "name",
      down: false,
      words,
      closed: false,
      limit: mostFound,
    } as const;
    const found = owner ? [owner] : accounting.ask(asked).users;
    return {
      people: found.map(({ id, login, name, department, limited }) => {
        const { spendable = 0, own = 0, debt = 0 } = accounting.ask({ name: "user-credit", user: id }) ?? {};
        return {
          login,
          name,
          spendable,
          own,
          ...defined({ department }),
          ...(limited && debt > 0 ? { debt } : {}),
        };
      }),
    };
  },

  "POST /api/v1/tills/{till}/opening": async (deps, { params, body, by, id }) =>
    seen(deps, await deps.accounting.propose({ name: "open-till", by, id, till: params.till, ...body })),

  "POST /api/v1/tills/{till}/payments": (
    deps,
    { params: { till: name }, body: { login, amount, form }, by, id },
  ) =>
    withUser(deps, login, async (user) => {
      const reason = titleOf(deps, name);
      const till = { name, form };
      const paid = await deps.accounting.propose({
        name: "top-up",
        by,
        id,
        user: user.id,
        amount,
        reason,
        till,
      });
      if (isRefusal(paid)) return paid;
      const { receipt = "", ...answer } = paid;
      return { ...answer, receipt };
    }),

  "POST /api/v1/tills/{till}/reversals": (deps, { params, body: { payment, reason }, by }) => {
    const id = takenBackOf(payment);
    return deps.accounting.propose({
      name: "take-back",
      by,
      id,
      till: params.till,
      payment,
      ...defined({ reason }),
    });
  },

  "POST /api/v1/tills/{till}/payouts": {
    amount: (_, { body }) => body.amount,
    handle: (deps, { params, body, by, id }) =>
      withAnybody(deps, body.login, ({ id: user }) => {
        const { amount, reason } = body;
        return deps.accounting.propose({
          name: "pay-out-cash",
          by,
          id,
          till: params.till,
          user,
          amount,
          reason,
        });
      }),
  },

  "POST /api/v1/tills/{till}/deposits": async (deps, { params, body, by, id }) =>
    seen(
      deps,
      await deps.accounting.propose({
        name: "empty-till",
        by,
        id,
        till: params.till,
        amounts: { ...noAmounts, ...body },
      }),
    ),

  "POST /api/v1/tills/{till}/count": async (deps, { params, body: { left, ...body }, by, id }) => {
    const counted = { ...noAmounts, ...body };
    return seen(
      deps,
      await deps.accounting.propose({
        name: "close-till",
        by,
        id,
        till: params.till,
        counted,
        left: left ?? counted.cash,
      }),
    );
  },

  "POST /api/v1/tills/{till}/receipts": (deps, { params, body, by, language }) =>
    handOut(deps, params.till, { ...body, by, language }),

  "GET /api/v1/tills/{till}/receipts": async (deps, { params, query: { receipt } }) => {
    const found = deps.accounting.ask({ name: "till", till: params.till });
    if (!found) return noSuchTill(params.till);
    const recent = (found.state?.recent ?? []).filter((each) => each.receipt === receipt);
    const older = (await deps.books.receiptRows(params.till, receipt)).filter(
      ({ id }) => !recent.some(({ row }) => row === id),
    );
    const receipts = [...recent, ...older.flatMap((row) => receiptOfRow(deps, row) ?? [])];
    if (receipts.length === 0) return refuse("no-such-thing", { kind: "receipt", name: receipt });
    return { receipts: receipts.map((each) => receiptLine(deps, each, found.state?.open?.first)) };
  },

  "GET /api/v1/tills/{till}/lines": (deps, { params, query: { closings, before, limit } }) => {
    if (!deps.accounting.ask({ name: "till", till: params.till })) return noSuchTill(params.till);
    const rows = deps.books.tillRows(params.till, { closings, limit: limit + 1, ...defined({ before }) });
    const page = rows.slice(0, limit);
    return {
      lines: page.flatMap(lineView),
      ...(rows.length > limit ? defined({ next: page.at(-1)?.id }) : {}),
    };
  },

  "GET /api/v1/ledger/vat-rule": (deps) => vatRuleView(deps.accounting.ask({ name: "vat" })),

  "PUT /api/v1/ledger/vat-rule": async (deps, { body: { version, ...vat }, by }) => {
    const rule = await deps.accounting.propose({ name: "set-vat", by, vat, ...defined({ version }) });
    return isRefusal(rule) ? rule : vatRuleView(rule);
  },

  "GET /api/v1/ledger/archive": (deps, { query: { year } }) => archiveOf(deps, year),
};

const vatRuleView = ({ earlier: _earlier, ...rule }: VatRule): Omit<VatRule, "earlier"> => rule;

const noSuchTill = (name: TillName): Refusal => refuse("no-such-thing", { kind: "till", name });

const titleOf = ({ accounting, config }: Core, name: TillName): string =>
  accounting.ask({ name: "till", till: name })?.till.title || say(config.language, "till.reason", { name });

function viewOf(deps: Core, name: TillName): TillView | Refusal {
  const found = deps.accounting.ask({ name: "till", till: name });
  return found ? tillView(deps, found.till, found.state) : noSuchTill(name);
}

const seen = (deps: Core, outcome: TillState | Refusal): TillView | Refusal =>
  isRefusal(outcome) ? outcome : viewOf(deps, outcome.till);

function tillView(deps: Core, till: Till, state: TillState = newTillState(till.name, "")): TillView {
  const { accounting } = deps;
  const { open, held, totals, recent } = state;
  const cashier = open && accounting.ask({ name: "user-by-login", login: open.by });
  return {
    name: till.name,
    title: till.title || till.name,
    here: till.box === deps.box,
    box: accounting.ask({ name: "box", id: till.box })?.name ?? "",
    ...(open
      ? {
          open: {
            by: open.by,
            name: cashier?.name ?? open.by,
            at: open.at,
            float: open.float,
            ...open.totals,
          },
        }
      : {}),
    held,
    beyond: beyondHeld(till, state),
    mostHeld: till.mostHeld ?? 0,
    mostADay: till.mostADay,
    paysOut: till.paysOut ?? false,
    automatic: till.automatic ?? false,
    unclaimed: [...(state.unclaimed ?? [])],
    ever: totals,
    receipts: recent.map((receipt) => receiptLine(deps, receipt, open?.first)),
    version: till.version ?? 0,
  };
}

function receiptLine({ accounting }: Core, receipt: TillReceipt, first: number | undefined): TillReceiptView {
  const {
    row: id,
    line,
    user,
    back = false,
    handed = false,
    vat: _vat,
    moreVat: _moreVat,
    ...rest
  } = receipt;
  const person = accounting.ask({ name: "user", id: user });
  return {
    id,
    ...rest,
    back,
    handed,
    login: person?.login ?? "",
    name: person?.name ?? "",
    email: person?.email !== undefined,
    undo: rest.amount > 0 && !back && first !== undefined && line >= first,
  };
}

interface HandOut {
  readonly payment: RowId;
  readonly mail?: boolean;
  readonly by: Parameters<Core["accounting"]["propose"]>[0]["by"];
  readonly language: Language;
}

async function handOut(
  deps: Core,
  name: TillName,
  { payment, mail, by, language }: HandOut,
): Promise<HandedReceiptView | Refusal> {
  const { accounting, mailer } = deps;
  const paid = paymentOf(deps, name, payment);
  const user = paid && accounting.ask({ name: "user", id: paid.user });
  if (!paid || !user) return refuse("no-such-thing", { kind: "receipt", name: payment });
  if (mail && user.email === undefined) return refuse("bad-input", { field: "email", detail: "missing" });
  if (mail && !mailer.isSetUp) return refuse("mail-failed", { detail: "mail-not-set-up" });
  const handed = await accounting.propose({ name: "hand-out-receipt", by, till: name, payment });
  if (isRefusal(handed)) return handed;
  const { receipt, amount, form, at, balance, vat, moreVat } = paid;
  const issuer = accounting.ask({ name: "issuer", box: deps.box, at });
  const view: HandedReceiptView = {
    receipt,
    duplicate: !handed.first,
    till: titleOf(deps, name),
    name: user.name,
    login: user.login,
    amount,
    form,
    at,
    by: accounting.ask({ name: "user-by-login", login: paid.by })?.name ?? paid.by,
    balance,
    ...defined({ issuer, vat, moreVat: moreVat && [...moreVat] }),
  };
  if (mail) await mailReceipt(deps, user, view, language);
  return view;
}

/** Among the last receipts, or in the ledger. */
function paymentOf(deps: Core, name: TillName, id: RowId): TillReceipt | undefined {
  const recent = deps.accounting
    .ask({ name: "till", till: name })
    ?.state?.recent.find(({ row }) => row === id);
  const row = recent ? undefined : deps.books.entry(id)?.row;
  return row?.till?.name === name ? receiptOfRow(deps, row) : recent;
}

function receiptOfRow(
  { books }: Core,
  { id, legs, till, user, at, by, vat, moreVat }: MoneyRow,
): TillReceipt | undefined {
  const own = legs.find(({ n }) => n !== undefined);
  if (!own || till?.receipt === undefined) return undefined;
  return {
    row: id,
    receipt: till.receipt,
    line: till.line,
    user,
    amount: money(own.amount),
    form: payForms.find((form) => (till.forms?.[form] ?? 0) !== 0) ?? "cash",
    at,
    by: by.name,
    balance: money(own.balance ?? 0),
    // The ledger does not know whether it was handed out, so every copy is a duplicate.
    handed: true,
    ...defined({ vat, moreVat }),
    ...(books.entry(rowId(takenBackOf(id), 0)) ? { back: true } : {}),
  };
}

async function mailReceipt(
  { mailer, currency, zone }: Core,
  user: User,
  receipt: HandedReceiptView,
  pageLanguage: Language,
): Promise<void> {
  const language = user.language === "fr" || user.language === "en" ? user.language : pageLanguage;
  const shown = (amount: number): string => formatMoney(language, money(amount), currency);
  const { amount, balance, issuer, till, at, by } = receipt;
  const lines = [
    ...(issuer === undefined ? [] : [issuer]),
    say(language, receipt.duplicate ? "till.receipt.duplicate" : "till.receipt.number", {
      number: receipt.receipt,
    }),
    `${formatDate(language, at, zone)} · ${till} · ${by}`,
    `${user.name} · ${say(language, `till.form.${receipt.form}`)} · ${shown(amount)}`,
    ...[receipt.vat ?? [], receipt.moreVat ?? []]
      .flat()
      .map((vat) =>
        say(language, "till.receipt.vat", { percent: vat.permille / 10, amount: shown(vat.amount) }),
      ),
    say(language, "till.receipt.balance", { amount: shown(balance) }),
  ];
  const subject = say(language, "till.receipt.mail", { number: receipt.receipt, till });
  await mailer.send({ to: user.email ?? "", subject, text: lines.join("\n"), language });
}

function lineView(row: MoneyRow | TillRow): TillLineView[] {
  const { till, id, at, by, reason } = row;
  if (!till) return [];
  const { line, act, receipt, skipped, forms, late, closing, session } = till;
  const counted = session && {
    at: session.at,
    first: session.first,
    float: session.float,
    ...session.totals,
  };
  return [
    {
      id,
      at,
      by: by.name,
      line,
      act,
      ...(row.kind === "till" ? {} : { login: row.login }),
      ...defined({ receipt, skipped, reason, forms, late, closing, counted }),
    },
  ];
}

/** Finds a visitor without an account by the code of their documents. Codes of users tell nothing here. */
function visitOf({ accounting, secrets }: Core, typed: string): User | undefined {
  const user = accounting.ask({ name: "user-by-code", indexes: [secrets.codeIndex(typed)] });
  return user?.visit === undefined ? undefined : user;
}
