// Converts payment contracts, providers, payments, and the payment problems that await an administrator, to
// the form that the API returns.

import type { Core } from "#core.ts";
import { hasPermission } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import { paymentCreditCommandId, rowId } from "#domain/ids.ts";
import { mayLearnUnpaid } from "#domain/money/learnt-statuses.ts";
import type { Payment, PaymentContract } from "#domain/money/payment.ts";
import type { PaymentFinding } from "#domain/money/payment-finding.ts";
import type { User } from "#domain/people/user.ts";
import { isObserver } from "#http/change-settings.ts";
import { completeView } from "#http/complete-view.ts";
import { userIdOf, userNameOf } from "#http/person-names.ts";
import type { HandlerAnswer } from "#http/route.ts";
import { type Language, toFullLanguage } from "#words/index.ts";
import { explainConnectionLine } from "#words/problems/connection-failure.ts";
import type { ContractField, PaymentProvider } from "./provider-interface.ts";
import { findPaymentProvider } from "./registry.ts";
import type { PaymentContractView, PaymentProviderView } from "./routes/contracts.ts";
import type { PaymentFindingView } from "./routes/payment-findings.ts";
import type { MyPaymentView, PaymentView, paymentRoutes } from "./routes/payments.ts";
import type { PaymentsContext } from "./service.ts";
import { listTestPayments } from "./test-payment.ts";
import { offeredAmounts } from "./top-up-amounts.ts";

export function toContractView(
  context: PaymentsContext,
  contract: PaymentContract,
  origin: string | undefined,
  language: Language,
): PaymentContractView {
  const { name, offered = false, version = 1 } = contract;
  const { statuses: _statuses, ...shown } = contract;
  const failure = context.payments.failure(name);
  return completeView({
    ...shown,
    testPayment: toTestPaymentView(context, contract),
    offered,
    version,
    secrets: listSetSecrets(context, contract),
    notification: origin && `${origin}/payments/${name}/notification`,
    back: origin && `${origin}/payments/${name}/return`,
    problem: explainConnectionLine(language, failure) ?? failure,
  });
}

function toTestPaymentView(
  context: PaymentsContext,
  { statuses, provider, fields }: PaymentContract,
): PaymentContractView["testPayment"] {
  const amount = findPaymentProvider(provider)?.minAmount(context.currency, fields);
  if (!statuses || amount === undefined) return undefined;
  if (statuses.paid !== undefined) return { amount, paidStatus: statuses.paid };
  const [toCancel, toPay] = listTestPayments(context, statuses);
  if (!toCancel) return { amount, next: "start" };
  return { amount, next: toPay ? "debited" : "canceled", ...defined({ page: (toPay ?? toCancel).page }) };
}

/** An observer has no contract's secrets. It names those without which the contract could not be added. */
function listSetSecrets(core: Core, { name, provider }: PaymentContract): string[] {
  if (!isObserver(core))
    return Object.keys(core.accounting.query({ name: "payment-secrets", contract: name }));
  const fields = findPaymentProvider(provider)?.fields ?? [];
  return fields.filter(({ secret, optional }) => secret && !optional).map((field) => field.name);
}

export const toProviderView = (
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
    label: label[toFullLanguage(language)],
    secret: secret === true,
    optional: optional === true,
    options: options.map((option) => ({
      value: option.value,
      label: option.label[toFullLanguage(language)],
    })),
  })),
});

const commonPaymentFields = (
  { accounting }: Core,
  { id, at, amount, state, mode, reversed, contract }: Payment,
) => ({
  id,
  at,
  amount,
  state,
  trial: mode !== "live",
  provider:
    findPaymentProvider(accounting.query({ name: "payment-contract", contract })?.provider ?? "")?.title ??
    contract,
  ...defined({ reversed }),
});

export function toPaymentView(core: Core, payment: Payment): PaymentView {
  const { accounting } = core;
  const { contract, user: id, reference, doubt, reported } = payment;
  const user = accounting.query({ name: "user", id });
  return {
    ...commonPaymentFields(core, payment),
    contract,
    login: user?.login ?? "",
    name: user?.name ?? "",
    ...userIdOf(core, { user: id, login: user?.login }),
    ...defined({ reference, doubt, reported }),
  };
}

export const toMyPaymentView = (context: PaymentsContext, me: User, payment: Payment): MyPaymentView => ({
  ...commonPaymentFields(context, payment),
  ...(payment.state === "open" && payment.page !== undefined && context.clock.now() < payment.until
    ? { page: payment.page }
    : {}),
  ...(payment.state === "paid" && payment.mode === "live"
    ? {
        receipt: rowId(paymentCreditCommandId(payment.id), 0),
        ...(me.visit !== undefined &&
          context.payments.refunds(payment.contract) && {
            refundable: payment.amount - (payment.reversed ?? 0),
          }),
      }
    : {}),
});

export function toFindingView(
  { accounting, payments }: PaymentsContext,
  { user, ...finding }: PaymentFinding,
): PaymentFindingView {
  const login = user && accounting.query({ name: "user", id: user })?.login;
  const payment = payments.records.find(finding.payment, user);
  const isCredited = payment?.state === "paid" && payment.mode === "live";
  const statuses = accounting.query({ name: "payment-contract", contract: finding.contract })?.statuses;
  return {
    ...finding,
    ...(finding.kind === "status"
      ? { learnable: !isCredited && mayLearnUnpaid(statuses, finding.detail) }
      : {}),
    ...(login ? { login } : {}),
    ...userNameOf({ accounting }, { user, login }),
    creditable: finding.kind === "reinstated" ? Boolean(login) : !isCredited,
  };
}

/** The contracts that a user can pay with, and the amounts on their buttons. */
export const offerViews = (
  context: PaymentsContext,
  me: User,
): HandlerAnswer<(typeof paymentRoutes)["GET /api/v1/me/payments"]>["ways"] =>
  context.payments
    .offers(me, hasPermission(me, "settings.change"))
    .flatMap(({ name, title, provider, amounts, mode, fields }) => {
      const known = findPaymentProvider(provider);
      const minAmount = known?.minAmount(context.currency, fields) ?? 0;
      return known
        ? [
            {
              contract: name,
              title: title ?? known.title,
              least: minAmount,
              amounts: offeredAmounts(amounts, minAmount),
              trial: mode !== "live",
              ...(me.visit !== undefined && context.payments.refunds(name) ? { refunds: true as const } : {}),
            },
          ]
        : [];
    });
