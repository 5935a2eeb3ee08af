// A slip lets a person in for the first time: a first password and a link, on paper or by mail. Both lead only to
// the page on which the person chooses a password, and both end. A code for printers on the slip outlasts them:
// like a card, it may be all that its owner ever uses.
//
// Anybody can ask for the link of "Forgot your password?", so that link leaves the password alone until it is used.
// It then becomes a slip.
import { dayMs, hourMs } from "../time-units.ts";
import { isUserActive, type User } from "./user.ts";

export const slipValidityMs = 30 * dayMs;

/** How long a browser that has shown a slip may choose the password. It may be a shared computer's. */
export const passwordChoiceMs = hourMs;

export const resetLinkValidityMs = hourMs;

/**
 * Begins `User.password` while it holds a first password. No password hash begins like this, so a check that
 * knows nothing of slips refuses it.
 */
export const firstPasswordPrefix = "$slip$";

export const hasFirstPassword = ({ password }: Pick<User, "password">): boolean =>
  password?.startsWith(firstPasswordPrefix) ?? false;

/** Whether a user has a slip that has not ended. */
export const hasValidSlip = ({ slip }: Pick<User, "slip">, now: number): boolean =>
  slip !== undefined && now < slip.endsAt;

/** Whether a user's code for printers came on their slip, and would be replaced with it. */
const hasSlipCode = ({ slip, code }: Pick<User, "slip" | "code">): boolean =>
  code !== undefined && code === slip?.code;

/** Whether a user's code came on a slip that had expired by `codeCutoff`, while codes ended with their slips. */
export const hasEndedCode = (user: Pick<User, "slip" | "code">, codeCutoff: number): boolean =>
  hasSlipCode(user) && !hasValidSlip(user, codeCutoff);

export const hasWorkingCode = (user: Pick<User, "slip" | "code">, codeCutoff: number): boolean =>
  user.code !== undefined && !hasEndedCode(user, codeCutoff);

/** Whether a new slip includes a code for printers. A code that the user has from elsewhere stays. */
export const takesSlipCode = (user: Pick<User, "slip" | "code">): boolean =>
  user.code === undefined || hasSlipCode(user);

/** What a new slip may replace. `password` includes an unused slip. */
export type SlipReplaces = "nothing" | "slip" | "password";

/** Why a person gets no slip. */
export const slipObstacles = [
  "has-role",
  "has-directory",
  "is-guest",
  "is-inactive",
  "no-email",
  "has-slip",
  "has-password",
] as const;
export type SlipObstacle = (typeof slipObstacles)[number];

interface SlipCircumstances {
  readonly hasDirectory: boolean;
  readonly byMail: boolean;
  readonly replaces: SlipReplaces;
  readonly now: number;
  readonly codeCutoff: number;
}

export function findSlipObstacle(
  user: User,
  { hasDirectory, byMail, replaces, now, codeCutoff }: SlipCircumstances,
): SlipObstacle | undefined {
  if (user.roles?.length) return "has-role";
  if (hasDirectory) return "has-directory";
  if (user.kind === "guest" || user.visit !== undefined) return "is-guest";
  if (!isUserActive(user, now)) return "is-inactive";
  if (byMail && !user.email) return "no-email";
  const isInUse = hasValidSlip(user, now) || (hasSlipCode(user) && hasWorkingCode(user, codeCutoff));
  if (isInUse && replaces === "nothing") return "has-slip";
  return user.password !== undefined && !user.slip && replaces !== "password" ? "has-password" : undefined;
}
