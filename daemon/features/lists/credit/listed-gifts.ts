// Adds up what a list of people gives them: credit, a year of their groups' regular grants, unlimited printing.
import type { Core } from "#core.ts";
import { findGrantPlan, yearlyAmount } from "#domain/money/grant-plan.ts";
import type { Membership } from "#domain/people/group-nesting.ts";
import { type ActSize, sumMoney } from "#http/approvals/request-size.ts";
import { mapInTurns } from "#runtime/event-loop.ts";

type Terms = Membership & { readonly limited?: boolean | undefined };

/** A user's groups, department and credit limit. `before` is absent for a new user; `after` has only what is set. */
export interface TermsChange {
  readonly before?: Terms | undefined;
  readonly after: Terms;
}

/** Adds up `credits` and what the changes give by regular grants, and notes whether one lifts a credit limit. */
export async function measureGifts(
  { accounting }: Pick<Core, "accounting">,
  changes: readonly TermsChange[],
  credits: readonly number[],
): Promise<Required<Pick<ActSize, "amount">> & Pick<ActSize, "unlimited">> {
  const calendar = accounting.query({ name: "calendar" });
  const plans = accounting.query({ name: "grant-plans" });
  const yearly = (member: Terms | undefined): number =>
    yearlyAmount(findGrantPlan(plans, accounting.query({ name: "groups-of", member }), calendar), calendar);
  const raises = await mapInTurns(
    changes,
    ({ before, after }) => yearly(inheritTerms(after, before)) - yearly(before),
  );
  const isUnlimited = changes.some(
    ({ before, after }) => after.limited === false && before?.limited !== false,
  );
  return {
    amount: sumMoney([...raises, ...credits].filter((amount) => amount > 0)),
    ...(isUnlimited ? { unlimited: true } : {}),
  };
}

/** A list may set only the department or only the groups. The other still counts towards a person's groups. */
const inheritTerms = (after: Terms, before: Terms | undefined): Terms => ({
  groups: after.groups ?? before?.groups,
  department: after.department ?? before?.department,
});
