// Payments on the web: contracts with providers, payments of everybody and of the caller, and the ways in for providers and their visitors.
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { defined } from "../../../domain/defined.ts";
import { type ContractName, creditOf, type PaymentId, reversalOf, rowId } from "../../../domain/ids.ts";
import { money } from "../../../domain/money.ts";

import type { Payment, PaymentContract } from "../../../domain/payment.ts";
import { hasPermission } from "../../../domain/permissions.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { isSafeAddress } from "../../sign-in/providers/protocol.ts";
import { readSheetApart } from "../../../runtime/sheets/sheet-reader.ts";
import type { Account, ContractField, PaymentProvider } from "../provider.ts";
import { paymentProviders, providerNamed } from "../registry.ts";
import { readStatement } from "../statement-file.ts";
import { type Language, say } from "../../../words/index.ts";
import { runContractTrial } from "../contract-trial-view.ts";
import type {
  MyPaymentView,
  PaymentContractView,
  PaymentProviderView,
  routes,
  PaymentView,
} from "../routes.ts";
import type { Handlers } from "../../../http/handler.ts";
import { compareWithPayments } from "../payment-comparison.ts";
import { paymentFindingHandlers } from "./payment-findings.ts";
import { publicOrigin } from "../../network/public-origin.ts";
import { rowSentences } from "../../../http/refused-rows.ts";
import type { PaymentsContext } from "../service.ts";

export const paymentHandlers: Handlers<typeof routes, PaymentsContext> = {
  "GET /api/v1/payment-contracts": async (deps, { language }) => {
    const origin = publicOrigin(deps);
    return {
      contracts: deps.accounting
        .ask({ name: "payment-contracts" })
        .map((contract) => contractView(deps, contract, origin)),
      providers: Object.entries(paymentProviders).map(([name, provider]) =>
        providerView(deps, name, provider, language),
      ),
    };
  },

  "PUT /api/v1/payment-contracts/{contract}": async (deps, { params: { contract: name }, body, by }) => {
    const { fields: typed = {}, provider: chosen, version, ...rest } = body;
    const before = deps.accounting.ask({ name: "payment-contract", contract: name });
    const of = chosen ?? before?.provider ?? "";
    const provider = providerNamed(of);
    if (!provider)
      return refuse("bad-input", {
        field: "provider",
        detail: "options",
        options: Object.keys(paymentProviders).join(", "),
      });
    const account = accountOf(deps, name, provider, { ...before?.fields, ...typed });
    const refused = misfit(provider, account, typed, before !== undefined);
    if (refused) return refused;
    const secrets = secretsIn(deps, provider, typed);
    const contract = await deps.accounting.propose({
      name: "set-payment-contract",
      by,
      contract: {
        ...rest,
        name,
        provider: of,
        fields: plainFields(provider, account),
        // A secret that only voters know says nothing here: the mode stays.
        mode: isKnown(provider, account) ? provider.modeOf(account) : (before?.mode ?? "test"),
      },
      ...(Object.keys(secrets).length > 0 ? { secrets } : {}),
      ...defined({ version }),
    });
    return isRefusal(contract) ? contract : contractView(deps, contract, publicOrigin(deps));
  },

  "DELETE /api/v1/payment-contracts/{contract}": ({ accounting }, { params: { contract }, by }) => {
    if (!accounting.ask({ name: "payment-contract", contract }))
      return refuse("no-such-thing", { kind: "contract", name: contract });
    // Payments that are open there are asked for with its secrets.
    const isUsed = accounting
      .ask({ name: "payments-open" })
      .some(
        (payment) =>
          payment.contract === contract && (payment.state === "open" || payment.state === "pending"),
      );
    if (isUsed) return refuse("still-in-use", { kind: "contract", name: contract });
    return accounting.propose({ name: "remove-payment-contract", by, contract });
  },

  "POST /api/v1/payment-contracts/{contract}/trial": (deps, { params: { contract }, browser, language }) =>
    runContractTrial(deps, { contract, language, ...defined({ origin: browser.origin }) }),

  "GET /api/v1/payments": async (deps, { query: { state, search, after, limit } }) => {
    if (search !== undefined) {
      const found = paymentNamed(deps, search);
      const payments =
        isRefusal(found) || (state ?? found.state) !== found.state ? [] : [paymentView(deps, found)];
      return { payments, total: payments.length };
    }
    // One more than asked for tells of a next page.
    const { payments, total } = deps.payments.records.list({
      limit: limit + 1,
      ...defined({ state, before: after }),
    });
    const page = payments.slice(0, limit);
    const next = payments.length > limit ? page.at(-1)?.id : undefined;
    return { payments: page.map((payment) => paymentView(deps, payment)), total, ...defined({ next }) };
  },

  "GET /api/v1/payments/{payment}": async (deps, { params }) => {
    const payment = paymentNamed(deps, params.payment);
    return isRefusal(payment) ? payment : paymentView(deps, payment);
  },

  "POST /api/v1/payments/{payment}/question": async (deps, { params }) => {
    const payment = paymentNamed(deps, params.payment);
    if (isRefusal(payment)) return payment;
    const { id, user } = payment;
    const outcome = await deps.payments.act("ask", { payment: id, user });
    return isRefusal(outcome) ? outcome : paymentView(deps, deps.payments.records.find(id, user) ?? payment);
  },

  "POST /api/v1/payments/{payment}/reversal": async (deps, { params, body: { total, reason }, by }) => {
    const payment = paymentNamed(deps, params.payment);
    if (isRefusal(payment)) return payment;
    const { id, user, state, reversed = 0, reinstatements } = payment;
    if (state !== "paid") return refuse("no-such-thing", { kind: "payment", name: id });
    if (total <= reversed)
      return { balance: deps.accounting.ask({ name: "user-credit", user })?.balance ?? 0 };
    const act = reversalOf(id, total, reinstatements);
    return deps.accounting.propose({
      name: "reverse-payment",
      by,
      id: act,
      payment: id,
      user,
      total,
      reason,
    });
  },

  ...paymentFindingHandlers,

  "POST /api/v1/payment-contracts/{contract}/statement": async (
    deps,
    { params: { contract }, document, language },
  ) => {
    const { accounting, clock, currency, payments } = deps;
    if (!accounting.ask({ name: "payment-contract", contract }))
      return refuse("no-such-thing", { kind: "contract", name: contract });
    const rows = await readSheetApart(document, clock);
    if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
    const file = readStatement(rows, {
      currency,
      amountHere: (id) => payments.records.find(id as PaymentId)?.amount,
    });
    if (!file) return refuse("bad-input", { field: "file", detail: "no-statement" });
    const { lines, refused, others, inCents } = file;
    return {
      lines: lines.length,
      total: money(lines.reduce((sum, { amount = 0, refunded = 0 }) => sum + amount - refunded, 0)),
      differences: await compareWithPayments(deps, contract, lines),
      refused: rowSentences(language, "import.statement", refused),
      others,
      inCents,
    };
  },

  "GET /api/v1/me/payments": (deps, { me }) => ({
    ways: deps.payments
      .offers(me, hasPermission(me, "settings.change"))
      .flatMap(({ name, title, provider, amounts, mode }) => {
        const known = providerNamed(provider);
        const least = known?.least(deps.currency) ?? 0;
        return known
          ? [
              {
                contract: name,
                title: title ?? known.title,
                least,
                amounts: offeredAmounts(amounts, least),
                trial: mode !== "live",
              },
            ]
          : [];
      }),
    payments: deps.payments.records
      .listOf(me.id, mostMine)
      .map((payment) => myPaymentView(deps, payment, deps.clock.now())),
    coins: deps.accounting.ask({ name: "tills" }).some(({ till }) => till.automatic),
    transfers: deps.accounting.ask({ name: "transfers" }),
  }),

  "POST /api/v1/me/payments": async (deps, { me, body: { contract, amount }, browser, language }) => {
    const isOffered = deps.payments
      .offers(me, hasPermission(me, "settings.change"))
      .some(({ name }) => name === contract);
    const origin = browser.origin ?? publicOrigin(deps);
    if (!isOffered || origin === undefined) return refuse("payment-off");
    const notified = publicOrigin(deps) ?? origin;
    const purpose = say(language, "payment.purpose");
    return deps.payments.act("begin", { user: me.id, contract, amount, origin, notified, purpose, language });
  },

  "POST /api/v1/me/payments/return": ({ payments }, { me }) => payments.act("await", { user: me.id }),
};

/** Amounts on the buttons where the contract names none. */
const usualAmounts: readonly number[] = [50_000, 100_000, 200_000];
const offeredAmounts = (amounts: readonly number[], least: number): number[] =>
  (amounts.length > 0 ? amounts : usualAmounts).filter((amount) => amount >= least);

/** Payments of one person on their page. */
const mostMine = 10;

/** Finds a payment of any age, by our id or the provider's. */
function paymentNamed({ payments }: PaymentsContext, name: string): Payment | Refusal {
  return payments.records.search(name) ?? refuse("no-such-thing", { kind: "payment", name });
}

/** Contract as its provider needs it; secrets that were not typed come from the store, where this box has them. */
function accountOf(
  { accounting, secrets }: PaymentsContext,
  contract: ContractName,
  { fields }: PaymentProvider,
  typed: Account,
): Account {
  const sealed = accounting.ask({ name: "payment-secrets", contract });
  return Object.fromEntries(
    fields.map(({ name, secret, options }) => {
      const kept = secret && sealed[name] !== undefined ? secrets.unseal(sealed[name]) : undefined;
      return [name, typed[name] || kept || options?.[0]?.value];
    }),
  );
}

const isKnown = ({ fields }: PaymentProvider, account: Account): boolean =>
  fields.every(({ name, secret, optional }) => !secret || optional || account[name] !== undefined);

/** Reason why a provider would not know such a contract. */
function misfit(
  { fields }: PaymentProvider,
  account: Account,
  typed: Account,
  isKept: boolean,
): Refusal | undefined {
  const unknown = Object.keys(typed).find((name) => !fields.some((field) => field.name === name));
  if (unknown !== undefined) return refuse("bad-input", { field: unknown, detail: "unknown" });
  for (const { name, pattern, optional, secret } of fields) {
    const value = account[name];
    // An observer cannot see a secret that is there.
    if (value === undefined && !optional && !(secret && isKept))
      return refuse("bad-input", { field: name, detail: "missing" });
    if (value !== undefined && !pattern.test(value))
      return refuse("bad-input", { field: name, detail: "characters" });
    if (name === "address" && value !== undefined && !isSafeAddress(value))
      return refuse("bad-input", { field: name, detail: "https" });
  }
  return undefined;
}

const plainFields = ({ fields }: PaymentProvider, account: Account): Record<string, string> =>
  Object.fromEntries(
    fields.flatMap(({ name, secret }) => (secret || !account[name] ? [] : [[name, account[name]]])),
  );

const secretsIn = (
  { secrets }: PaymentsContext,
  { fields }: PaymentProvider,
  typed: Account,
): Record<string, string> =>
  Object.fromEntries(
    fields.flatMap(({ name, secret }) => (secret && typed[name] ? [[name, secrets.seal(typed[name])]] : [])),
  );

function contractView(
  deps: PaymentsContext,
  contract: PaymentContract,
  origin: string | undefined,
): PaymentContractView {
  const { name, offered = false, version = 1, fields, amounts, ...rest } = contract;
  const problem = deps.payments.failure(name);
  return {
    ...rest,
    name,
    offered,
    version,
    fields: { ...fields },
    amounts: [...amounts],
    secrets: Object.keys(deps.accounting.ask({ name: "payment-secrets", contract: name })),
    ...(origin === undefined
      ? {}
      : {
          notification: `${origin}/payments/${name}/notification`,
          back: `${origin}/payments/${name}/return`,
        }),
    ...defined({ problem }),
  };
}

const providerView = (
  { currency }: PaymentsContext,
  name: string,
  provider: PaymentProvider,
  language: Language,
): PaymentProviderView => ({
  name,
  title: provider.title,
  least: provider.least(currency),
  registersAddress: provider.registersAddress,
  fields: provider.fields.map(({ name: field, label, secret, optional, options = [] }: ContractField) => ({
    name: field,
    label: label[language],
    secret: secret === true,
    optional: optional === true,
    options: options.map((option) => ({ value: option.value, label: option.label[language] })),
  })),
});

const briefOf = (
  { accounting }: PaymentsContext,
  { id, at, amount, state, mode, reversed, contract }: Payment,
) => ({
  id,
  at,
  amount,
  state,
  trial: mode !== "live",
  provider:
    providerNamed(accounting.ask({ name: "payment-contract", contract })?.provider ?? "")?.title ?? contract,
  ...defined({ reversed }),
});

function paymentView(deps: PaymentsContext, payment: Payment): PaymentView {
  const { accounting } = deps;
  const { contract, user: id, reference, doubt, reported } = payment;
  const user = accounting.ask({ name: "user", id });
  return {
    ...briefOf(deps, payment),
    contract,
    login: user?.login ?? "",
    name: user?.name ?? "",
    ...defined({ reference, doubt, reported }),
  };
}

const myPaymentView = (deps: PaymentsContext, payment: Payment, now: number): MyPaymentView => ({
  ...briefOf(deps, payment),
  ...(payment.state === "open" && payment.page !== undefined && now < payment.until
    ? { page: payment.page }
    : {}),
  ...(payment.state === "paid" && payment.mode === "live" ? { receipt: rowId(creditOf(payment.id), 0) } : {}),
});

/** Says whether a request comes from a provider, or from its page: those that pages of others may send. */
export const bringsPayment = ({ method, url }: Pick<FastifyRequest, "method" | "url">): boolean =>
  method === "POST" && /^\/payments\/[\w.-]+\/(notification|return)(\?|$)/.test(url);

/** A notification holds one payment. */
const longestNotification = 256 * 1024;

type ContractRequest = FastifyRequest<{ Params: { contract: ContractName } }>;

/** Addresses for providers, and for browsers that return from them, outside the contract: no other program has a use for them. */
export function addPayments(app: FastifyInstance, deps: PaymentsContext): void {
  app.register(async (scope) => {
    scope.removeAllContentTypeParsers();
    // Signatures cover the text as it came.
    scope.addContentTypeParser(
      "*",
      { parseAs: "string", bodyLimit: longestNotification },
      async (_request: unknown, body: string | Buffer) => String(body),
    );
    for (const method of ["GET", "POST"]) {
      scope.route({
        method,
        url: "/payments/:contract/notification",
        handler: (request, reply) => hear(deps, request as ContractRequest, reply),
      });
      // The browser's return proves nothing: the page asks.
      scope.route({
        method,
        url: "/payments/:contract/return",
        handler: ({ url }, reply) =>
          reply.redirect(`/my/account?paid=${url.endsWith("?canceled=1") ? "not" : "back"}`, 303),
      });
    }
  });
}

async function hear(
  { payments }: PaymentsContext,
  request: ContractRequest,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const signature = request.headers["stripe-signature"];
  const heard = await payments.receive(request.params.contract, {
    query: request.url.split("?").slice(1).join("?"),
    body: typeof request.body === "string" ? request.body : "",
    signature: typeof signature === "string" ? signature : "",
  });
  return reply
    .code(heard === "heard" ? 200 : heard === "forged" ? 400 : 503)
    .type("text/plain")
    .send("");
}
