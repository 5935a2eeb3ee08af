// Webhooks: set up by administrators; one box delivers, and reports how far it came.
import { defined } from "../../domain/defined.ts";
import type { BoxId } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import {
  type Delivery,
  keptDeliveries,
  mostWebhooks,
  senderLostMs,
  type Webhook,
  type WebhookFailure,
} from "../../domain/webhook.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";

export interface WebhookCommands {
  /** `upTo`: it is told of what comes after that row of the ledger. One that exists goes on where it was. */
  "set-webhook": {
    input: { hook: Pick<Webhook, "id" | "url" | "topics" | "secret" | "upTo"> };
    answer: Webhook;
  };
  "remove-webhook": { input: { hook: string }; answer: { done: true } };
  /**
   * A box delivers, or reports how far it came. `failure`: the receiver took nothing; absent: it did. `mine` false: another box delivers.
   */
  "report-webhook": {
    input: {
      hook: string;
      box: BoxId;
      upTo?: number;
      delivered?: readonly Delivery[];
      failure?: WebhookFailure;
    };
    answer: { mine: boolean };
  };
}

export const webhookCommands: CommandTable<WebhookCommands> = {
  "set-webhook": {
    decide: setWebhook,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "remove-webhook": {
    decide: removeWebhook,
    level: 2,
    observer: "administrator",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },
  "report-webhook": {
    decide: reportWebhook,
    level: 2,
    observer: "voter",
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof WebhookCommands> = CommandOf<WebhookCommands, N>;

const all = (view: View): Readonly<Record<string, Webhook>> => view.get(keys.webhooks) ?? {};
const own = (view: View, id: string): Webhook | undefined =>
  Object.hasOwn(all(view), id) ? all(view)[id] : undefined;

/** Adds or changes a webhook. A changed one keeps its place in the ledger, and forgets its last failure. */
function setWebhook(command: Command<"set-webhook">, view: View, { at }: Stamp): Webhook | Refusal {
  const { id, upTo, ...rest } = command.hook;
  const before = own(view, id);
  if (!before && Object.keys(all(view)).length >= mostWebhooks)
    return refuse("bad-input", { field: "webhooks", detail: "too-many", n: mostWebhooks });
  const { failure: _over, ...kept } = before ?? { id, createdAt: at, upTo };
  const hook: Webhook = { ...kept, ...rest };
  view.put(keys.webhooks, { ...all(view), [id]: hook });
  audit(view, command, "webhook set", hook.url, hook.topics.join(", "));
  return hook;
}

/** Removes a webhook, with the list of its last deliveries. */
function removeWebhook(command: Command<"remove-webhook">, view: View): { done: true } | Refusal {
  const hook = own(view, command.hook);
  if (!hook) return refuse("no-such-thing", { kind: "webhook", name: command.hook });
  const { [command.hook]: _gone, ...rest } = all(view);
  view.put(keys.webhooks, rest);
  audit(view, command, "webhook removed", hook.url);
  return { done: true };
}

/** Claims a webhook for a box, and records its deliveries. `mine` is false while another box delivers. */
function reportWebhook(command: Command<"report-webhook">, view: View, { at }: Stamp): { mine: boolean } {
  const { hook: id, box, upTo, delivered = [], failure } = command;
  const hook = own(view, id);
  if (!hook) return { mine: false };
  const { sender, failure: _before, ...kept } = hook;
  if (sender && sender.box !== box && Math.abs(at - sender.at) < senderLostMs) return { mine: false };
  // A box that only begins leaves the pause after a failure as it is.
  const isReport = upTo !== undefined || failure !== undefined;
  const now: Webhook = {
    ...kept,
    upTo: Math.max(hook.upTo, upTo ?? 0),
    sender: { ...sender, box, at },
    ...defined({ failure: isReport ? failure : hook.failure }),
    ...(delivered.length === 0
      ? {}
      : { last: [...delivered.toReversed(), ...(hook.last ?? [])].slice(0, keptDeliveries) }),
  };
  view.put(keys.webhooks, { ...all(view), [id]: now });
  return { mine: true };
}
