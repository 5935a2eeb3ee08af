// Converts ledger rows to webhook events.
import { defined } from "#domain/defined.ts";
import { userAccount } from "#domain/ids.ts";
import { isBudgetAccount } from "#domain/limits/purse.ts";
import { isMoneyRow, type JobRow, type MoneyRow, movementOfRow, type Row } from "#domain/money/ledger.ts";
import type { WebhookTopic } from "#domain/reports/webhook.ts";
import { dateOf } from "#runtime/clock.ts";

export interface WebhookEvent {
  readonly topic: WebhookTopic;
  readonly type: string;
  readonly at: number;
  readonly data: object;
}

const moneyTypes = {
  charge: "charged",
  refund: "refunded",
  "top-up": "added",
  adjustment: "corrected",
} as const;

/**
 * Converts a ledger row to an event, or undefined if it concerns neither a job nor money. Document titles are
 * never included.
 */
export function toWebhookEvent(row: Row): WebhookEvent | undefined {
  if (row.kind === "job") return { topic: "jobs", type: `job.${row.ended}`, at: row.at, data: jobData(row) };
  if (!isMoneyRow(row)) return undefined;
  return { topic: "money", type: `money.${moneyTypes[row.kind]}`, at: row.at, data: moneyData(row) };
}

const jobData = (row: JobRow): object => ({
  row: row.id,
  job: row.job,
  number: row.number,
  queue: row.queue,
  ...defined({
    printer: row.printer,
    login: row.login,
    activity: row.activity,
    purse: row.purse,
    offered: row.offered,
    price: row.price,
    fields: row.fields,
    service: row.service,
  }),
  impressions: row.impressions,
  color: row.impressionsColor,
  sheets: row.sheets,
  charged: row.charged,
});

function moneyData(row: MoneyRow): object {
  const userLeg = row.legs.find(
    ({ account, currency }) => currency === "money" && account === userAccount(row.user),
  );
  const budgetLeg = row.legs.find(({ account }) => isBudgetAccount(account));
  return {
    row: row.id,
    login: row.login,
    amount: userLeg?.amount ?? 0,
    by: row.by.name,
    ...defined({
      movement: movementOfRow(row),
      balance: userLeg?.balance,
      purse: row.purse,
      budgetAmount: budgetLeg?.amount,
      budgetBalance: budgetLeg?.balance,
      reason: row.reason,
      job: row.job,
      corrects: row.corrects,
      movedTo: row.movedTo,
      movedFrom: row.movedFrom,
    }),
  };
}

/** Serialises an event as the request body. */
export const formatWebhookBody = ({ type, at, data }: Omit<WebhookEvent, "topic">): string =>
  JSON.stringify({ type, timestamp: dateOf(at).toISOString(), data });
