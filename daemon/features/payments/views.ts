// Presents contracts, providers, payments and findings.
import type { Core } from "../../core.ts";
import { hasPermission } from "../../domain/permissions.ts";
import type { User } from "../../domain/user.ts";
import type { HandlerAnswer } from "../../http/route.ts";
import type { MyPaymentView, paymentRoutes, PaymentView } from "./routes/payments.ts";
import type { PaymentFindingView } from "./routes/payment-findings.ts";
import { defined } from "../../domain/defined.ts";
import { creditOf, rowId } from "../../domain/ids.ts";
import type { Payment, PaymentContract } from "../../domain/payment.ts";
import type { ContractField, PaymentProvider } from "./provider.ts";
import { providerNamed } from "./registry.ts";
import type { Language } from "../../words/index.ts";
import type { PaymentContractView, PaymentProviderView } from "./routes/contracts.ts";
import type { PaymentsContext } from "./service.ts";
import type { PaymentFinding } from "../../domain/payment-finding.ts";

/** Amounts on the buttons where the contract names none. */
const usualAmounts: readonly number[] = [50_000, 100_000, 200_000];
const offeredAmounts = (amounts: readonly number[], least: number): number[] =>
  (amounts.length > 0 ? amounts : usualAmounts).filter((amount) => amount >= least);

export function contractView(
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
    secrets: Object.keys(deps.accounting.query({ name: "payment-secrets", contract: name })),
    ...(origin === undefined
      ? {}
      : {
          notification: `${origin}/payments/${name}/notification`,
          back: `${origin}/payments/${name}/return`,
        }),
    ...defined({ problem }),
  };
}

export const providerView = (
  { currency }: Core,
  name: string,
  provider: PaymentProvider,
  language: Language,
): PaymentProviderView => ({
  name,
  title: provider.title,
  least: provider.minAmount(currency),
  registersAddress: provider.registersAddress,
  fields: provider.fields.map(({ name: field, label, secret, optional, options = [] }: ContractField) => ({
    name: field,
    label: label[language],
    secret: secret === true,
    optional: optional === true,
    options: options.map((option) => ({ value: option.value, label: option.label[language] })),
  })),
});

const briefOf = ({ accounting }: Core, { id, at, amount, state, mode, reversed, contract }: Payment) => ({
  id,
  at,
  amount,
  state,
  trial: mode !== "live",
  provider:
    providerNamed(accounting.query({ name: "payment-contract", contract })?.provider ?? "")?.title ?? contract,
  ...defined({ reversed }),
});

export function paymentView(deps: Core, payment: Payment): PaymentView {
  const { accounting } = deps;
  const { contract, user: id, reference, doubt, reported } = payment;
  const user = accounting.query({ name: "user", id });
  return {
    ...briefOf(deps, payment),
    contract,
    login: user?.login ?? "",
    name: user?.name ?? "",
    ...defined({ reference, doubt, reported }),
  };
}

export const myPaymentView = (deps: Core, payment: Payment, now: number): MyPaymentView => ({
  ...briefOf(deps, payment),
  ...(payment.state === "open" && payment.page !== undefined && now < payment.until
    ? { page: payment.page }
    : {}),
  ...(payment.state === "paid" && payment.mode === "live" ? { receipt: rowId(creditOf(payment.id), 0) } : {}),
});

export function findingView(
  { accounting, payments }: PaymentsContext,
  { user, ...finding }: PaymentFinding,
): PaymentFindingView {
  const login = user && accounting.query({ name: "user", id: user })?.login;
  const payment = payments.records.find(finding.payment, user);
  const isCredited = payment?.state === "paid" && payment.mode === "live";
  return {
    ...finding,
    ...(login ? { login } : {}),
    creditable: finding.kind === "reinstated" ? Boolean(login) : !isCredited,
  };
}

/** The contracts that a user can pay with, and the amounts on their buttons. */
export const offerViews = (
  deps: PaymentsContext,
  me: User,
): HandlerAnswer<(typeof paymentRoutes)["GET /api/v1/me/payments"]>["ways"] =>
  deps.payments
    .offers(me, hasPermission(me, "settings.change"))
    .flatMap(({ name, title, provider, amounts, mode }) => {
      const known = providerNamed(provider);
      const least = known?.minAmount(deps.currency) ?? 0;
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
    });
