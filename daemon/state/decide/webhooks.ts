// Webhooks: set up by administrators; one box delivers, and reports how far it came.
import { defined } from "../../domain/defined.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { keptDeliveries, mostWebhooks, senderLostMs, type Webhook } from "../../domain/webhook.ts";
import type { Command } from "../commands.ts";
import { keys } from "../keys.ts";
import type { Stamp, View } from "../view.ts";
import { audit } from "./users.ts";

const all = (view: View): Readonly<Record<string, Webhook>> => view.get(keys.webhooks) ?? {};
const own = (view: View, id: string): Webhook | undefined =>
  Object.hasOwn(all(view), id) ? all(view)[id] : undefined;

/** Adds or changes a webhook. A changed one keeps its place in the ledger, and forgets its last failure. */
export function setWebhook(command: Command<"set-webhook">, view: View, { at }: Stamp): Webhook | Refusal {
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
export function removeWebhook(command: Command<"remove-webhook">, view: View): { done: true } | Refusal {
  const hook = own(view, command.hook);
  if (!hook) return refuse("no-such-thing", { kind: "webhook", name: command.hook });
  const { [command.hook]: _gone, ...rest } = all(view);
  view.put(keys.webhooks, rest);
  audit(view, command, "webhook removed", hook.url);
  return { done: true };
}

/** Claims a webhook for a box, and records its deliveries. `mine` is false while another box delivers. */
export function reportWebhook(
  command: Command<"report-webhook">,
  view: View,
  { at }: Stamp,
): { mine: boolean } {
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
