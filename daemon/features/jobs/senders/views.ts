// Taught names and the steps that found a sender, as the API shows them.
import { type SenderStep, senderSteps } from "#domain/jobs/sender-steps.ts";
import type { User } from "#domain/people/user.ts";
import type { JobView } from "../routes/jobs.ts";
import type { TaughtNamesView } from "../routes/senders.ts";
import type { JobsContext } from "../service.ts";

/** Leaves out the steps that only a later release knows. */
export const toStepsField = (steps: readonly SenderStep[] | undefined): Pick<JobView, "senderSteps"> =>
  steps ? { senderSteps: steps.filter((step) => senderSteps.includes(step)) } : {};

export function buildTaughtNamesView({ accounting }: JobsContext, { id: user }: User): TaughtNamesView {
  const names = accounting.query({ name: "taught-names", user }).toReversed();
  return {
    names: names.map(({ id, named, address, at }) => {
      const isActive = accounting.query({ name: "taught-name-owner", named }) === user;
      return { id, named, address, at, state: isActive ? "active" : "with-page" };
    }),
  };
}
