// A budget's members, who spent what, and its last movements. The console and the head's page show the same.
import { ActionIcon, Box, Button, Group, Stack, Text, Title } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { IconX } from "@tabler/icons-react";
import { type ComponentType, type ReactNode, useState } from "react";
import type { BudgetUseView } from "#features/who-may-what/routes/budget-members.ts";
import type { BudgetView } from "#features/who-may-what/routes/budgets.ts";
import { formatPeriod } from "#words/periods.ts";
import { formatRecent } from "#words/recent.ts";
import { useAction } from "../actions.ts";
import { callApi } from "../api.ts";
import { type Bound, Form, SubmitButton, TextField } from "../forms/form.tsx";
import { useWords, useZone } from "../languages/words.tsx";
import { Hint, ProblemNotice } from "../layout/states.tsx";
import { SteadyRows } from "../layout/steady-rows.tsx";
import { maxLengthOf } from "../limits.ts";
import { PeriodPicker, usePeriodChoice } from "../period-picker.tsx";
import { useApi } from "../queries.ts";
import { describeShare } from "./budget-balance.tsx";

interface Props {
  readonly budget: BudgetView;
  /** The routes of an operator, or those of the budget's head. */
  readonly routes: "/api/v1/budgets" | "/api/v1/me/budgets";
  readonly mayChangeMembers: boolean;
}

interface SpendersProps extends Pick<Props, "budget" | "routes"> {
  /** What is shown until another period is chosen. */
  readonly use: BudgetUseView;
}

export const useBudgetUse = ({ kind, name }: BudgetView, routes: Props["routes"]) =>
  useApi(`GET ${routes}/{kind}/{name}/use`, { params: { kind, name } });

export function BudgetSpenders({ budget: { kind, name }, routes, use }: SpendersProps) {
  const { say, money, language } = useWords();
  const { days, picker } = usePeriodChoice();
  const { data = use, error } = useApi(`GET ${routes}/{kind}/{name}/use`, {
    params: { kind, name },
    query: days,
    enabled: days.from !== undefined,
    keepsPrevious: true,
  });
  const { spenders } = data;
  const period = { from: data.since, to: data.until };
  const total = spenders.reduce((sum, { amount }) => sum + amount, 0);
  return (
    <Part title={say("budget.spenders.period", { period: formatPeriod(language, period) })}>
      <div>
        <PeriodPicker period={period} {...picker} />
      </div>
      <ProblemNotice error={error} />
      {spenders.length === 0 && <Text size="sm">{say("budget.spenders.none")}</Text>}
      {spenders.map(({ name = say("budget.somebody"), amount }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two people may have one name
        <Line key={index} label={name} value={money(amount)} />
      ))}
      {spenders.length > 1 && <Line label={say("report.total")} value={<b>{money(total)}</b>} />}
    </Part>
  );
}

export function BudgetUse(props: Props) {
  const { say, money, language } = useWords();
  const zone = useZone();
  const { data, error } = useBudgetUse(props.budget, props.routes);
  if (!data) return <ProblemNotice error={error} />;
  const { movements } = data;
  const somebody = say("budget.somebody");
  return (
    <>
      <BudgetSpenders {...props} use={data} />
      <BudgetMembers {...props} use={data} />
      {movements.length > 0 && (
        <Part title={say("budget.movements")}>
          {movements.map(({ id, at, kind: what, name: person = somebody, amount }) => (
            <Line
              key={id}
              label={what === "charge" ? person : say(`budget.movement.${what}`, { name: person })}
              note={formatRecent(language, at, Math.max(Date.now(), at), zone)}
              value={money(amount)}
            />
          ))}
        </Part>
      )}
    </>
  );
}

const Part = ({ title, children }: { readonly title: string; readonly children: ReactNode }) => (
  <Stack component="section" gap={6} aria-label={title}>
    <Title order={2} size="h5">
      {title}
    </Title>
    {children}
  </Stack>
);

const Line = ({
  label,
  note,
  value,
}: {
  readonly label: string;
  readonly note?: string;
  readonly value: ReactNode;
}) => (
  <Group justify="space-between" wrap="nowrap" gap="xs">
    <Text size="sm" className="wraps">
      <bdi>{label}</bdi> <Hint span>{note}</Hint>
    </Text>
    <Text component="div" size="sm" className="figures" flex="none">
      {value}
    </Text>
  </Group>
);

/** The number of members shown at first, so that the form below them stays within reach. */
const firstMemberCount = 40;

/** Searches at the box, which also finds the members that its first answer left out. */
function useMemberSearch({ kind, name }: BudgetView, routes: Props["routes"], typed: string) {
  const [search] = useDebouncedValue(typed.trim(), 250);
  const { data, error } = useApi(`GET ${routes}/{kind}/{name}/use`, {
    params: { kind, name },
    query: { search },
    isAbortable: true,
    enabled: search !== "",
    keepsPrevious: true,
  });
  return { found: search === "" ? undefined : data, error };
}

type Member = BudgetUseView["members"][number];

interface MembersProps extends Props {
  readonly use: BudgetUseView;
  /** Says what removing a member changes, and resolves to whether it is still wanted. */
  readonly confirmRemoval?: (member: Member) => Promise<unknown>;
  /** The box's undo of a removal, which only operators have. A head adds the member again. */
  readonly undoOf?: (answer: object) => (() => Promise<void>) | undefined;
  /** The console's picker. A head may not search among people, and types a login. */
  readonly PersonPicker?: ComponentType<{
    readonly label: string;
    readonly "aria-required": boolean;
    readonly chosen: string | undefined;
    readonly choose: (login: string | undefined) => void;
  }>;
}

function NewMemberField({
  PersonPicker,
  value,
  change,
}: { readonly PersonPicker: MembersProps["PersonPicker"] } & Bound<string>) {
  const { say } = useWords();
  return (
    <Box flex={1}>
      {PersonPicker ? (
        <PersonPicker
          label={say("budget.member.new")}
          aria-required
          chosen={value || undefined}
          choose={(login = "") => change(login)}
        />
      ) : (
        <TextField
          label={say("budget.member.login")}
          aria-required
          data-path="login"
          value={value}
          change={change}
          isVerbatim
        />
      )}
    </Box>
  );
}

export function BudgetMembers({
  budget,
  routes,
  mayChangeMembers,
  use,
  confirmRemoval,
  undoOf,
  PersonPicker,
}: MembersProps) {
  const words = useWords();
  const { say, money } = words;
  const [typed, setTyped] = useState("");
  const [showsAll, setShowsAll] = useState(false);
  const [search, setSearch] = useState("");
  const { found, error } = useMemberSearch(budget, routes, search);
  const { members, hasMoreMembers } = found ?? use;
  const shown = showsAll ? members : members.slice(0, firstMemberCount);
  const send = (method: "PUT" | "DELETE", login: string) =>
    callApi(`${method} ${routes}/{kind}/{name}/members/{login}`, {
      params: { kind: budget.kind, name: budget.name, login },
    });
  const add = useAction((login: string) => send("PUT", login), {
    onSuccess: () => setTyped(""),
    toast: ({ userName }, login) =>
      say("budget.member.added", { login: userName ?? login, name: budget.title }),
  });
  const remove = useAction(({ login }: Member) => send("DELETE", login), {
    toast: (answer, { login, name }) => ({
      sentence: say("budget.member.removed", { login: name, name: budget.title }),
      undo: undoOf ? undoOf(answer) : () => add.mutateAsync(login),
    }),
  });
  const ask = useAction(async (member: Member) => (confirmRemoval ? confirmRemoval(member) : true), {
    onSuccess: (isWanted, member) => isWanted && remove.mutate(member),
    refetch: false,
  });
  return (
    <Part title={say("budget.members")}>
      {budget.share && <Hint>{describeShare(words, budget.share)}</Hint>}
      {(search !== "" || use.hasMoreMembers || use.members.length > firstMemberCount) && (
        <TextField
          type="search"
          aria-label={say("budget.members.search")}
          placeholder={say("budget.members.search")}
          maxLength={maxLengthOf("GET /api/v1/me/budgets/{kind}/{name}/use", "search")}
          value={search}
          change={setSearch}
        />
      )}
      {members.length === 0 && <Text size="sm">{say(found ? "table.none" : "budget.members.none")}</Text>}
      <SteadyRows>
        {shown.map(({ login, name, share }) => (
          <Line
            key={login}
            label={name}
            note={[
              name !== login && login,
              share && say("budget.share.left", { left: money(share.left), amount: money(share.amount) }),
            ]
              .filter(Boolean)
              .join(" · ")}
            value={
              mayChangeMembers && (
                <ActionIcon
                  variant="subtle"
                  color="gray"
                  size={40}
                  aria-label={say("budget.member.remove", { name })}
                  title={say("budget.member.remove", { name })}
                  disabled={ask.isPending || remove.isPending}
                  onClick={() => ask.mutate({ login, name })}
                >
                  <IconX size={18} aria-hidden />
                </ActionIcon>
              )
            }
          />
        ))}
      </SteadyRows>
      {shown.length < members.length ? (
        <Button variant="default" mx="auto" onClick={() => setShowsAll(true)}>
          {say("page.more")}
        </Button>
      ) : (
        hasMoreMembers && <Text size="sm">{say("budget.members.more")}</Text>
      )}
      {mayChangeMembers && (
        <Form
          record={budget.purse}
          action={add}
          isReady={typed.trim() !== ""}
          onSubmit={() => add.mutate(typed.trim())}
        >
          <Group align="flex-end" wrap="nowrap" gap="xs">
            <NewMemberField PersonPicker={PersonPicker} value={typed} change={setTyped} />
            <SubmitButton variant="default">{say("budget.member.add")}</SubmitButton>
          </Group>
        </Form>
      )}
      <ProblemNotice error={add.error ?? ask.error ?? remove.error ?? error} />
    </Part>
  );
}
