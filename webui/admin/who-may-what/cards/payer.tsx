// The sentences about who pays for a group, and the forms behind their words.
import { Anchor, Checkbox, Stack } from "@mantine/core";
import { Link } from "wouter";
import { describePayer } from "../../../../daemon/words/print-terms.ts";
import { findLoss, Setting } from "./effects.tsx";
import { callApi } from "../../../shared/api.ts";
import { SwitchField } from "../../../shared/choices.tsx";
import { useFields } from "../../../shared/fields.ts";
import { LongSelect } from "../../../shared/long-select.tsx";
import { useWords, type Words } from "../../../shared/words.tsx";
import { unitUrl } from "../../parts/unit-kinds.ts";
import { type Budget, type CardProps, listBudgetsOf, type Owner, useOverview } from "./overview.ts";
import { QuotaForm } from "../quota-form.tsx";
import { Sentence, useAsOpened, Word, WordForm } from "./sentence.tsx";
import { useSession } from "../../../shared/session.tsx";

const generalPayers = ["credit", "establishment", "department"] as const;

/** Names a payer as it is set, or can be. */
export function describeSetPayer(
  words: Words,
  budgets: readonly Budget[],
  { pays, allowsCredit = true }: { readonly pays: string; readonly allowsCredit?: boolean },
): string {
  const general = generalPayers.find((each) => each === pays);
  const title = general
    ? ""
    : (budgets.find(({ purse }) => purse === pays)?.title ?? pays.slice(pays.indexOf(":") + 1));
  const isOnly = !allowsCredit && pays !== "credit";
  return describePayer(words, { pays: general ?? "budget", title, ...(isOnly && { isOnly }) });
}

export function PayerSentences({ card }: CardProps) {
  const words = useWords();
  const { budgets } = useOverview();
  const {
    terms: { payer, quotas },
    inherits,
    title,
  } = card;
  const hasNoQuota = quotas.length === 0 && !inherits.includes("quotas");
  // The sentence of a quota that offers black pages says who pays.
  const isOffered =
    payer.pays === "credit" &&
    !payer.color &&
    quotas.some((each) => each.beyond && (each.pages ?? each.amount));
  if (!card.payer && !hasNoQuota && (inherits.includes("payer") || isOffered)) return null;
  const tone = card.obstacle === "credit" || card.obstacle === "budget" ? "danger" : undefined;
  const toWord = (label: string) => (
    <Word needs="local.change" about="payer" of={title} label={label} tone={tone}>
      <PayerWordForm card={card} />
    </Word>
  );
  const quota = (
    <Word needs="local.change" about="quota" of={title} label={words.say("may.quota.none")}>
      <QuotaForm owner={card} />
    </Word>
  );
  const said = { payer: toWord(describePayer(words, payer)), quota };
  return (
    <>
      {card.payer && findLoss({ card, about: "payer" }) && (
        <Setting card={card} about="payer">
          <Sentence
            text="may.payer"
            words={{ payer: toWord(describeSetPayer(words, budgets, card.payer)) }}
          />
        </Setting>
      )}
      <p>
        <Sentence text={hasNoQuota ? "may.payer.no-quota" : "may.payer"} words={said} />
      </p>
      {(payer.pays === "budget" || payer.pays === "department") && <EmptyBudgetSentence card={card} />}
    </>
  );
}

function EmptyBudgetSentence({ card }: CardProps) {
  const { say } = useWords();
  const budgets = listBudgetsOf(useOverview(), card);
  if (budgets.length === 0) return null;
  const goingOn = budgets.filter(({ unlimited }) => unlimited).length;
  const outcome = goingOn === 0 ? "refuses" : goingOn === budgets.length ? "goes-on" : "mixed";
  const word = (
    <Word about="budget" of={card.title} label={say(`may.empty.${outcome}`)}>
      <EmptyBudgetForm card={card} />
    </Word>
  );
  return (
    <p>
      <Sentence text="may.empty" words={{ outcome: word }} />
      {budgets.every(({ warns }) => warns) && say("may.empty.warns")}
    </p>
  );
}

interface PayerFormProps {
  readonly card: Owner;
  /** Begins the form on a budget, or on the establishment where there is none. */
  readonly wantsBudget?: boolean;
}

export function PayerWordForm({ card, wantsBudget }: PayerFormProps) {
  const { budgets } = useOverview();
  const words = useWords();
  const payer = useAsOpened(card.payer);
  const first = wantsBudget ? (budgets[0]?.purse ?? "establishment") : (payer?.pays ?? "credit");
  const form = useFields({ pays: first, allowsCredit: payer?.allowsCredit ?? true });
  const { pays, allowsCredit } = form.values;
  const params = { kind: card.kind ?? "group", name: payer?.name ?? card.name } as const;
  const body = { pays, allowsCredit: allowsCredit || pays === "credit", version: payer?.version ?? 0 };
  const byPurse = Map.groupBy(budgets, ({ purse }): string => purse);
  const isLimited = useSession().scope !== undefined;
  const choices = new Set([
    ...(isLimited ? (["credit"] as const) : generalPayers),
    ...budgets.map(({ purse }) => purse),
    first,
  ]);
  return (
    <WordForm
      save={() => callApi("PUT /api/v1/payers/{kind}/{name}", { params, body })}
      remove={payer && (() => callApi("DELETE /api/v1/payers/{kind}/{name}", { params }))}
    >
      <LongSelect
        label={words.say(card.kind ? "may.exception.payer" : "may.payer.label")}
        value={pays}
        change={(value) => form.setFieldValue("pays", value as typeof pays)}
        data={Array.from(choices, (value) => ({
          value,
          label: describeSetPayer(words, byPurse.get(value) ?? [], { pays: value }),
        }))}
      />
      {budgets.length === 0 && !isLimited && (
        <Anchor component={Link} href="/admin/budgets?add=1" size="sm">
          {words.say("budget.open")}
        </Anchor>
      )}
      {pays !== "credit" && (
        <SwitchField
          label={words.say(card.kind ? "may.exception.allows-credit" : "may.payer.allows-credit")}
          {...form.bind("allowsCredit")}
        />
      )}
    </WordForm>
  );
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
        <Anchor component={Link} href={unitUrl(only.kind, only.name)} size="sm">
          {say("may.empty.fund", { name: only.title })}
        </Anchor>
      )}
    </WordForm>
  );
}
