// Decides the commands for webhooks. Administrators set them up; one box delivers each webhook and reports
// its progress.
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { entryOf } from "#domain/people/group-nesting.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import {
  type Delivery,
  maxKeptDeliveries,
  maxWebhooks,
  type Webhook,
  type WebhookFailure,
  webhookLeaseMs,
} from "#domain/reports/webhook.ts";
import { withholdFromWebhook } from "#state/access/voter-secrets.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { appendAuditRow } from "./audit.ts";

export interface WebhookCommands {
  /**
   * `upTo` is a position in the ledger: a new webhook receives the ledger rows after it. An existing webhook
   * keeps its own position.
   */
  "set-webhook": {
    input: { hook: Pick<Webhook, "id" | "url" | "sealedUrl" | "topics" | "secret" | "upTo"> };
    answer: Webhook;
  };
  "remove-webhook": { input: { hook: string }; answer: Done };
  /**
   * A box claims the delivery of a webhook's events, or reports its progress. `failure` is set if the
   * receiver accepted no event. In the answer, `mine` is false if another box is already delivering them.
   */
  "report-webhook": {
    input: {
      hook: string;
      box: BoxId;
      upTo?: number;
      delivered?: readonly Delivery[];
      failure?: WebhookFailure;
      /** The same address with its password encrypted, for a webhook that has it in plain text. */
      address?: Pick<Webhook, "url" | "sealedUrl">;
    };
    answer: { mine: boolean };
  };
}

export const webhookCommands: CommandTable<WebhookCommands> = {
  "set-webhook": { decide: setWebhook, ...usualRules.operator("administrator") },
  "remove-webhook": { decide: removeWebhook, ...usualRules.operator("administrator") },
  "report-webhook": { decide: reportWebhook, ...usualRules.voter("none") },
};

type Command<N extends keyof WebhookCommands> = CommandOf<WebhookCommands, N>;

const allWebhooks = (view: View): Readonly<Record<string, Webhook>> => view.get(keys.webhooks) ?? {};

/** A changed webhook keeps its position in the ledger; its last failure is cleared. */
function setWebhook(command: Command<"set-webhook">, view: View): Webhook | Refusal {
  const { id, upTo, ...rest } = command.hook;
  const before = entryOf(allWebhooks(view), id);
  if (!before && Object.keys(allWebhooks(view)).length >= maxWebhooks)
    return badInput("webhooks", "too-many", { n: maxWebhooks });
  const { failure: _over, ...retainedFields } = before ?? { id, createdAt: view.at, upTo };
  const hook = withholdFromWebhook(view, { ...retainedFields, ...rest });
  view.put(keys.webhooks, { ...allWebhooks(view), [id]: hook });
  appendAuditRow(view, command, "webhook set", hook.url, hook.topics.join(", "));
  return hook;
}

function removeWebhook(command: Command<"remove-webhook">, view: View): Done | Refusal {
  const hook = entryOf(allWebhooks(view), command.hook);
  if (!hook) return notFound("webhook", command.hook);
  const { [command.hook]: _gone, ...rest } = allWebhooks(view);
  view.put(keys.webhooks, rest);
  view.deleteExisting(keys.voterSecrets({ kind: "webhook", name: hook.id }));
  appendAuditRow(view, command, "webhook removed", hook.url);
  return done;
}

function reportWebhook(command: Command<"report-webhook">, view: View): { mine: boolean } {
  const { hook: id, box, upTo, delivered = [], failure } = command;
  const hook = entryOf(allWebhooks(view), id);
  if (!hook) return { mine: false };
  const { sender, failure: _before, ...retainedFields } = hook;
  if (sender && sender.box !== box && Math.abs(view.at - sender.at) < webhookLeaseMs) return { mine: false };
  // A box that only claims the webhook keeps the recorded failure, so the retry delay still applies.
  const isReport = upTo !== undefined || failure !== undefined;
  const updated: Webhook = {
    ...retainedFields,
    ...(hook.sealedUrl === undefined ? command.address : {}),
    upTo: Math.max(hook.upTo, upTo ?? 0),
    sender: { ...sender, box, at: view.at },
    ...defined({ failure: isReport ? failure : hook.failure }),
    ...(delivered.length === 0
      ? {}
      : { last: [...delivered.toReversed(), ...(hook.last ?? [])].slice(0, maxKeptDeliveries) }),
  };
  view.put(keys.webhooks, { ...allWebhooks(view), [id]: withholdFromWebhook(view, updated) });
  return { mine: true };
}
