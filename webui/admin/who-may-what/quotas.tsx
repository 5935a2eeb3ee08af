// Shows how much is left of the quota of a user, group, department or activity, with the form that sets it.
import { Button, Group, SimpleGrid, Skeleton, Stack } from "@mantine/core";
import type { QuotaView } from "../../../daemon/features/who-may-what/routes/quotas.ts";
import { useApiAction } from "../../shared/actions.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { SwitchField } from "../../shared/choices.tsx";
import { type Fields, useFields } from "../../shared/fields.ts";
import { type Bound, Form, FormFoot } from "../../shared/form.tsx";
import { MoneyInput } from "../../shared/money-input.tsx";
import { omitUndefined } from "../../shared/omit-undefined.ts";
import { useApi } from "../../shared/queries.ts";
import { QuotaBar } from "../../shared/quota-bar.tsx";
import { SelectField } from "../../shared/select-field.tsx";
import { Hint, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { EditableFact, Facts } from "../parts/facts.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { Section } from "../parts/section.tsx";
import { type QuotaOwnerProps, useQuotaLines } from "./quota-figures.tsx";
import { describeLimits } from "./quota-words.ts";
import { CountInput } from "../parts/count-input.tsx";
import { RadioField } from "../parts/radio-field.tsx";

export const quotaSpans = ["day", "week", "month", "term", "year"] as const;

/** Quota section for the page of a user, group, department or activity. */
export function QuotaSection({ kind, name }: QuotaOwnerProps) {
  const words = useWords();
  const { say } = words;
  const mayChange = usePermissions()("local.change");
  const { data: quotas } = useApi("GET /api/v1/quotas", { enabled: mayChange });
  const ownQuota = quotas?.quotas.find((quota) => quota.kind === kind && quota.name === name);
  return (
    <Section id="quota" title={say("quota.title")}>
      {kind === "group" ? <Hint>{say("quota.group.hint")}</Hint> : <QuotaUsage kind={kind} name={name} />}
      {mayChange && !quotas && <Skeleton h={120} />}
      {quotas && (
        <Facts>
          <EditableFact
            name={say("quota.own")}
            value={ownQuota ? `${describeLimits(words, ownQuota)} ${say(`may.quota.${ownQuota.span}`)}` : "–"}
            edit={(close) => (
              <QuotaForm
                key={ownQuota?.version ?? 0}
                kind={kind}
                name={name}
                quota={ownQuota}
                close={close}
              />
            )}
          />
        </Facts>
      )}
    </Section>
  );
}

function QuotaUsage({ kind, name }: QuotaOwnerProps) {
  const { say } = useWords();
  const mayChange = usePermissions()("local.change");
  const params = { kind, name };
  const lines = useQuotaLines(params);
  const reset = useApiAction("POST /api/v1/quotas/{kind}/{name}/reset", { params });
  if (!lines) return <Skeleton h={48} />;
  if (lines.length === 0) return <Hint>{say("quota.none")}</Hint>;
  return (
    <Stack gap="xs">
      {lines.map((line) => (
        <QuotaBar key={`${line.kind} ${line.name} ${line.unit}`} line={line} isOwn={line.kind === kind} />
      ))}
      {mayChange && lines.some((line) => line.kind === kind && line.used > 0) && (
        <Group>
          <ActionButton action={reset} size="xs">
            {say("quota.reset")}
          </ActionButton>
        </Group>
      )}
      <ProblemNotice error={reset.error} />
    </Stack>
  );
}

interface QuotaValues {
  readonly pages: number | undefined;
  readonly color: number | undefined;
  readonly amount: number | undefined;
  readonly span: (typeof quotaSpans)[number];
  readonly sheets: boolean;
  readonly pays: WhoPays;
  readonly appliesNow: boolean;
}

interface QuotaFormProps extends QuotaOwnerProps {
  readonly quota: QuotaView | undefined;
  readonly close: () => void;
}

function QuotaForm({ kind, name, quota, close }: QuotaFormProps) {
  const { say } = useWords();
  const form = useFields<QuotaValues>({
    pages: quota?.pages,
    color: quota?.color,
    amount: quota?.amount,
    span: quota?.span ?? "month",
    sheets: quota?.sheets ?? false,
    pays: quota?.beyond ?? "cap",
    appliesNow: false,
  });
  const { pages, color, amount, span, sheets, pays, appliesNow } = form.values;
  const params = { kind, name };
  const save = useApiAction(
    "PUT /api/v1/quotas/{kind}/{name}",
    {
      params,
      body: {
        ...omitUndefined({ pages, color, amount }),
        span,
        sheets,
        ...(pays === "cap" ? {} : { offered: true, beyond: pays }),
        now: appliesNow,
        version: quota?.version ?? 0,
      },
    },
    close,
  );
  const remove = useApiAction("DELETE /api/v1/quotas/{kind}/{name}", { params }, close);
  const isEmpty = pages === undefined && color === undefined && amount === undefined;
  return (
    <Form action={save} isReady={!isEmpty} gap="sm">
      <QuotaLimitFields form={form} />
      <WhoPaysChoice {...form.bind("pays")} />
      <SwitchField label={say("quota.sheets")} {...form.bind("sheets")} />
      {quota && <SwitchField label={say("quota.now")} {...form.bind("appliesNow")} />}
      <FormFoot label={say("quota.set")} variant="default" otherError={remove.error}>
        <Button variant="subtle" onClick={close}>
          {say("page.cancel")}
        </Button>
        {quota && (
          <ActionButton action={remove} variant="subtle" color="red">
            {say("quota.remove")}
          </ActionButton>
        )}
      </FormFoot>
    </Form>
  );
}

/** Fields for the limits of a quota and the period that they apply to. */
function QuotaLimitFields({ form }: { readonly form: Fields<QuotaValues> }) {
  const { say } = useWords();
  const { amount } = form.values;
  return (
    <SimpleGrid type="container" cols={{ base: 1, "340px": 2 }} spacing="sm">
      <CountInput label={say("quota.pages")} {...form.bind("pages")} />
      <CountInput label={say("quota.color")} {...form.bind("color")} />
      <MoneyInput
        label={say("quota.amount")}
        {...omitUndefined({ first: amount })}
        onAmount={form.set("amount")}
      />
      <SelectField
        label={say("quota.span")}
        data={quotaSpans.map((value) => ({ value, label: say(`quota.span.${value}`) }))}
        {...form.bind("span")}
      />
    </SimpleGrid>
  );
}

/** `cap`: the quota offers nothing. The other choices say what happens beyond what it offers. */
const whoPaysChoices = ["cap", "refuse", "credit"] as const;
export type WhoPays = (typeof whoPaysChoices)[number];

export function WhoPaysChoice(field: Bound<WhoPays>) {
  const { say } = useWords();
  return (
    <RadioField
      label={say("quota.pays")}
      values={whoPaysChoices}
      labelOf={(each) => say(`quota.pays.${each}`)}
      {...field}
    />
  );
}
