// The safeguards of a request: which effects need a recently typed password, and which need a second
// administrator.

import { defined } from "../defined.ts";
import type { SourceName, UserId } from "../ids.ts";
import { type Money, money } from "../money/money.ts";
import { type Refusal, refuse } from "../refusal.ts";
import { sumAll } from "../sum.ts";

/** The largest amount that a browser may move without re-authentication, in ten-thousandths of the currency. */
export const maxWithoutProof = money(50 * 10_000);

/** The limits within which the commands of one request must stay. */
export interface Safeguards {
  /** The request comes from a browser whose user has not proved recently who they are. */
  readonly lacksProof?: true;
  /** The most money that a command may give without approval. */
  readonly amount?: Money;
  /**
   * Set if new administrators need approval. `sources` are the directories and lists from which the present
   * administrators come.
   */
  readonly administrators?: { readonly sources: readonly SourceName[] };
}

/** What the change of one record does, as far as safeguards care. */
export interface Effect {
  /** It gives a role, a key, a backup or a way to sign in. */
  readonly givesAccess?: true;
  /** It makes an administrator, lets somebody become one, or loosens the approval rule. */
  readonly givesControl?: true;
  /** It changes this directory or list, and so decides who can sign in as its people. */
  readonly source?: SourceName;
  /** Money that it adds to an account; negative if it takes money away. */
  readonly moved?: number;
  /** Money that it gives with nothing in return, also in the form of an overdraft or a regular grant. */
  readonly given?: number;
  /** It lets a user print without credit. */
  readonly unlimited?: true;
  /** The user whom it concerns. */
  readonly user?: UserId;
  /** The name of the key, sign-in service or source that it concerns. */
  readonly subject?: string;
}

/** Refuses the effects of a command that go beyond its safeguards. A missing re-authentication is reported first. */
export function checkSafeguards(safeguards: Safeguards, effects: readonly Effect[]): Refusal | undefined {
  return (safeguards.lacksProof && checkProof(effects)) ?? checkApproval(safeguards, effects);
}

function checkProof(effects: readonly Effect[]): Refusal | undefined {
  if (effects.some(({ givesAccess, givesControl, unlimited }) => givesAccess ?? givesControl ?? unlimited))
    return refuse("proof-needed");
  const amounts = effects.map(({ moved, given }) => moved ?? given ?? 0);
  // The two sides of a transfer count once.
  const largest = Math.max(sumAll(amounts.filter((n) => n > 0)), -sumAll(amounts.filter((n) => n < 0)));
  return largest > maxWithoutProof ? refuse("proof-needed", { most: maxWithoutProof }) : undefined;
}

/** The refusal's facts describe the request for the administrator who is asked to approve it. */
function checkApproval(
  { amount, administrators }: Safeguards,
  effects: readonly Effect[],
): Refusal | undefined {
  const given = money(sumAll(effects.map((effect) => effect.given ?? 0)));
  const hold = (kind: "administrator" | "credit" | "unlimited", { user, subject }: Effect = {}): Refusal =>
    refuse("approval-separate", { kind, given, ...defined({ user, subject }) });
  const control = effects.find(
    ({ givesControl, source }) => givesControl ?? (source && administrators?.sources.includes(source)),
  );
  if (administrators && control) return hold("administrator", control);
  if (amount === undefined) return undefined;
  const unlimited = effects.find((effect) => effect.unlimited);
  if (unlimited) return hold("unlimited", unlimited);
  return given > amount
    ? hold(
        "credit",
        effects.find((effect) => effect.given),
      )
    : undefined;
}

/** Whether a refusal only asks for re-authentication or an approval, so that the same request may succeed later. */
export const isSafeguardRefusal = ({ refused }: Refusal): boolean =>
  refused === "proof-needed" || refused === "approval-separate";
