// Refusals are expected rejections, returned as values and never thrown. `refusal-facts.ts` lists their codes, and
// `daemon/words/problems/refusals.ts` gives each an IPP status, an HTTP status and a message. If several apply, the
// first check in `daemon/state/decide/` wins.
import type { DetailFacts, RefusalFacts } from "./refusal-facts.ts";

export type RefusalCode = keyof RefusalFacts;

/** The codes that need no facts. */
export type BareCode = {
  [Code in RefusalCode]: object extends RefusalFacts[Code] ? Code : never;
}[RefusalCode];

/**
 * A refusal with one of these codes. Any fact may be absent, as in one that an earlier release has stored or sent.
 * It is no union of all codes, because that makes the type check four times as slow.
 */
export interface Refusal<Code extends RefusalCode = RefusalCode> {
  readonly refused: Code;
  readonly with?: AnyFacts;
}

/** A refusal with exactly the facts of its code, as `isRefusedAs` finds it. */
export type RefusalWith<Code extends RefusalCode> = Code extends BareCode
  ? { readonly refused: Code; readonly with?: Readonly<RefusalFacts[Code]> }
  : { readonly refused: Code; readonly with: Readonly<RefusalFacts[Code]> };

type NamesIn<Facts> = Facts extends unknown ? keyof Facts : never;
type TypeIn<Facts, Name> = Facts extends unknown ? Required<Facts>[Name & keyof Facts] : never;

/** The facts of all codes together, each of which may be absent. */
export type AnyFacts = {
  readonly [Name in NamesIn<RefusalFacts[RefusalCode]>]?: TypeIn<RefusalFacts[RefusalCode], Name>;
};

/** The names of the facts that are a `Type` for some code. */
export type FactName<Type> = {
  [Name in keyof AnyFacts]-?: [Extract<AnyFacts[Name], Type>] extends [never] ? never : Name;
}[keyof AnyFacts];

/** Forbids facts that are not `Declared`. The compiler would overlook those in a spread or a variable. */
type Only<Given, Declared> = Given & Record<Exclude<keyof Given, keyof Declared>, never>;

/** Creates a refusal; `facts` fill the placeholders in its message. */
export function refuse<Code extends BareCode>(code: Code): Refusal<Code>;
export function refuse<Code extends RefusalCode, Given extends RefusalFacts[Code]>(
  code: Code,
  facts: Only<Given, RefusalFacts[Code]> | (Code extends BareCode ? undefined : never),
): Refusal<Code>;
export function refuse(code: RefusalCode, facts?: AnyFacts): Refusal {
  return facts ? { refused: code, with: facts } : { refused: code };
}

/** Adds facts to a refusal. Each of its possible codes must declare them. */
export const addFacts = <R extends Refusal, Given extends Partial<RefusalFacts[R["refused"]]>>(
  refusal: R,
  facts: Only<Given, RefusalFacts[R["refused"]]>,
): R => ({ ...refusal, with: { ...refusal.with, ...facts } });

/** Returns a fact whose name is chosen at run time. The compiler would not check `{ [name]: value }`. */
export const oneFact = <Name extends keyof AnyFacts, const Value>(name: Name, value: Value) =>
  ({ [name]: value }) as Partial<Record<Name, Value>>;

/** Refuses the value of `field`. `detail` says what is wrong with it, and `facts` fill its placeholders. */
export const badInput = (field: string, detail: string, facts?: DetailFacts): Refusal<"bad-input"> =>
  refuse("bad-input", { field, detail, ...facts });

/** Refuses because there is no `kind`, such as a printer, called `name`. */
export const notFound = (kind: string, name: string | number): Refusal<"no-such-thing"> =>
  refuse("no-such-thing", { kind, name });

/** Says whether an outcome is a refusal. */
export const isRefusal = (value: unknown): value is Refusal =>
  typeof value === "object" && value !== null && "refused" in value && typeof value.refused === "string";

/** Says whether an outcome is a refusal with one of these codes. Its facts are then those of the code. */
export const isRefusedAs = <Code extends RefusalCode>(
  outcome: unknown,
  ...codes: readonly Code[]
): outcome is RefusalWith<Code> => isRefusal(outcome) && codes.includes(outcome.refused as Code);

/** Whether only the right or the approval to print in colour is missing, so that black might be allowed. */
export const lacksOnlyColorRight = (refusal: Refusal): boolean =>
  (isRefusedAs(refusal, "right-missing") && refusal.with.function === "print-color") ||
  refusal.with?.inBlack !== undefined;

/** Why a document cannot be printed at all. */
export type DocumentCode = Extract<RefusalCode, `document-${string}`>;

export type ApprovalRefusal = Refusal<Extract<RefusalCode, `rule-approv${string}`>>;

/** Whether a print lacks somebody's approval. */
export const lacksApproval = (refusal: Refusal): refusal is ApprovalRefusal =>
  refusal.refused.startsWith("rule-approv");

/** Returns what a refusal becomes once the approval that it needs has been requested. */
export const afterRequest = (refusal: Refusal): Refusal =>
  refusal.refused === "rule-approval-needed" ? { ...refusal, refused: "rule-approval-awaited" } : refusal;

/** The codes that have the facts of a `Shortfall`. */
type ShortfallCode = {
  [Code in RefusalCode]: "toRecall" extends keyof RefusalFacts[Code] ? Code : never;
}[RefusalCode];
const shortfalls: Record<ShortfallCode, true> = { "account-limit-reached": true, "budget-reached": true };

/** Whether the purse that pays, a user's credit or a budget, has too little. */
export const lacksMoney = (outcome: unknown): outcome is RefusalWith<ShortfallCode> =>
  isRefusal(outcome) && outcome.refused in shortfalls;

/** Whether a command was refused only because the store would not take its transaction. */
export const isStoreLimitRefusal = ({ refused }: Refusal): boolean => refused === "too-large-to-store";

/**
 * Refuses the administrator of a site or department something that also concerns others. There are sentences of
 * their own for a rule, and for a queue where the documents of others wait.
 */
export const refuseAsShared = (reason: "shared" | "wideRule" | "othersWaiting" = "shared"): Refusal =>
  refuse("account-authorization-failed", oneFact(reason, 1));

/** A box gives these refusals without asking the cluster, so they say nothing of an earlier attempt. */
export const isRefusedUnasked = (outcome: unknown): boolean =>
  isRefusedAs(outcome, "box-cut-off", "box-quarantined", "box-shut-out");
