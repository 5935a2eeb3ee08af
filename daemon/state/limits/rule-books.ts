// Reads and stores the print rules. A long list is cut into parts: the book's own record holds the first, and
// counts the others. The parts are named by the book's version, so an earlier version keeps its own.

import { defined } from "#domain/defined.ts";
import { listConditionPeople, withConditionPeople, withoutId } from "#domain/limits/people-in-rules.ts";
import type { Rule, RuleBook } from "#domain/limits/print-rule.ts";
import { keys, type StoredRuleBook } from "../storage/keys.ts";
import type { KeyReader, View } from "../storage/transaction-view.ts";

/** A part ends before the rule that would make it longer than this. */
const partLength = 16_000;
/** Number of versions that are kept, so that they can be restored. */
const versionsKept = 20;
/** Well within what the store takes in one record and in one transaction. */
const maxLengthWithIds = { rule: 64_000, book: 700_000 };

const listPartKeys = ({ version = 0, moreParts = 0 }: StoredRuleBook) =>
  Array.from({ length: moreParts }, (_, n) => keys.rulePart(version, n + 1));

/** Adds the rules of a book's further parts. */
export function joinRuleParts(view: KeyReader, stored: StoredRuleBook): RuleBook {
  if (!stored.moreParts) return stored;
  const { moreParts: _count, ...book } = stored;
  return {
    ...book,
    rules: book.rules.concat(...listPartKeys(stored).map((key) => view.get(key)?.rules ?? [])),
  };
}

export function readRuleBook(view: KeyReader): RuleBook | undefined {
  const stored = view.get(keys.rules);
  return stored && joinRuleParts(view, stored);
}

export function readFormerRuleBook(view: KeyReader, version: number): RuleBook | undefined {
  const stored = view.get(keys.formerRules(version));
  return stored && joinRuleParts(view, stored);
}

function cutIntoParts(rules: readonly Rule[]): Rule[][] {
  const parts: Rule[][] = [];
  let length = Number.POSITIVE_INFINITY;
  for (const rule of rules) {
    const own = JSON.stringify(rule).length + 1;
    length += own;
    if (length > partLength) {
      parts.push([]);
      length = own;
    }
    parts.at(-1)?.push(rule);
  }
  return parts;
}

/** Stores a new version of the rules, keeps the one before it, and drops the oldest. */
export function putRuleBook(view: View, book: RuleBook & { readonly version: number }): void {
  const { version } = book;
  const before = view.get(keys.rules);
  if (before) view.put(keys.formerRules(version - 1), before);
  const oldest = view.get(keys.formerRules(version - versionsKept));
  if (oldest)
    for (const key of [keys.formerRules(version - versionsKept), ...listPartKeys(oldest)]) view.delete(key);
  putParts(view, book);
}

/** Stores the present rules as they read after a change of the people whom they name. This is no new version. */
export function rewriteRules(view: View, rules: readonly Rule[]): void {
  const stored = view.get(keys.rules);
  if (!stored) return;
  const { moreParts: _count, ...book } = stored;
  for (const key of listPartKeys(stored)) view.delete(key);
  putParts(view, { ...book, rules });
}

function putParts(view: View, book: RuleBook): void {
  const { version = 0, zone, at } = book;
  const [first = [], ...more] = cutIntoParts(withStorableIds(book.rules));
  for (const [n, rules] of more.entries())
    view.put(keys.rulePart(version, n + 1), { rules, zone, ...defined({ at }) });
  view.put(keys.rules, { ...book, rules: first, ...(more.length > 0 ? { moreParts: more.length } : {}) });
  view.addToCount(keys.config, 1);
}

/** A condition goes by logins alone if its ids would not fit into the store, so that they never cause a refusal. */
export function withStorableIds(rules: readonly Rule[]): Rule[] {
  const hasRoom = JSON.stringify(rules).length <= maxLengthWithIds.book;
  return rules.map((rule) =>
    hasRoom && JSON.stringify(rule).length <= maxLengthWithIds.rule
      ? rule
      : withConditionPeople(rule, listConditionPeople(rule).map(withoutId)),
  );
}
