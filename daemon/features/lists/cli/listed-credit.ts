// Prints what became of the money in an imported list.
import { type Context, type Lines, text } from "#cli/declare.ts";
import { creditOptions } from "#features/credit/cli.ts";
import type { CreditView } from "../routes/listed-credit.ts";

export const listedCreditOptions = {
  ...creditOptions,
  name: text("cli.option.list-name"),
  again: text("cli.option.credit-again"),
};

const listedParts = ["credits", "debts", "runningTotals"] as const;

export function formatListedCredit(
  { say, money, date }: Context,
  { credit, bookedAlready = [], corrected = [], creditedNewcomers, overlap }: CreditView,
  {
    dryRun,
    texts = "import.credit",
  }: { dryRun: boolean; texts?: "import.credit" | "import.accounts.credit" },
): Lines {
  if (!credit) return [];
  const { parts } = credit;
  const sums = [
    ...(parts ? listedParts.map((part) => [`import.credit.${part}`, parts[part]] as const) : []),
    ["import.credit.listed", credit.listed],
    [dryRun ? "import.credit.due" : "import.credit.booked", credit.booked],
    ["import.credit.already", credit.already],
    ["import.credit.refused", credit.refused],
    [`${texts}.before`, credit.before],
    [`${texts}.after`, credit.after],
  ] as const;
  return [
    sums.map(([label, sum]) => `${say(label)}: ${money(sum)}`),
    credit.unreadable > 0 && say("import.credit.unreadable", { n: credit.unreadable }),
    overlap !== undefined && say("import.credit.overlap", { n: overlap }),
    creditedNewcomers && say("import.credit.newcomers", { logins: creditedNewcomers.join(", ") }),
    corrected.map(({ login, before, after }) =>
      say("import.credit.corrected", { login, before: money(before), after: money(after) }),
    ),
    bookedAlready.map(({ amount, at, ...row }) =>
      say("import.credit.already.row", { ...row, amount: money(amount), date: date(at) }),
    ),
    bookedAlready.length > 0 && say("cli.import.again"),
  ];
}
