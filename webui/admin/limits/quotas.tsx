// Quota of a person, a group, a department or an activity: what is left, and the form that sets it.
import {
  Button,
  Group,
  NumberInput,
  Progress,
  Select,
  SimpleGrid,
  Skeleton,
  Stack,
  Switch,
  Text,
} from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { QuotaLineView, QuotaView } from "../../../daemon/features/limits/routes/quotas.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";

export const spans = ["day", "week", "month", "term", "year"] as const;

export interface QuotaOwnerProps {
  readonly kind: QuotaView["kind"];
  /** Login of a person, name of the others. */
  readonly name: string;
}

/** Panel for the page of the quota's owner. */
export function Quotas({ kind, name }: QuotaOwnerProps) {
  const { say } = useWords();
  const mayChange = usePermissions()("prices.change");
  const { data: quotas } = useQuery({
    queryKey: ["quotas"],
    queryFn: () => ask("GET /api/v1/quotas"),
    enabled: mayChange,
  });
  const own = quotas?.quotas.find((quota) => quota.kind === kind && quota.name === name);
  return (
    <Section id="quota" title={say("quota.title")}>
      {kind === "group" ? (
        <Text size="sm" c="dimmed">
          {say("quota.group.hint")}
        </Text>
      ) : (
        <Lines kind={kind} name={name} />
      )}
      {mayChange && !quotas && <Skeleton h={120} />}
      {quotas && <QuotaForm key={own?.version ?? 0} kind={kind} name={name} quota={own} />}
    </Section>
  );
}

function Lines({ kind, name }: QuotaOwnerProps) {
  const { say } = useWords();
  const mayChange = usePermissions()("prices.change");
  const params = { kind, name };
  const { data } = useQuery({
    queryKey: ["quota", kind, name],
    queryFn: () => ask("GET /api/v1/quotas/{kind}/{name}", { params }),
  });
  const { mutate, error, isPending } = useAct(() =>
    ask("POST /api/v1/quotas/{kind}/{name}/reset", { params }),
  );
  if (!data) return <Skeleton h={48} />;
  if (data.lines.length === 0)
    return (
      <Text size="sm" c="dimmed">
        {say("quota.none")}
      </Text>
    );
  return (
    <Stack gap="xs">
      {data.lines.map((line) => (
        <QuotaBar key={`${line.kind} ${line.name} ${line.unit}`} line={line} isOwn={line.kind === kind} />
      ))}
      {mayChange && data.lines.some((line) => line.kind === kind && line.used > 0) && (
        <Group>
          <Button size="xs" variant="default" loading={isPending} onClick={() => mutate()}>
            {say("quota.reset")}
          </Button>
        </Group>
      )}
      <ProblemNotice error={error} />
    </Stack>
  );
}

/** One limit as a bar, with what is left of it. */
export function QuotaBar({ line, isOwn }: { readonly line: QuotaLineView; readonly isOwn: boolean }) {
  const { say, money, language, count } = useWords();
  const amount = (n: number): string => (line.unit === "amount" ? money(n) : count(n));
  const label = say(`quota.unit.${line.unit}`);
  const share = line.limit === 0 ? 100 : Math.min(100, (100 * (line.limit - line.left)) / line.limit);
  return (
    <div>
      <Group justify="space-between" gap="xs">
        <Text size="sm" fw={550}>
          {isOwn ? label : `${line.name} · ${label}`}
        </Text>
        <Text size="sm" className="figures">
          {say("quota.left", { left: amount(line.left), limit: amount(line.limit) })}
        </Text>
      </Group>
      <Progress my={4} value={share} color={line.left === 0 ? "red" : "teal"} aria-label={label} />
      <Text size="xs" c="dimmed">
        {[
          say("quota.next", { day: formatDay(language, Date.parse(line.next), "UTC") }),
          ...line.aside.map(({ box, amount: n, cutOff }) =>
            say(cutOff ? "quota.aside.cut-off" : "quota.aside", { amount: amount(n), box }),
          ),
        ].join(" · ")}
      </Text>
    </div>
  );
}

function QuotaForm({ kind, name, quota }: QuotaOwnerProps & { readonly quota: QuotaView | undefined }) {
  const { say } = useWords();
  const [pages, setPages] = useState(quota?.pages);
  const [color, setColor] = useState(quota?.color);
  const [amount, setAmount] = useState(quota?.amount);
  const [span, setSpan] = useState<QuotaView["span"]>(quota?.span ?? "month");
  const [sheets, setSheets] = useState(quota?.sheets ?? false);
  const [now, setNow] = useState(false);
  const params = { kind, name };
  const { mutate, error, isPending } = useAct(() =>
    ask("PUT /api/v1/quotas/{kind}/{name}", {
      params,
      body: {
        ...defined({ pages, color, amount }),
        span,
        sheets,
        now,
        version: quota?.version ?? 0,
      },
    }),
  );
  const removing = useAct(() => ask("DELETE /api/v1/quotas/{kind}/{name}", { params }));
  const isEmpty = pages === undefined && color === undefined && amount === undefined;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (!isEmpty) mutate();
      }}
    >
      <Stack gap="sm">
        <SimpleGrid type="container" cols={{ base: 1, "340px": 2 }} spacing="sm">
          <Count label={say("quota.pages")} value={pages} change={setPages} />
          <Count label={say("quota.color")} value={color} change={setColor} />
          <MoneyInput label={say("quota.amount")} {...defined({ first: amount })} onAmount={setAmount} />
          <Select
            label={say("quota.span")}
            value={span}
            allowDeselect={false}
            data={spans.map((value) => ({ value, label: say(`quota.span.${value}`) }))}
            onChange={(value) => setSpan(spans.find((each) => each === value) ?? span)}
          />
        </SimpleGrid>
        <Switch
          label={say("quota.sheets")}
          checked={sheets}
          onChange={(event) => setSheets(event.currentTarget.checked)}
        />
        {quota && (
          <Switch
            label={say("quota.now")}
            checked={now}
            onChange={(event) => setNow(event.currentTarget.checked)}
          />
        )}
        <ProblemNotice error={error ?? removing.error} />
        <Group>
          <Button type="submit" variant="default" loading={isPending} disabled={isEmpty}>
            {say("quota.set")}
          </Button>
          {quota && (
            <Button
              variant="subtle"
              color="red"
              loading={removing.isPending}
              onClick={() => removing.mutate()}
            >
              {say("quota.remove")}
            </Button>
          )}
        </Group>
      </Stack>
    </form>
  );
}

interface CountProps {
  readonly label: string;
  readonly value: number | undefined;
  readonly change: (value: number | undefined) => void;
}

const Count = ({ label, value, change }: CountProps) => (
  <NumberInput
    label={label}
    value={value ?? ""}
    onChange={(typed) => change(typeof typed === "number" ? typed : undefined)}
    min={0}
    max={1_000_000}
    allowDecimal={false}
  />
);
