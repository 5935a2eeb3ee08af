// The facts that listeners receive when the replicated state changes.
import type { UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";

/** A change to the replicated state. Subscribers receive changes in the order of their commits. */
export type Fact =
  /** A job changed. `before` is its previous owner, set only if the owner changed. */
  | {
      readonly kind: "job";
      readonly revision: number;
      readonly job: Job;
      readonly ended: boolean;
      readonly before?: UserId;
    }
  /** The set-up or the feature level changed, or a person was erased. */
  | { readonly kind: "config"; readonly revision: number }
  /** A quota, a budget or a credit changed, and no row says so. An observer sees no rows. */
  | { readonly kind: "limits"; readonly revision: number }
  /** A box was added to the cluster, removed or changed. */
  | { readonly kind: "boxes"; readonly revision: number }
  /** A user received or confirmed a message, or one of their print-room orders changed. */
  | { readonly kind: "message"; readonly revision: number; readonly user: UserId }
  /**
   * New ledger rows were committed to the store, where they wait to be copied to the ledger. `users` are the
   * users whose accounts or jobs they concern, `purses` the budgets.
   */
  | {
      readonly kind: "rows";
      readonly revision: number;
      readonly users: ReadonlySet<UserId>;
      readonly purses?: ReadonlySet<string>;
    };

export const isLimitKey = (key: string): boolean =>
  /^\/q\/(quota|usage|budget|payer|account|page\/group-quotas)/.test(key);
