// The fields of quotas, budgets, payers, rights and print rules. `field-table.ts` explains the entries.
import type { GroupRights, Tick } from "#domain/limits/access-right.ts";
import type { Budget } from "#domain/limits/budget.ts";
import { toHoursText } from "#domain/limits/opening-hours.ts";
import { type ConditionAudit, conditions, type Rule, type RuleBook } from "#domain/limits/print-rule.ts";
import { budgetOwnerOf, type OwnedPayerSetting } from "#domain/limits/purse.ts";
import type { Quota } from "#domain/limits/quota.ts";
import {
  type EditedField,
  type FieldTable,
  indirect,
  inert,
  type ReleaseTable,
  within,
} from "./field-table.ts";

export const quotaFields = {
  owner: "internal",
  limits: {
    fields: {
      pages: { audit: "number", storedAs: "pages" },
      color: { audit: "number", storedAs: "colorPages" },
      amount: { audit: "money", storedAs: "amount" },
    },
  },
  span: { audit: "word", storedAs: "span" },
  offered: [
    { audit: "switch", storedAs: "offered", read: () => true },
    { audit: "switch", storedAs: "paysBeyond", read: ({ beyond }) => beyond === "credit" },
  ],
  sheets: { audit: "switch", label: "quota.sheets" },
  now: { audit: "switch", label: "quota.now" },
  immediate: "internal",
  zone: "internal",
  version: "internal",
} as const satisfies FieldTable<Quota>;

/** Activities whose budgets agree in the deciding terms share their samples (`alike-activities.ts`). */
export const budgetFields = {
  owner: indirect,
  pays: { decidesRelease: true, audit: "switch", storedAs: "pays" },
  groups: { decidesRelease: true, keepsEmpty: true, audit: "name", storedAs: "groups" },
  code: { decidesRelease: false, audit: "name", storedAs: "accountingCode" },
  unlimited: { decidesRelease: "indirectly", audit: "switch", storedAs: "unlimited" },
  refill: {
    decidesRelease: "indirectly",
    fields: {
      way: { audit: "word", words: "budget.refill", label: "budget.refill" },
      amount: [
        { audit: "money", storedAs: "refillTo", read: (amount, { way }) => way === "fill-up" && amount },
        { audit: "money", storedAs: "amount", read: (amount, { way }) => way !== "fill-up" && amount },
      ],
      ceiling: { audit: "money", storedAs: "ceiling" },
      span: { audit: "word", storedAs: "span" },
      zone: "internal",
    },
  },
  share: {
    decidesRelease: "indirectly",
    fields: {
      amount: { audit: "money", storedAs: "memberShare" },
      span: { audit: "word", storedAs: "shareSpan" },
      zone: "internal",
    },
  },
  lastDay: {
    decidesRelease: "indirectly",
    bound: "upper",
    audit: "day",
    label: "budget.terms.lastDay",
  },
  warnBelow: { decidesRelease: false, keepsEmpty: true, audit: "money", storedAs: "warnBelow" },
  within: { decidesRelease: false, ...within },
  generation: inert,
  version: inert,
} as const satisfies ReleaseTable<Budget>;

/** What an operator sets of a budget. `within` follows from who opened it. */
export type BudgetTerm = Exclude<EditedField<typeof budgetFields>, "within">;

/** The terms that can keep a budget from paying, whatever it holds. */
export type BudgetBound = {
  [Term in BudgetTerm]: (typeof budgetFields)[Term] extends { readonly bound: string } ? Term : never;
}[BudgetTerm];

export const payerFields = {
  owner: "internal",
  pays: [
    { audit: "word", storedAs: "payer", read: (pays) => (budgetOwnerOf(pays) ? "budget" : pays) },
    { audit: "name", storedAs: "budget", read: (pays) => budgetOwnerOf(pays)?.name },
  ],
  forbidsCredit: { audit: "switch", storedAs: "forbidsCredit" },
  generation: "internal",
  version: "internal",
} as const satisfies FieldTable<OwnedPayerSetting>;

/** For a value of which "no" says something else than its absence. */
const toWord = (tick: Tick): string => (tick === "never" ? tick : tick ? "yes" : "no");

const ticks = <const Label extends string>(label: Label) =>
  ({ key: { audit: "word", words: "right" }, each: { audit: "word", label, read: toWord } }) as const;

export const rightsFields = {
  all: ticks("right.printer.all"),
  printerGroups: { each: ticks("right.printer.groups") },
  printers: { key: { audit: "printer" }, each: ticks("right.printer") },
  isOnlyNever: "internal",
} as const satisfies FieldTable<GroupRights>;

const readWord = (value: unknown) => (typeof value === "boolean" ? toWord(value) : value);

const conditionFields = Object.fromEntries(
  Object.entries(conditions).map(([name, { audit }]): [string, object] => [
    name,
    { audit, label: `rule.field.${name}`, read: audit === "word" ? readWord : undefined },
  ]),
) as { readonly [Name in keyof typeof conditions]: { audit: ConditionAudit; label: `rule.field.${Name}` } };

const ruleFields = {
  id: "internal",
  users: "internal",
  title: { audit: "text", label: "rule.title" },
  off: { audit: "switch", label: "services.off" },
  when: {
    label: "rule.head.when",
    fields: {
      ...conditionFields,
      // These have a label or a wording of their own.
      color: { audit: "word", label: "admin.price.colored", read: toWord },
      twoSided: { audit: "word", label: "admin.price.duplex", read: toWord },
      size: { audit: "word", words: "price.size", label: "rule.field.size" },
      format: { audit: "word", words: "report.format", label: "rule.field.format" },
      hours: { audit: "hours", label: "rule.field.hours", read: toHoursText },
      sources: { audit: "word", words: "report.source", label: "rule.field.sources" },
      label: { audit: "word", label: "audit.field.confidential", read: (label) => toWord(label !== "none") },
    },
  },
  action: {
    fields: {
      do: { audit: "word", words: "rule.do", label: "rule.head.action" },
      message: { audit: "text", label: "rule.message" },
      approver: {
        fields: {
          kind: { audit: "word", words: "rule.approver", label: "rule.approver" },
          name: { audit: "hidden", label: "audit.label.approver" },
          user: "internal",
        },
      },
      printer: { audit: "printer", label: "rule.field.printers" },
      activity: { audit: "name", label: "rule.activity" },
      permille: { audit: "permille", label: "rule.percent" },
      diagonal: { audit: "switch", label: "rule.watermark.diagonal" },
      to: { audit: "text", label: "rule.mail.to" },
    },
  },
} as const satisfies FieldTable<Rule>;

/** A rule without a title is told from the others by the end of its id. */
const nameRule = ({ id, title }: Rule): string => title || `#${id.slice(-4)}`;

export const ruleBookFields = {
  rules: [
    { audit: "text", label: "printer.tab.rules", read: (rules) => rules.map(nameRule) },
    { key: { audit: "text" }, identify: (rule) => [rule.id, nameRule(rule)], each: { fields: ruleFields } },
  ],
  zone: "internal",
  at: "internal",
  by: "internal",
  byUser: "internal",
  version: "internal",
  namedAt: "internal",
} as const satisfies FieldTable<RuleBook>;
