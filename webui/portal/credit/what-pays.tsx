// Tells users what pays for their prints: offered pages, a budget, the establishment or their credit.
import { Text } from "@mantine/core";
import type { MeView } from "#features/people/routes/me.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint } from "#shared/layout/states.tsx";
import { formatIsoDay } from "#words/format.ts";
import { describeRemainder } from "#words/money/offered-pages.ts";
import { payerLabel } from "#words/money/purses.ts";

/** The measures that an offer can have. The first one that it has is shown. */
const measures = ["pages", "sheets", "amount", "color"] as const;

/**
 * Returns the name and the figure that the header shows. Credit takes over when the offered pages run out. Where
 * nothing is charged, it shows only money that is still the user's.
 */
export function describeWhatPays(
  { say, money, count, language, charges }: Words,
  me: MeView,
): [string, string] | [] {
  const { payer, offered } = me;
  if (!charges) return me.own ? [say("portal.credit"), money(me.own)] : [];
  if (payer?.purse === "establishment") return [say("payer.label"), payerLabel(language, payer)];
  if (me.isFree && !offered) return [say("portal.payer.establishment"), say("portal.payer.free")];
  // Beside a budget, offered pages are given only once it is empty.
  if (payer && !offered)
    return [
      say("portal.payer.budget", { name: payerLabel(language, payer) }),
      payer.stopped
        ? say("budget.stopped")
        : payer.spendable === undefined
          ? say("portal.unlimited")
          : money(payer.credit ?? payer.spendable),
    ];
  const measure = measures.find((each) => offered?.left[each] !== undefined);
  const left = (measure && offered?.left[measure]) ?? 0;
  if (measure && (left > 0 || offered?.beyond === "refuse"))
    return [say(`quota.offered.${measure}`), measure === "amount" ? money(left) : count(left)];
  return [say("portal.credit"), me.limited ? money(me.credit) : say("portal.unlimited")];
}

export function OfferedRemainder({ me: { offered, limited, credit, payer } }: { readonly me: MeView }) {
  const words = useWords();
  const { say, money } = words;
  if (!offered || Object.values(offered.left).every((left) => left === 0)) return null;
  return (
    <Text size="sm" className="figures">
      {payer && `${say(payer.stopped ? "refused.budget-stopped" : "refused.budget-reached")} `}
      {say(`portal.offered.${offered.beyond}`, {
        left: describeRemainder(words, offered.left),
        credit: limited ? money(credit) : say("portal.unlimited"),
      })}
    </Text>
  );
}

export function PayerCaveat({ me: { caveats } }: { readonly me: MeView }) {
  const { say } = useWords();
  return caveats.includes("price") ? <Hint>{say("caveat.price")}</Hint> : null;
}

/** The header cannot tell a debt from an empty credit, and shows neither where a budget pays. */
export function DebtNotice({ me: { debt, limited } }: { readonly me: MeView }) {
  const { say, money } = useWords();
  return limited && debt ? <ErrorAlert>{say("debts.owed", { amount: money(debt) })}</ErrorAlert> : null;
}

export function ShareRemainder({ me: { payer } }: { readonly me: MeView }) {
  const { say, money, language } = useWords();
  if (!payer?.share) return null;
  const { amount, left, next } = payer.share;
  return (
    <Text size="sm" className="figures">
      {say("budget.share.mine", {
        name: payerLabel(language, payer),
        left: money(left),
        share: money(amount),
        renews: formatIsoDay(language, next),
      })}
    </Text>
  );
}
