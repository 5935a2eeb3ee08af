// Commands for programs of others (API keys, webhooks), for extra fields on jobs, and for acts that need a second administrator.
import type { ApiKey } from "../domain/api-key.ts";
import type { ApprovalRule, LargeAct } from "../domain/approval.ts";
import type { BoxId } from "../domain/ids.ts";
import type { JobField } from "../domain/job-field.ts";
import type { Delivery, Webhook, WebhookFailure } from "../domain/webhook.ts";

export interface IntegrationCommandTypes {
  /** Refused where there is one with that name: a key does not change. */
  "add-api-key": [{ key: Pick<ApiKey, "name" | "hash" | "scopes" | "endsAt"> }, ApiKey];
  "end-api-key": [{ key: string }, { done: true }];
  "see-api-key": [{ key: string }, { done: true }];
  /** `upTo`: it is told of what comes after that row of the ledger. One that exists goes on where it was. */
  "set-webhook": [{ hook: Pick<Webhook, "id" | "url" | "topics" | "secret" | "upTo"> }, Webhook];
  "remove-webhook": [{ hook: string }, { done: true }];
  /**
   * A box delivers, or reports how far it came. `failure`: the receiver took nothing; absent: it did. `mine` false: another box delivers.
   */
  "report-webhook": [
    { hook: string; box: BoxId; upTo?: number; delivered?: readonly Delivery[]; failure?: WebhookFailure },
    { mine: boolean },
  ];
  /** All fields, in their order. */
  "set-job-fields": [{ fields: readonly JobField[] }, { fields: readonly JobField[] }];
  "set-approval-rule": [{ rule: ApprovalRule }, ApprovalRule];
  "ask-approval": [
    { act: Pick<LargeAct, "id" | "kind" | "box" | "people" | "amount" | "user" | "rule"> },
    LargeAct,
  ];
  /** Only another administrator approves; the one who asked may take it back. */
  "judge-act": [{ act: string; approved: boolean }, LargeAct];
  /** The box has carried it out, or could not. */
  "end-act": [{ act: string; box: BoxId; failed?: true }, { done: true }];
}
