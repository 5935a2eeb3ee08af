// Encodes the print rules' effect on a job as a string. The UI sends this string back, with the price, when
// the user releases the job. If the effect is different by then, the user is asked to confirm again.
import type { Quote, RuledChange, RuledQuote } from "../jobs/price.ts";
import type { Purse } from "./purse.ts";

export type RuleEffect = Pick<RuledQuote, "becomes" | "activity">;

const changes: readonly RuledChange[] = ["black", "two-sided", "confidential", "watermark"];

/**
 * Maximum length of the string that encodes what the print rules do to a job: room for all changes plus the
 * names of any activity and budget.
 */
export const maxEffectLength = 2_000;

const noEffect = "none";
const pursePrefix = "purse=";

/**
 * Encodes as a string what the print rules do to a quoted job, and who pays for it. The result does not depend on the order of the
 * rules.
 */
export function encodeRuleEffect({ ruled, purse }: Pick<Quote, "ruled" | "purse">): string {
  const payer =
    purse === undefined ? [] : [pursePrefix + purse.replaceAll(/[,;%]/g, (sign) => encodeURIComponent(sign))];
  const named =
    [...changes.filter((change) => ruled?.becomes.includes(change)), ...payer].join(",") || noEffect;
  return ruled?.activity === undefined ? named : `${named};${ruled.activity}`;
}

/** Returns the `effect` field for an API response, or nothing if no rule changes the job. */
export const toEffectField = (quote: Pick<Quote, "ruled" | "purse">): { effect?: string } =>
  encodeRuleEffect(quote) === noEffect ? {} : { effect: encodeRuleEffect(quote) };

export function parseEffect(effect: string): RuleEffect {
  const [named = "", ...rest] = effect.split(";");
  const becomes = changes.filter((change) => named.split(",").includes(change));
  return { becomes, ...(rest.length > 0 ? { activity: rest.join(";") } : {}) };
}

/** Returns who pays according to an encoded effect. */
export function purseOfEffect(effect: string): Purse {
  const part = effect
    .split(";", 1)[0]
    ?.split(",")
    .find((each) => each.startsWith(pursePrefix));
  return (part?.slice(pursePrefix.length).replaceAll(/%(2C|3B|25)/g, (code) => decodeURIComponent(code)) ??
    "credit") as Purse;
}
