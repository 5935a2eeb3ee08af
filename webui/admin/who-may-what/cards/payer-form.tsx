// The form that says who pays for a group or a person. For a group it also sets the share and the regular gift.
import { Divider, Radio, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { callApi } from "#shared/api.ts";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import type { Bound } from "#shared/forms/form.tsx";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useSession } from "#shared/sign-in/session.tsx";
import { spans } from "#words/choices.ts";
import { toUpperStart } from "#words/format.ts";
import { namePayer } from "#words/printing/print-terms.ts";
import { BudgetNotices, useBudgetPlan } from "./budget-notices.tsx";
import { countBudgetUsers, matchDepartments } from "./budget-plan.ts";
import classes from "./cards.module.css";
import {
  type Budget,
  type Card,
  type CardProps,
  everybody,
  type Owner,
  type Pays,
  useOverview,
} from "./overview.ts";
import { type Recurring, saveBudgets, saveGift } from "./payer-requests.ts";
import { useAsOpened, useWordRemoval, WordForm } from "./sentence.tsx";

const generalPayers = ["credit", "department", "establishment"] as const;

/** Names a payer as it is set, or can be. */
export function nameSetPayer(
  words: Words,
  budgets: readonly Budget[],
  { pays, allowsCredit = true }: { readonly pays: string; readonly allowsCredit?: boolean },
): string {
  const general = generalPayers.find((each) => each === pays);
  const title = general
    ? ""
    : (budgets.find(({ purse }) => purse === pays)?.title ?? pays.slice(pays.indexOf(":") + 1));
  const isOnly = !allowsCredit && pays !== "credit";
  return namePayer(words, { pays: general ?? "budget", title, ...(isOnly && { isOnly }) });
}

/** Returns the choice that stands for the payer that a card shows. */
function findShownPayer({ terms: { payer }, purses }: Card, budgets: readonly Budget[]): Pays {
  const paying = budgets.find(({ purse, title }) => title === payer.title && purses.includes(purse));
  return generalPayers.find((each) => each === payer.pays) ?? paying?.purse ?? "credit";
}

interface Props {
  readonly owner: Owner;
  /** The owner's card, if it is a group. */
  readonly card?: Card;
  /** Begins the form on a budget, or on the establishment where there is none. */
  readonly wantsBudget?: boolean;
}

export function PayerWordForm({ owner, card, wantsBudget }: Props) {
  const { say } = useWords();
  const { budgets, cardOf } = useOverview();
  const stored = useAsOpened(owner.payer);
  const shown = useAsOpened({
    pays: stored?.pays ?? (card ? findShownPayer(card, budgets) : "credit"),
    allowsCredit: stored?.allowsCredit ?? !card?.terms.payer.isOnly,
  });
  const [pays, setPays] = useState<Pays>(wantsBudget ? (budgets[0]?.purse ?? "establishment") : shown.pays);
  const [allowsCredit, setAllowsCredit] = useState(shown.allowsCredit);
  // Both stay undefined until they are changed.
  const [share, setShare] = useState<Recurring>();
  const [gift, setGift] = useState<Recurring>();
  const plan = useBudgetPlan(card, pays);
  const paying =
    card && pays === "department"
      ? matchDepartments(card, budgets).budgets
      : budgets.filter(({ purse }) => purse === pays);
  const all = cardOf(everybody);
  const others = card && all ? countBudgetUsers(all, paying) - countBudgetUsers(card, paying) : 0;
  const params = { kind: owner.kind ?? "group", name: stored?.name ?? owner.name } as const;
  const remove = useWordRemoval("DELETE /api/v1/payers/{kind}/{name}", { params });
  const save = async (): Promise<void> => {
    const isSame = pays === shown.pays && allowsCredit === shown.allowsCredit;
    const body = { pays, allowsCredit: allowsCredit || pays === "credit", version: stored?.version ?? 0 };
    // A group that only gets a share or a gift goes on following the payer above it. The payer comes last, since its
    // version would refuse a second attempt after a budget or the gift has failed.
    await saveBudgets(plan?.groups, share ? paying : [], share);
    if (card && gift) await saveGift(card.name, card.gift, gift);
    if (!isSame || !(stored || share || gift))
      await callApi("PUT /api/v1/payers/{kind}/{name}", { params, body });
  };
  const choose = (chosen: Pays): void => {
    setPays(chosen);
    setShare(undefined);
  };
  return (
    <WordForm
      save={plan && save}
      remove={stored && remove}
      label={say("may.apply")}
      note={card && say("may.payer.touches", { n: card.people + (share ? others : 0) })}
    >
      <PayerChoice
        value={pays}
        change={choose}
        hasDepartment={card !== undefined || shown.pays === "department"}
      />
      {pays !== "credit" && (
        <SwitchField label={say("may.payer.allows-credit")} value={allowsCredit} change={setAllowsCredit} />
      )}
      {card && plan && <BudgetNotices card={card} pays={pays} plan={plan} />}
      {card && <Divider />}
      {card && paying.length > 0 && (
        <ShareField key={pays} budgets={paying} others={others} change={setShare} />
      )}
      {card && <GiftField card={card} change={setGift} />}
    </WordForm>
  );
}

function PayerChoice({
  value: pays,
  change,
  hasDepartment,
}: Bound<Pays> & { readonly hasDepartment: boolean }) {
  const words = useWords();
  const { say } = words;
  const { budgets } = useOverview();
  const isLimited = useSession().scope !== undefined;
  const first = useAsOpened(pays);
  const isGeneral = (each: Pays): boolean => generalPayers.some((general) => general === each);
  const named = [pays, first].find((each) => !isGeneral(each));
  const budget = named ?? budgets[0]?.purse;
  const toLabel = (each: Pays): string => toUpperStart(nameSetPayer(words, budgets, { pays: each }));
  const toRadio = (each: Pays, isOffered: boolean) =>
    (isOffered || each === first) && <Radio className={classes.option} value={each} label={toLabel(each)} />;
  return (
    <Radio.Group
      aria-label={say("may.line.payer")}
      value={pays}
      onChange={(chosen) => change(chosen as Pays)}
    >
      <Stack gap={2}>
        {toRadio("credit", true)}
        {toRadio("department", hasDepartment && !isLimited)}
        {budget && (
          <Radio
            className={classes.option}
            value={budget}
            label={named || budgets.length === 1 ? toLabel(budget) : say("may.payer.some-budget")}
          />
        )}
        {pays === budget && budgets.length > 1 && (
          <LongSelect
            label={say("may.about.budget")}
            value={pays}
            change={(chosen) => change(chosen as Pays)}
            data={budgets.map(({ purse, title }) => ({ value: purse, label: title }))}
          />
        )}
        {toRadio("establishment", !isLimited)}
        {!budget && !isLimited && pays !== "department" && (
          <PageLink href="/admin/budgets?add=1" size="sm">
            {say("budget.open")}
          </PageLink>
        )}
      </Stack>
    </Radio.Group>
  );
}

type Change = { readonly change: (value: Recurring) => void };

function ShareField({
  budgets,
  others,
  change,
}: Change & { readonly budgets: readonly Budget[]; readonly others: number }) {
  const { say } = useWords();
  const isAlike = new Set(budgets.map(({ share }) => JSON.stringify(share))).size === 1;
  return (
    <>
      <RecurringField
        about="share"
        first={(isAlike && budgets[0]?.share) || { span: "month" }}
        placeholder={say(isAlike ? "may.field.share.none" : "may.field.share.varies")}
        change={change}
      />
      {others > 0 && <Text size="sm">{say("may.field.share.others", { n: others })}</Text>}
    </>
  );
}

function GiftField({ card, change }: Change & CardProps) {
  const { say, money } = useWords();
  const inherited = card.gift
    ? undefined
    : card.details.find(({ about, people }) => about === "gift" && !people);
  return (
    <>
      <RecurringField
        about="gift"
        first={card.gift ?? { span: inherited?.span ?? "term" }}
        placeholder={inherited?.amount ? money(inherited.amount) : say("may.field.gift.none")}
        change={change}
      />
      {inherited && <Hint>{say("may.field.gift.inherited")}</Hint>}
    </>
  );
}

interface RecurringProps extends Change {
  readonly about: "share" | "gift";
  readonly first: Recurring;
  readonly placeholder: string;
}

function RecurringField({ about, first, placeholder, change }: RecurringProps) {
  const { say, optionsOf } = useWords();
  const [value, setValue] = useState(first);
  const set = (part: Partial<Recurring>): void => {
    setValue({ ...value, ...part });
    // A period alone must not remove amounts that the field cannot show.
    if ("amount" in part || value.amount !== undefined) change({ ...value, ...part });
  };
  return (
    <div className={classes.recurring}>
      <MoneyInput
        label={say(`may.field.${about}`)}
        placeholder={placeholder}
        first={first.amount}
        onAmount={(amount) => set({ amount })}
      />
      <NativeSelectField
        aria-label={say(`may.field.${about}.span`)}
        data={optionsOf("may.quota", spans)}
        value={value.span}
        change={(span) => set({ span })}
      />
    </div>
  );
}
