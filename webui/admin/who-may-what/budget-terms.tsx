// The terms of a budget, each edited separately: who is in charge, for whom and when it pays, its refill, each member's
// share, its warning and its code.

import { Text } from "@mantine/core";
import { Fragment, type ReactNode } from "react";
import type { BudgetTerm, BudgetView } from "#features/who-may-what/routes/budgets.ts";
import { callApi } from "#shared/api.ts";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import { ComingDateField } from "#shared/forms/coming-date-field.tsx";
import { bindParts } from "#shared/forms/fields.ts";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { spans } from "#words/choices.ts";
import { Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { UnitsInput } from "../parts/inputs/unit-input.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { useReviewedSave } from "../parts/review/reviewed-save.ts";
import { saveUnitRoute } from "../parts/unit-kinds.ts";
import { useUnitNames } from "../parts/unit-names.ts";
import { ValueFact } from "../parts/value-fact.tsx";
import { isValidShare, ShareFields, type ShareValue } from "./share-fields.tsx";

const ways = ["never", "add", "fill-up"] as const;

interface RefillValues {
  readonly way: (typeof ways)[number];
  readonly span: (typeof spans)[number];
  readonly amount?: number | undefined;
  readonly ceiling?: number | undefined;
}

const toRefill = ({ way, span, amount = 0, ceiling }: RefillValues) =>
  way === "never"
    ? null
    : { way, span, amount, ...(way === "add" && ceiling !== undefined ? { ceiling } : {}) };

interface Props {
  readonly budget: BudgetView;
}

/** The terms that decide whether the budget pays, and for whom. */
const reviewedTerms: readonly BudgetTerm[] = ["lastDay", "pays", "groups"];

/** Returns a function that builds the props for editing and saving one term of the budget. */
function useSaving({ kind, name, title, version }: BudgetView) {
  const { say } = useWords();
  const mayChange = usePermissions()("local.change");
  const saveReviewed = useReviewedSave();
  const save = (term: BudgetTerm, value: unknown, seen: number): Promise<unknown> => {
    const route = "PATCH /api/v1/budgets/{kind}/{name}";
    const input = { params: { kind, name }, body: { [term]: value, version: seen } };
    return reviewedTerms.includes(term)
      ? saveReviewed(route, input, { act: say("consequences.change"), subject: title })
      : callApi(route, input);
  };
  return <Value,>(term: BudgetTerm, toBody: (value: Value) => unknown = (value) => value) => ({
    version,
    save: mayChange ? (value: Value, seen: number) => save(term, toBody(value), seen) : undefined,
  });
}

export function BudgetTerms({ budget }: Props) {
  const { say, money, calendarDay } = useWords();
  const saving = useSaving(budget);
  const editSwitch = (term: "pays" | "unlimited") => (
    <ValueFact<boolean>
      label={say(`budget.terms.${term}`)}
      value={budget[term]}
      format={(isOn) => say(isOn ? "fact.yes" : "fact.no")}
      {...saving<boolean>(term)}
    >
      {(bound) => <SwitchField label={say(`budget.terms.${term}`)} {...bound} />}
    </ValueFact>
  );
  // In the order of the page. A term that is not edited here has `null`.
  const editors: Record<BudgetTerm, ReactNode> = {
    groups: budget.kind === "department" && <GroupsFact budget={budget} />,
    refill: <RefillFact budget={budget} />,
    share: <ShareFact budget={budget} />,
    lastDay: (
      <ValueFact<string>
        label={say("budget.terms.lastDay")}
        value={budget.lastDay ?? ""}
        format={(day) => day && calendarDay(day)}
        {...saving<string>("lastDay", (day) => day || null)}
      >
        {(bound) => (
          <>
            <ComingDateField aria-label={say("budget.terms.lastDay")} {...bound} />
            <Hint>{say("budget.terms.lastDay.hint")}</Hint>
          </>
        )}
      </ValueFact>
    ),
    pays: editSwitch("pays"),
    unlimited: editSwitch("unlimited"),
    warnBelow: (
      <ValueFact<number | null>
        label={say("budget.terms.warn")}
        value={budget.warnBelow}
        format={(amount) => (amount === null ? "" : money(amount))}
        {...saving<number | null>("warnBelow")}
      >
        {({ change }) => (
          <MoneyInput
            aria-label={say("budget.terms.warn")}
            first={budget.warnBelow}
            onAmount={(amount) => change(amount ?? null)}
          />
        )}
      </ValueFact>
    ),
    code: (
      <ValueFact<string>
        label={say("budget.terms.code")}
        value={budget.code ?? ""}
        format={String}
        {...saving<string>("code")}
      >
        {(bound) => (
          <TextField
            aria-label={say("budget.terms.code")}
            {...bound}
            maxLength={maxLengthOf("PATCH /api/v1/budgets/{kind}/{name}", "code")}
          />
        )}
      </ValueFact>
    ),
  };
  return (
    <Section title={say("budget.terms")} isBare>
      <Facts>
        <HeadFact budget={budget} />
        {Object.entries(editors).map(([term, editor]) => (
          <Fragment key={term}>{editor}</Fragment>
        ))}
      </Facts>
    </Section>
  );
}

function HeadFact({ budget: { kind, name, title, manager = "", managerName = "", version } }: Props) {
  const { say } = useWords();
  const saveReviewed = useReviewedSave();
  const save = (login: string): Promise<boolean> =>
    saveReviewed(
      saveUnitRoute(kind),
      { params: { name }, body: { manager: login } },
      { act: say("consequences.change"), subject: title },
    );
  const mayChange = usePermissions()("local.change");
  return (
    <ValueFact<string>
      label={say("budget.manager")}
      value={manager}
      format={(login) => (login === manager ? managerName : login)}
      version={version}
      save={mayChange ? save : undefined}
    >
      {({ value: login, change }) => (
        <>
          <PersonSelect
            label={say("budget.manager")}
            chosen={login || undefined}
            choose={(chosen = "") => change(chosen)}
          />
          <Hint>{say("budget.manager.hint")}</Hint>
        </>
      )}
    </ValueFact>
  );
}

function GroupsFact({ budget }: Props) {
  const { say } = useWords();
  const { shownOf } = useUnitNames("group");
  const name = budget.title;
  const format = (groups: readonly string[] | null): string =>
    groups ? groups.map(shownOf).join(", ") || say("budget.groups.none") : say("budget.groups.all", { name });
  return (
    <ValueFact<readonly string[] | null>
      label={say("budget.groups")}
      value={budget.groups ?? null}
      format={format}
      {...useSaving(budget)<readonly string[] | null>("groups")}
    >
      {({ value: groups, change }) => (
        <>
          <SwitchField
            label={say("budget.groups.some", { name })}
            value={groups !== null}
            change={(isKept) => change(isKept ? [] : null)}
          />
          {groups && <UnitsInput kind="group" words={groups} change={change} />}
        </>
      )}
    </ValueFact>
  );
}

function ShareFact({ budget }: Props) {
  const { say, money } = useWords();
  return (
    <ValueFact<ShareValue>
      label={say("budget.share")}
      value={budget.share ?? null}
      format={(share) => (share ? `${money(share.amount)} ${say(`budget.each.${share.span}`)}` : "")}
      isValid={isValidShare}
      {...useSaving(budget)<ShareValue>("share")}
    >
      {(bound) => (
        <>
          <ShareFields {...bound} />
          {bound.value && !budget.share && <Text size="sm">{say("budget.share.first")}</Text>}
        </>
      )}
    </ValueFact>
  );
}

function RefillFact({ budget }: Props) {
  const { say, money } = useWords();
  const format = ({ way, span, amount = 0 }: RefillValues): string =>
    way === "never"
      ? say("budget.refill.never")
      : say(`budget.refill.says.${way}`, { amount: money(amount), period: say(`budget.each.${span}`) });
  return (
    <ValueFact<RefillValues>
      label={say("budget.refill")}
      value={budget.refill ?? { way: "never", span: "month" }}
      format={format}
      isValid={({ way, amount = 0 }) => way === "never" || amount > 0}
      {...useSaving(budget)("refill", toRefill)}
    >
      {({ value: values, change }) => (
        <>
          <RefillFields value={values} change={change} />
          {values.way !== "never" && !budget.refill && <Text size="sm">{say("budget.refill.first")}</Text>}
        </>
      )}
    </ValueFact>
  );
}

function RefillFields({ value: values, change }: Bound<RefillValues>) {
  const { say, optionsOf } = useWords();
  const { way, amount, ceiling } = values;
  const bind = bindParts(values, change);
  return (
    <>
      <NativeSelectField
        label={say("budget.refill")}
        {...bind("way")}
        data={optionsOf("budget.refill", ways)}
      />
      {way !== "never" && (
        <>
          <NativeSelectField
            label={say("budget.refill.span")}
            {...bind("span")}
            data={optionsOf("budget.each", spans)}
          />
          <MoneyInput
            label={say("budget.refill.amount")}
            first={amount}
            onAmount={(typed) => change({ ...values, amount: typed })}
          />
        </>
      )}
      {way === "add" && (
        <MoneyInput
          label={say("budget.refill.ceiling")}
          first={ceiling}
          onAmount={(typed) => change({ ...values, ceiling: typed })}
        />
      )}
    </>
  );
}
