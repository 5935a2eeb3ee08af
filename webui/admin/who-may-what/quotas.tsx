// Shows how much is left of the quota of a user, group, department or activity, with the form that sets it.
import { Group, Skeleton, Stack } from "@mantine/core";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { QuotaBar } from "#shared/money/quota-bar.tsx";
import { useApi } from "#shared/queries.ts";
import { defined } from "#words/defined.ts";
import { describeLimits } from "#words/printing/print-terms.ts";
import { EditableFact, Facts } from "../parts/facts.tsx";
import { Section } from "../parts/frame/section.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { CloseContext } from "./cards/sentence.tsx";
import { type QuotaOwnerProps, useQuotaLines } from "./quota-figures.tsx";
import { QuotaForm } from "./quota-form.tsx";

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
              <CloseContext value={close}>
                <QuotaForm isDeferred owner={{ kind, name, ...defined({ quota: ownQuota }) }} />
              </CloseContext>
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
