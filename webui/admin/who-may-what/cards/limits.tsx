// The line "Limit" of a card: quotas, what an empty budget does, rules and opening hours.
import { Checkbox, Stack } from "@mantine/core";
import { unitUrl } from "#admin/parts/unit-kinds.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { describeQuota, nameQuota } from "#words/printing/print-terms.ts";
import { QuotaForm } from "../quota-form.tsx";
import { findLoss, markLoss } from "./effects.tsx";
import { Line, type Part } from "./line.tsx";
import {
  type Budget,
  type Card,
  type CardProps,
  everybody,
  isToldAbove,
  listBudgetsOf,
  useOverview,
} from "./overview.ts";
import { useRulePart } from "./rules.tsx";
import { useAsOpened, Word, WordForm } from "./sentence.tsx";

type Quota = Card["terms"]["quotas"][number];

export const quotaWord =
  (card: Card): Part["toWord"] =>
  (label) => (
    <Word needs="local.change" about="quota" of={card.title} label={label}>
      <QuotaForm owner={card} />
    </Word>
  );

/**
 * Lists the quotas that offer pages, or those that cap them: the group's own, then the others that count its members'
 * pages. There are none if the card above says the same.
 */
export function listQuotaParts(words: Words, card: Card, wanted: "offers" | "caps"): Part[] {
  const { say } = words;
  const { terms } = card;
  // Where nothing is charged, offered pages that stop at their limit are a cap.
  const quota = card.quota && { ...card.quota };
  if (quota?.beyond === "refuse" && !words.charges) delete quota.beyond;
  const isWanted = ({ beyond }: Quota): boolean => (wanted === "offers") === Boolean(beyond);
  const isLost = findLoss({ card, about: "quota" }) !== undefined;
  const isRepeated = isToldAbove(card, "quotas") && (wanted !== "offers" || isToldAbove(card, "payer"));
  if (isRepeated && !isLost) return [];
  const isOwn = (each: Quota): boolean =>
    quota !== undefined &&
    each.kind === "group" &&
    describeQuota(words, each) === describeQuota(words, quota);
  const own = quota && isWanted(quota) ? [{ label: nameQuota(words, quota), toWord: quotaWord(card) }] : [];
  const others = terms.quotas.filter((each) => isWanted(each) && !isOwn(each));
  return [
    ...own.map((part) => markLoss({ card, about: "quota" }, part)),
    ...others.map(({ title: name, ...each }) => ({
      label: nameQuota(words, each),
      frame: (word: string) =>
        name === undefined
          ? say(`may.limit.of.${each.kind}`, { word })
          : say(each.kind === "group" ? "may.limit.named" : "may.limit.shared", { word, name }),
    })),
  ];
}

export function LimitLine({ card, openRule }: CardProps & { readonly openRule: (id: string) => void }) {
  const words = useWords();
  const { say, charges } = words;
  const overview = useOverview();
  const rules = useRulePart(card, openRule);
  const caps = listQuotaParts(words, card, "caps");
  const above = overview.cardOf(card.parents[0] ?? everybody);
  const isLifted =
    card !== above &&
    !card.terms.quotas.some(({ beyond }) => !beyond) &&
    above?.terms.quotas.some(({ beyond }) => !beyond);
  // The answer leaves out the caveats of a parent group, but not those of everybody.
  const caveats = card.caveats.filter(
    (each) => card === above || card.parents.length > 0 || !above?.caveats.includes(each),
  );
  const parts: Part[] = [
    ...caps,
    ...(isLifted ? [{ label: say("may.quota.none"), toWord: quotaWord(card) }] : []),
    ...(isToldAbove(card, "payer") || !charges
      ? []
      : listEmptyBudgetParts(words, card, listBudgetsOf(overview, card))),
    ...(rules
      ? [rules]
      : caveats.some((each) => each !== "hours")
        ? [{ label: say("may.limit.rules") }]
        : []),
    ...(caveats.includes("hours") ? [{ label: say("may.limit.hours") }] : []),
  ];
  return <Line about="limit" parts={parts} />;
}

function listEmptyBudgetParts({ say }: Words, card: Card, budgets: readonly Budget[]): Part[] {
  const { pays } = card.terms.payer;
  if ((pays !== "budget" && pays !== "department") || budgets.length === 0) return [];
  const goingOn = budgets.filter(({ unlimited }) => unlimited).length;
  const outcome = goingOn === 0 ? "refuses" : goingOn === budgets.length ? "goes-on" : "mixed";
  const toWord: Part["toWord"] = (label) => (
    <Word about="budget" of={card.title} label={label}>
      <EmptyBudgetForm card={card} />
    </Word>
  );
  return [{ label: say(`may.empty.${outcome}`), toWord }];
}

export function EmptyBudgetForm({ card }: CardProps) {
  const { say } = useWords();
  const budgets = useAsOpened(listBudgetsOf(useOverview(), card));
  const form = useFields({ goingOn: budgets.flatMap(({ purse, unlimited }) => (unlimited ? [purse] : [])) });
  const { goingOn } = form.values;
  const save = async (): Promise<void> => {
    for (const { kind, name, purse, unlimited, version } of budgets)
      if (goingOn.includes(purse) !== unlimited)
        await callApi("PATCH /api/v1/budgets/{kind}/{name}", {
          params: { kind, name },
          body: { unlimited: !unlimited, version },
        });
  };
  const only = budgets.length === 1 ? budgets[0] : undefined;
  return (
    <WordForm save={save}>
      <Checkbox.Group
        label={say("may.empty.label")}
        description={say("may.empty.hint")}
        {...form.getInputProps("goingOn")}
      >
        <Stack gap={6} mt="xs">
          {budgets.map(({ purse, title }) => (
            <Checkbox key={purse} value={purse} label={title} />
          ))}
        </Stack>
      </Checkbox.Group>
      {only && (
        <PageLink href={unitUrl(only.kind, only.name)} size="sm">
          {say("may.empty.fund", { name: only.title })}
        </PageLink>
      )}
    </WordForm>
  );
}
