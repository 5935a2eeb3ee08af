// Finds what sample jobs cannot show about somebody's printing: opening hours, and the rules that depend on the
// document or the time. Pages add these caveats to what they say.
import { accepts, actions, type Rule, type RuleCondition, sharesName } from "#domain/limits/print-rule.ts";
import { type Caveat, caveats } from "#domain/limits/print-terms.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { readRuleBook } from "../limits/rule-books.ts";
import { calendarOf, mayPrintWhileClosed } from "../place-time.ts";
import { deriveFrom } from "../storage/kept-records.ts";
import type { StateReader } from "../storage/reader.ts";

/** People with the same groups and the same department. */
interface People {
  readonly groups: readonly string[];
  readonly department?: string | undefined;
  readonly members: readonly { readonly login: string }[];
}

/** The narrowest comes first. */
const namingConditions = ["logins", "departments", "groups"] as const;
/** The samples cover every answer to these. Any other condition, also a new one, gets a caveat. */
const sampledConditions = new Set<string>([...namingConditions, "printers", "color"]);
const anybody = "";

const listPrintersWithHours = deriveFrom("/q/printer/", (all) =>
  all.filter(({ open }) => open?.hours.length),
);

const isUnsampled = ({ off, when }: Rule): boolean =>
  !off && Object.keys(when).some((condition) => !sampledConditions.has(condition));

const toKey = (list: (typeof namingConditions)[number], name: string): string =>
  `${list} ${foldForSearch(name)}`;

function listKeys(when: RuleCondition): readonly string[] {
  const list = namingConditions.find((each) => when[each]);
  return (list && when[list]?.map((name) => toKey(list, name))) ?? [anybody];
}

/** Makes the search for the caveats that concern at least one of some people. Make a new one for each query. */
export function createCaveatFinder(state: StateReader): (people: People) => Caveat[] {
  const calendar = calendarOf(state);
  const rules = (readRuleBook(state)?.rules ?? []).filter(
    (rule) => actions[rule.action.do].caveat && isUnsampled(rule),
  );
  const byName = Map.groupBy(
    rules.flatMap((rule) => listKeys(rule.when).map((key) => ({ key, rule }))),
    ({ key }) => key,
  );
  const hasPrinterHours = listPrintersWithHours(state).length > 0;
  const namesLogins = rules.some(({ when }) => when.logins);
  return ({ groups, department, members }) => {
    const named = [
      anybody,
      ...groups.map((group) => toKey("groups", group)),
      ...(department === undefined ? [] : [toKey("departments", department)]),
      ...(namesLogins ? members.map(({ login }) => toKey("logins", login)) : []),
    ];
    const applies = ({ when }: Rule): boolean =>
      (!when.groups || sharesName(when.groups, groups)) && accepts(when.departments, department);
    const isRuled = (caveat: Caveat): boolean =>
      named.some((key) =>
        byName.get(key)?.some(({ rule }) => actions[rule.action.do].caveat === caveat && applies(rule)),
      );
    return caveats.filter((caveat) =>
      caveat === "hours" ? hasPrinterHours || !mayPrintWhileClosed(calendar, groups) : isRuled(caveat),
    );
  };
}
