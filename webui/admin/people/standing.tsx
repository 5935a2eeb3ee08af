// Shows a short status that says whether a person can print now.
import type { UserView } from "#features/people/routes/users.ts";
import { useWords } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";

const tones = {
  closed: "unknown",
  ended: "unknown",
  unknown: "unknown",
  suspension: "needs",
  right: "needs",
  rule: "needs",
  quota: "needs",
  budget: "needs",
  "stopped-budget": "needs",
  credit: "needs",
  "quota-used-up": "waiting",
  "can-print": "ready",
} as const;

export function findState({ closed, leavingSince, endsAt, standing }: UserView): keyof typeof tones {
  if (closed) return "closed";
  if (leavingSince !== undefined || (endsAt !== undefined && endsAt <= Date.now())) return "ended";
  if (!standing) return "unknown";
  return standing.obstacle ?? (standing.isQuotaUsedUp ? "quota-used-up" : "can-print");
}

/** Having no credit is usual where people add it when they print. */
export const hasUsualState = (user: UserView): boolean =>
  findState(user) === (user.standing?.prepays ? "credit" : "can-print");

export function StandingBadge({
  user,
  isPill = false,
}: {
  readonly user: UserView;
  readonly isPill?: boolean;
}) {
  const { say } = useWords();
  const state = findState(user);
  // The box works out no standing for a visitor.
  if (state === "unknown") return null;
  return (
    <StatusBadge tone={user.standing?.prepays ? "unknown" : tones[state]} isPill={isPill}>
      {say(`person.state.${state}`)}
    </StatusBadge>
  );
}
