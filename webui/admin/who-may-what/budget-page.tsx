// Page of one budget: its balance, then its movements and members beside its terms.
import { Button, Menu, Stack, Text } from "@mantine/core";
import { IconArrowBackUp, IconCoins, IconPrinter } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import { useLocation, useParams } from "wouter";
import type { BudgetUseView } from "#features/who-may-what/routes/budget-members.ts";
import type { BudgetView } from "#features/who-may-what/routes/budgets.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { PendingPage, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { findBudgetWarning } from "#shared/money/budget-balance.tsx";
import { BudgetMembers, BudgetSpenders, useBudgetUse } from "#shared/money/budget-use.tsx";
import { useApi } from "#shared/queries.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import { RecordTabs } from "../parts/frame/tabs.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { Figure, Figures, MoreMenu, RecordColumns, RecordHead } from "../parts/record.tsx";
import { useReview, useReviewed } from "../parts/review/review.tsx";
import { undoOf } from "../parts/undo.ts";
import { RecentEvents, useUnitChanges } from "../parts/unit-events.tsx";
import { unitUrl } from "../parts/unit-kinds.ts";
import { BudgetTerms } from "./budget-terms.tsx";

const routes = "/api/v1/budgets";

interface Props {
  readonly budget: BudgetView;
}

export function BudgetPage() {
  const { say, language, currency } = useWords();
  const purse = decodeURIComponent(useParams<{ name: string }>().name);
  // An address that names no kind of budget means that of a department.
  const [kind, ...rest] = /^(department|activity):/.test(purse) ? purse.split(":") : ["department", purse];
  const params = { kind: kind as BudgetView["kind"], name: rest.join(":") };
  const { data: budget, error } = useApi("GET /api/v1/budgets/{kind}/{name}", { params });
  const warning = budget && findBudgetWarning(budget);
  return (
    <>
      <RecordHead
        crumbs={[
          { label: say("admin.page.budgets"), at: "/admin/budgets" },
          ...(budget ? [{ label: budget.title, at: unitUrl(budget.kind, budget.name) }] : []),
        ]}
        title={say("budget.title.of", { name: budget?.title ?? params.name })}
        state={
          warning && (
            <StatusBadge tone="needs" isPill>
              {say(warning)}
            </StatusBadge>
          )
        }
        subtitle={
          budget?.stopped
            ? refusalSentence(language, budget.stopped, currency)
            : budget && say(budget.pays ? "cli.budget.pays" : "cli.budget.pays-when-chosen")
        }
      >
        {budget && <BudgetActs budget={budget} />}
      </RecordHead>
      {!budget && <PendingPage error={error} />}
      {budget && <BudgetBody key={purse} budget={budget} />}
    </>
  );
}

function Members({ budget, use }: Props & { readonly use: BudgetUseView }) {
  const { say } = useWords();
  const mayChange = usePermissions()("local.change");
  const review = useReview();
  return (
    <BudgetMembers
      budget={budget}
      routes={routes}
      mayChangeMembers={mayChange}
      use={use}
      PersonPicker={PersonSelect}
      confirmRemoval={({ login, name }) =>
        review(
          "DELETE /api/v1/budgets/{kind}/{name}/members/{login}",
          { params: { kind: budget.kind, name: budget.name, login } },
          { act: say("may.remove"), subject: name },
        )
      }
      undoOf={undoOf}
    />
  );
}

const icons = { charge: IconPrinter, refund: IconArrowBackUp, allocation: IconCoins } as const;

function BudgetBody({ budget }: Props) {
  const { say, money, count, calendarDay } = useWords();
  const { data: use, error } = useBudgetUse(budget, routes);
  const changes = useUnitChanges(budget);
  const { balance, reserved, refill } = budget;
  const besideTerms = (panel: ReactNode) => (
    <RecordColumns side={<BudgetTerms budget={budget} />}>{panel}</RecordColumns>
  );
  const movements = (use?.movements ?? []).map(({ id, at, kind, name = say("budget.somebody"), amount }) => ({
    id,
    at,
    Icon: icons[kind],
    title: kind === "charge" ? name : say(`budget.movement.${kind}`, { name }),
    // A manual allocation also appears in the list of changes, which supplies its author and its reason.
    detail: changes
      .filter((change) => change.id === id)
      .map(({ title, detail }) => (
        <span key={id}>
          {title} {detail}
        </span>
      ))[0],
    end: amount > 0 ? `+${money(amount)}` : money(amount),
  }));
  return (
    <Stack>
      <Figures>
        <Figure name={say("budget.head.balance")} value={money(balance)}>
          {reserved > 0 ? say("portal.reserved", { amount: money(reserved) }) : undefined}
        </Figure>
        {use && (
          <Figure
            name={say("budget.spenders", { day: calendarDay(use.since) })}
            value={money(use.spenders.reduce((sum, { amount }) => sum + amount, 0))}
          />
        )}
        {use && (
          <Figure
            name={say("budget.members")}
            value={count(use.members.length) + (use.hasMoreMembers ? "+" : "")}
          />
        )}
        {refill?.next !== undefined && (
          <Figure name={say("budget.refill")} value={money(refill.amount)}>
            {say("budget.refill.next", { day: calendarDay(refill.next) })}
          </Figure>
        )}
      </Figures>
      <div>
        <ProblemNotice error={error} />
        <RecordTabs
          name={budget.title}
          tabs={[
            {
              key: "history",
              label: say("record.history"),
              panel: besideTerms(use && <RecentEvents events={[...changes, ...movements]} />),
            },
            {
              key: "members",
              label: say("budget.members"),
              panel: besideTerms(use && <Members budget={budget} use={use} />),
            },
            {
              key: "use",
              label: say("unit.use"),
              panel: besideTerms(use && <BudgetSpenders budget={budget} routes={routes} use={use} />),
            },
          ]}
        />
      </div>
    </Stack>
  );
}

type Allocation = "allocate" | "take-back";

function BudgetActs({ budget }: Props) {
  const { say } = useWords();
  const may = usePermissions();
  const [, navigate] = useLocation();
  const [act, setAct] = useState<Allocation>();
  const { kind, name, balance, reserved } = budget;
  const removal = useApiAction("DELETE /api/v1/budgets/{kind}/{name}", { params: { kind, name } }, () =>
    navigate("/admin/budgets"),
  );
  const remove = useReviewed(
    removal,
    "DELETE /api/v1/budgets/{kind}/{name}",
    { params: { kind, name } },
    { act: say("budget.remove"), subject: budget.title, stays: say("consequences.history") },
  );
  const mayTakeBack = may("money.correct") && balance > 0;
  const mayRemove = may("local.change") && balance === 0 && reserved === 0;
  const close = (): void => setAct(undefined);
  return (
    <>
      {may("money.correct") && <Button onClick={() => setAct("allocate")}>{say("budget.allocate")}</Button>}
      {(mayTakeBack || mayRemove) && (
        <MoreMenu>
          {mayTakeBack && (
            <Menu.Item onClick={() => setAct("take-back")}>{say("budget.take-back")}</Menu.Item>
          )}
          {mayRemove && (
            <Menu.Item c="var(--quoin-danger)" onClick={() => remove.mutate()}>
              {say("budget.remove")}
            </Menu.Item>
          )}
        </MoreMenu>
      )}
      <ProblemNotice error={remove.error} />
      <Aside title={act ? `${say(`budget.${act}`)} · ${budget.title}` : ""} close={close}>
        {act && <AllocationForm budget={budget} act={act} close={close} />}
      </Aside>
    </>
  );
}

function AllocationForm({
  budget,
  act,
  close,
}: Props & { readonly act: Allocation; readonly close: () => void }) {
  const { say, money } = useWords();
  const { kind, name, title, balance: before } = budget;
  const form = useFields({ amount: 0, reason: "" });
  const { amount, reason } = form.values;
  const signed = act === "allocate" ? amount : -amount;
  const allocate = useApiAction(
    "POST /api/v1/budgets/{kind}/{name}/allocations",
    (body: typeof form.values) => ({ params: { kind, name }, body }),
    {
      onSuccess: close,
      toast: ({ balance }) => {
        const facts = { name: title, amount: money(amount), balance: money(balance) };
        return say(signed > 0 ? "cli.budget.allocated" : "cli.budget.taken-back", facts);
      },
    },
  );
  const isReady = amount > 0 && reason.trim() !== "" && (act === "allocate" || amount <= before);
  return (
    <Form
      record={[budget.purse, act]}
      action={allocate}
      isReady={isReady}
      onSubmit={() => allocate.mutate({ amount: signed, reason: reason.trim() })}
      gap="sm"
    >
      <MoneyInput
        label={say("budget.amount")}
        required
        least={1}
        most={act === "allocate" ? undefined : before}
        onAmount={(typed = 0) => form.setFieldValue("amount", typed)}
        data-autofocus
      />
      <TextField label={say("budget.reason")} required {...form.bind("reason")} />
      {amount > 0 && (
        <Text className="figures">
          {say("person.credit.effect", { before: money(before), after: money(before + signed) })}
        </Text>
      )}
      <FormFoot label={say(`budget.${act}`)} />
    </Form>
  );
}
