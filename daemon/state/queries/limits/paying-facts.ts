// The query for what budgets, payers and approvals of prints have stored about one person.
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { PrintApproval } from "#domain/limits/print-approval.ts";
import type { BudgetOwner, PayerSetting } from "#domain/limits/purse.ts";
import type { Money } from "#domain/money/money.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { listUnitsManagedBy } from "#state/people/units.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryOf, QueryTable } from "../query-table.ts";

/** A request for approval. It names nobody, since the other party is somebody else. */
interface ApprovalFact extends Pick<PrintApproval, "at" | "state"> {
  readonly role: "owner" | "approver";
  readonly impressions: number;
  readonly price: Money;
}

export interface PayingFacts {
  readonly payer?: PayerSetting;
  /** The budgets to which the person was added, and those from which they were removed. */
  readonly joined: readonly BudgetOwner[];
  readonly left: readonly BudgetOwner[];
  /** The departments, activities, groups and sites of which the person is the head. */
  readonly headed: readonly Pick<Unit, "kind" | "name">[];
  /** The requests that the person made or answered, of jobs that have not ended. */
  readonly approvals: readonly ApprovalFact[];
}

export interface PayingFactsQueries {
  "paying-facts": { input: { user: UserId }; answer: PayingFacts };
}

export const payingFactsQueries: QueryTable<PayingFactsQueries> = {
  "paying-facts": { answer: collectPayingFacts, scope: { whole: "Its user is found with a scoped query." } },
};

function collectPayingFacts(
  state: StateReader,
  { user }: QueryOf<PayingFactsQueries, "paying-facts">,
): PayingFacts {
  const { joined = [], left = [] } = state.get(keys.budgetMember(user)) ?? {};
  const requests = [...state.jobs.withApprovals()].flatMap(({ approvals = [] }) => approvals);
  return {
    ...defined({ payer: state.get(keys.payer(user)) }),
    joined,
    left,
    headed: listUnitsManagedBy(state, user).map(({ kind, name }) => ({ kind, name })),
    approvals: requests
      .filter((request) => request.terms.owner === user || request.user === user)
      .map(({ at, state: answer, terms: { owner, impressions, price } }) => ({
        at,
        state: answer,
        role: owner === user ? "owner" : "approver",
        impressions,
        price,
      })),
  };
}
