// Print rules and a printer's hours at a copier: whether a person may copy there, and for which activity. Only rules that can be judged by a
// copy count: those that look at a queue, a format, a title or both sides concern documents.
import type { Copier } from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import { plainTicket, type Tally } from "../../domain/document.ts";
import { isWithin, localTime } from "../../domain/hours.ts";
import type { PrinterName, QueueName } from "../../domain/ids.ts";
import { type OwnPrices, quoteCopies } from "../../domain/price.ts";
import { type Rule, type RuleCondition, runRules } from "../../domain/rule.ts";
import type { User } from "../../domain/user.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";

export interface CopyCheck {
  readonly copier: Copier;
  readonly user: User;
  readonly own: OwnPrices;
  /** Sides that are copied in one go. */
  readonly sides: Tally;
  /** Time at which they are copied, ms since 1970. */
  readonly at: number;
}

export interface CopyVerdict {
  readonly allowed: boolean;
  /** The same of copies in colour. */
  readonly allowsColor: boolean;
  /** Activity that a rule prescribes. */
  readonly activity?: string;
}

/** Says which conditions copies can be judged by. */
const judged: Readonly<Record<keyof RuleCondition, boolean>> = {
  groups: true,
  departments: true,
  logins: true,
  printers: true,
  hours: true,
  pagesOver: true,
  colorPagesOver: true,
  costOver: true,
  color: true,
  size: true,
  queues: false,
  format: false,
  title: false,
  twoSided: false,
};

/** Says whether a rule can be judged by copies, and has an effect on them. */
const isForCopies = ({ when, action }: Rule): boolean =>
  (Object.keys(judged) as (keyof RuleCondition)[]).every(
    (condition) => judged[condition] || when[condition] === undefined,
  ) &&
  (action.do === "refuse" || action.do === "black" || action.do === "activity");

/** Says whether a rule needs the time or the size of a visit. A copier with codes of its own tells neither: its files hold sums. */
const needsVisit = ({ when }: Rule): boolean =>
  (["hours", "pagesOver", "colorPagesOver", "costOver"] as const).some(
    (condition) => when[condition] !== undefined,
  );

/** Judges copies by the rules and by the hours of the printer that is the same machine. */
export function judgeCopies(
  view: Pick<View, "get">,
  { copier, user, own, sides, at }: CopyCheck,
): CopyVerdict {
  const isOpen = isOpenAt(view, copier, at);
  const book = view.get(keys.rules);
  const rules =
    book?.rules.filter((rule) => isForCopies(rule) && !(copier.interface === "codes" && needsVisit(rule))) ??
    [];
  if (!book || rules.length === 0) return { allowed: isOpen, allowsColor: isOpen };
  const quote = quoteCopies("copy", sides, own);
  const copied = {
    title: "",
    queue: "" as QueueName,
    printer: copier.printer ?? (copier.name as string as PrinterName),
    login: user.login,
    groups: user.groups ?? [],
    facts: { copiesInside: 1, pages: "", engine: "" },
    ticket: plainTicket,
    ...defined({ department: user.department }),
  };
  const { refused, ticket, activity } = runRules(rules, copied, localTime(at, book.zone), {
    priced: () => quote,
    can: () => true,
  });
  // A copier cannot turn colours into black: where a rule would, copies in colour are refused.
  const allowed = isOpen && !refused;
  return { allowed, allowsColor: allowed && ticket.color !== "monochrome", ...defined({ activity }) };
}

/** Says whether the printer that is the same machine may be used at this time. Hours do not reach a copier with codes of its own. */
export function isOpenAt(view: Pick<View, "get">, { printer, interface: way }: Copier, at: number): boolean {
  const open = printer === undefined || way === "codes" ? undefined : view.get(keys.printer(printer))?.open;
  return (
    !open || open.hours.length === 0 || open.hours.some((hours) => isWithin(hours, localTime(at, open.zone)))
  );
}
