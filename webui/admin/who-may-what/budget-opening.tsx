// The two ways to a budget, anew or from a quota of money, and the section that offers them on the page of a
// department or an activity.

import { Group, Text } from "@mantine/core";
import { useState } from "react";
import type { BudgetView, ConvertibleQuotaView } from "#features/who-may-what/routes/budgets.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { toSearch } from "#shared/limits.ts";
import { PageLink } from "#shared/links.tsx";
import { BudgetBalance } from "#shared/money/budget-balance.tsx";
import { useApi } from "#shared/queries.ts";
import { foldForSearch, includesGroup } from "#words/index.ts";
import { Section } from "../parts/frame/section.tsx";
import { MultiSelectField } from "../parts/inputs/list-fields.tsx";
import { Allowed, useIsInReach } from "../parts/permissions.tsx";
import { useSchoolGroups } from "../parts/school-groups.ts";
import { budgetUrl } from "../parts/urls.ts";
import { OpenActivityBudget } from "./activity-budget.tsx";
import { everybody } from "./cards/overview.ts";
import { labelOpening, NewBudgetsTable, useNewBudgets } from "./new-budgets.tsx";
import { isValidShare, proposedShare, ShareFields, type ShareValue } from "./share-fields.tsx";

type Owner = Pick<BudgetView, "kind" | "name">;

/** Lists the groups that a budget may be opened for, which are not those that pay from their credit. */
function useBudgetGroups(only: string | undefined) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/limits/overview", {
    query: { limit: 0 },
    meta: { isCostly: () => true },
  });
  const school = useSchoolGroups();
  if (!data?.outline || !school) return undefined;
  const groups = data.outline.groups.filter(({ name }) => name !== everybody);
  const options = [
    ...(groups.some(({ prepays }) => prepays)
      ? []
      : [{ value: everybody, label: say("budget.new.everybody") }]),
    ...groups.flatMap(({ name, title, prepays }) => (prepays ? [] : { value: name, label: title })),
  ];
  const onBudgets = groups.flatMap(({ name, payer }) => (payer?.pays === "department" ? name : []));
  // Departments are classes where the place has said that its pupils print on their budgets.
  const inClasses = onBudgets.filter((name) => includesGroup(school.pupils?.groups, name));
  const isClass = inClasses.length > 0 && school.pupils?.departments.includes(only ?? "");
  const others = onBudgets.filter((name) => !inClasses.includes(name));
  return { options, inClasses, proposed: isClass || others.length === 0 ? inClasses : others };
}

interface DepartmentsProps {
  /** The one department to offer. */
  readonly only?: string;
  readonly done?: () => void;
}

export function OpenDepartmentBudgets({ only, done = () => undefined }: DepartmentsProps) {
  const words = useWords();
  const { say } = words;
  const isInReach = useIsInReach();
  const { options = [], inClasses = [], proposed = [] } = useBudgetGroups(only) ?? {};
  const [chosen, choose] = useState<string[]>();
  const groups = chosen ?? proposed;
  const [edited, setEdited] = useState<ShareValue>();
  const usualShare = groups.some((name) => inClasses.includes(name)) ? proposedShare : null;
  const share = edited === undefined ? usualShare : edited;
  const budgets = useNewBudgets({
    groups,
    includes: (name) =>
      foldForSearch(name) === foldForSearch(only ?? name) && isInReach({ department: name }),
    areTicked: only !== undefined,
  });
  const open = useAction(() => budgets.open(share), done);
  const label = labelOpening(words, budgets);
  return (
    <Form action={open} isReady={label !== undefined && budgets.isReady && isValidShare(share)}>
      <MultiSelectField
        label={say("budget.new.for")}
        description={say("budget.new.for.hint")}
        data={options}
        value={groups}
        onChange={(names) =>
          choose(names.at(-1) === everybody ? [everybody] : names.filter((name) => name !== everybody))
        }
        searchable
        limit={50}
      />
      {budgets.rows.length > 0 ? (
        <>
          <NewBudgetsTable budgets={budgets} title={say("budget.new.title")} />
          <ShareFields value={share} change={setEdited} />
          <FormFoot label={label ?? say("budget.open.go")} />
        </>
      ) : (
        groups.length > 0 && budgets.isReady && <Hint>{say("budget.new.none")}</Hint>
      )}
      <ProblemNotice error={budgets.error} />
    </Form>
  );
}

export function ConvertOffer({ quota }: { readonly quota: ConvertibleQuotaView }) {
  const { say, money } = useWords();
  const { kind, name, title, left, limit, span } = quota;
  const convert = useApiAction(
    "POST /api/v1/budgets/{kind}/{name}/from-quota",
    { params: { kind, name } },
    { toast: () => say("budget.converted", { name: title }) },
  );
  return (
    <>
      <Group justify="space-between" gap="xs">
        <Text size="sm">
          {say("budget.convert.offer", {
            name: title,
            left: money(left),
            limit: money(limit),
            period: say(`budget.each.${span}`),
          })}
        </Text>
        <ActionButton action={convert}>{say("budget.convert")}</ActionButton>
      </Group>
      <ProblemNotice error={convert.error} />
    </>
  );
}

export function UnitBudget({ kind, name }: Owner) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/budgets", { query: { search: toSearch(name) } });
  if (!data) return null;
  const isOwn = (other: Owner): boolean =>
    other.kind === kind && foldForSearch(other.name) === foldForSearch(name);
  const budget = data.budgets.find(isOwn);
  const quota = data.convertible.find(isOwn);
  if (budget)
    return (
      <Section title={say("budget.title")}>
        <BudgetBalance budget={budget} />
        <PageLink href={budgetUrl(budget.purse)}>{say("budget.manage")}</PageLink>
      </Section>
    );
  return (
    <Allowed to="local.change">
      <Section title={say("budget.title")}>
        {quota && <Text size="sm">{say("budget.convert.hint")}</Text>}
        {quota && <ConvertOffer quota={quota} />}
        {!quota &&
          (kind === "activity" ? <OpenActivityBudget only={name} /> : <OpenDepartmentBudgets only={name} />)}
      </Section>
    </Allowed>
  );
}
