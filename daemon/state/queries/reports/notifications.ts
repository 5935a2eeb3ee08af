// Queries about notifications and incidents.

import type { UserId } from "#domain/ids.ts";
import {
  type Incident,
  isMailClaimable,
  isMailOrderOld,
  type MailOrder,
  type MailWay,
  mailOrdersPerClaim,
} from "#domain/reports/mail-queue.ts";
import type { PushAddress } from "#domain/reports/push-address.ts";
import type { Message, NoticeDefaults } from "#domain/reports/user-notification.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { readTable } from "#state/storage/tables.ts";
import type { QueryTable } from "../query-table.ts";
import { emptyInScope, ifUserInScope } from "../scope-rules.ts";

export interface NotificationQueries {
  /** One user's messages, oldest first. Messages that need confirmation stay until they are confirmed. */
  messages: { input: { user: UserId }; answer: readonly Message[] };
  notices: { input: object; answer: NoticeDefaults | undefined };
  /** Outgoing mails that no box has claimed yet, oldest first. */
  "mail-orders": { input: { ways: readonly MailWay[] }; answer: readonly MailOrder[] };
  "has-push-addresses": { input: object; answer: boolean };
  "push-addresses": { input: { user: UserId }; answer: readonly PushAddress[] };
  incidents: { input: object; answer: Readonly<Record<string, Incident>> };
}

export const notificationQueries: QueryTable<NotificationQueries> = {
  messages: {
    answer: (state, query) => state.get(keys.messages(query.user)) ?? [],
    scope: ifUserInScope([]),
  },
  notices: { answer: (state) => state.get(keys.notices), scope: "unscoped" },
  "mail-orders": { answer: listClaimableOrders, scope: emptyInScope },
  "has-push-addresses": {
    answer(state) {
      for (const _ of state.scan("/q/push/")) return true;
      return false;
    },
    scope: "unscoped",
  },
  "push-addresses": {
    answer: (state, query) => state.get(keys.pushAddresses(query.user)) ?? [],
    scope: ifUserInScope([]),
  },
  incidents: {
    answer: (state) => Object.fromEntries(readTable(state, "incidents").entries()),
    scope: "unscoped",
  },
};

function listClaimableOrders(
  state: StateReader,
  { ways }: { readonly ways: readonly MailWay[] },
): MailOrder[] {
  const isDue = (order: MailOrder): boolean =>
    isMailClaimable(order, state.at) && !isMailOrderOld(order, state.at);
  const orders = ways.flatMap((way) => [
    ...(state.get(keys.mailOrders) ?? []).filter(
      (order) => (order.kind === "push") === (way === "push") && isDue(order),
    ),
    ...Iterator.from(state.scan(`/q/mail-order/${way}/`))
      .filter(isDue)
      .take(mailOrdersPerClaim),
  ]);
  return orders.sort((a, b) => a.at - b.at).slice(0, mailOrdersPerClaim);
}
