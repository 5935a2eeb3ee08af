// Builds the refusal of a print or of copies that a print rule refuses.
import { defined } from "#domain/defined.ts";
import { accepts, type RuleOutcome } from "#domain/limits/print-rule.ts";
import type { User } from "#domain/people/user.ts";
import type { Queue } from "#domain/printers/printing.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { groupsOf } from "../people/groups.ts";
import { keys } from "../storage/keys.ts";
import type { KeyReader } from "../storage/transaction-view.ts";

interface RuledPages {
  readonly user: User | undefined;
  /** The display name of the printer or copier. */
  readonly machine: string;
  readonly queue?: Queue;
}

/**
 * Gives the rule's message, or else its conditions as JSON. Of each list, only the title that fits these pages is
 * kept, so that nobody learns whom else the rule names.
 */
export function findRuleRefusal(
  view: KeyReader,
  { refused, applied }: RuleOutcome,
  { user, machine, queue }: RuledPages,
): Refusal<"rule-refuses"> | undefined {
  if (!refused) return undefined;
  if (refused.message) return refuse("rule-refuses", { message: refused.message });
  const when = applied.find(({ action }) => action === refused)?.when ?? {};
  if (Object.keys(when).length === 0) return refuse("rule-refuses");
  const titlesOf = (kind: "group" | "department", name = "") => [
    view.get(keys.unit(kind, name))?.title ?? name,
  ];
  const group = groupsOf(view, user).find((each) => accepts(when.groups, each));
  const titles = defined({
    groups: when.groups && titlesOf("group", group),
    departments: when.departments && titlesOf("department", user?.department),
    logins: when.logins && [],
    printers: when.printers && [machine],
    queues: when.queues && queue && [queue.title ?? queue.name],
  });
  return refuse("rule-refuses", { conditions: JSON.stringify({ ...when, ...titles }) });
}
