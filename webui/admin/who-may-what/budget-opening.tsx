// The two ways to a budget, anew or from a quota of money, and the section that offers them on the page of a
// department or an activity.
import { Button, Group, Text } from "@mantine/core";
import { useState } from "react";
import { useLocation } from "wouter";
import type {
  BudgetView,
  ConvertibleQuotaView,
} from "../../../daemon/features/who-may-what/routes/budgets.ts";
import { foldForSearch } from "../../../daemon/words/index.ts";
import { useApiAction } from "../../shared/actions.ts";
import { BudgetBalance, describeShare } from "../../shared/budget-balance.tsx";
import { ActionButton } from "../../shared/buttons.tsx";
import { toSearch } from "../../shared/limits.ts";
import { useApi } from "../../shared/queries.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";
import { budgetUrl } from "../parts/urls.ts";
import { isValidShare, proposedShare, ShareFields, type ShareValue } from "./share-fields.tsx";
import { PageLink } from "../../shared/links.tsx";

type Owner = Pick<BudgetView, "kind" | "name">;

export function OpenBudgetButton({ kind, name }: Owner) {
  const words = useWords();
  const { say } = words;
  const [, navigate] = useLocation();
  const school = useApi("GET /api/v1/school");
  const isClass = kind === "department" && school.data?.pupils?.departments.includes(name);
  const [edited, setEdited] = useState<ShareValue>();
  const proposed = isClass ? proposedShare : null;
  const share = edited === undefined ? proposed : edited;
  const save = useApiAction(
    "PATCH /api/v1/budgets/{kind}/{name}",
    { params: { kind, name }, body: { pays: true, share, version: 0 } },
    ({ purse }) => navigate(budgetUrl(purse)),
  );
  return (
    <>
      <Text size="sm">{say("budget.open.effect")}</Text>
      {edited === undefined ? (
        <Text size="sm">{describeShare(words, share)}</Text>
      ) : (
        <ShareFields value={edited} change={setEdited} />
      )}
      <Group>
        <ActionButton action={save} disabled={school.isLoading || !isValidShare(share)}>
          {say("budget.open.go")}
        </ActionButton>
        {edited === undefined && (
          <Button variant="subtle" onClick={() => setEdited(proposedShare)}>
            {say("budget.share.set")}
          </Button>
        )}
      </Group>
      <ProblemNotice error={save.error} />
    </>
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
        {quota ? <ConvertOffer quota={quota} /> : <OpenBudgetButton kind={kind} name={name} />}
      </Section>
    </Allowed>
  );
}
