// Page of large operations that await a second administrator's approval, and the thresholds above which
// approval is needed.
import { Button, Group, SimpleGrid, Stack, Text } from "@mantine/core";
import type { LargeActView } from "#features/integrations/routes/approvals.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, LoadError, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import { nameActor } from "#words/actors.ts";
import { Facts } from "../parts/facts.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { CountInput } from "../parts/inputs/count-input.tsx";
import { AtMainBox } from "../parts/main-box.tsx";

export function ApprovalsPage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/approvals", { refetchInterval: 5_000 });
  if (error && !data) return <LoadError error={error} />;
  return (
    <>
      <PageHead hint={say("approval.hint")} />
      <Stack>
        {data?.acts.length === 0 && <Text c="dimmed">{say("approval.none")}</Text>}
        <SteadyRows>
          {data?.acts.map((act) => (
            <ApprovalRequest key={act.id} act={act} />
          ))}
        </SteadyRows>
      </Stack>
    </>
  );
}

function ApprovalRequest({ act }: { readonly act: LargeActView }) {
  const { say, money, moment, language } = useWords();
  const isOwn = act.own === true;
  const decision = useApiAction("POST /api/v1/approvals/{act}", (approved: boolean) => ({
    params: { act: act.id },
    body: { approved },
  }));
  const size = [
    ...(act.subject === undefined ? [] : [act.subject]),
    ...(act.people > 0 ? [act.name ?? say("approval.people.n", { n: act.people })] : []),
    ...(act.amount === undefined || act.amount === 0 ? [] : [money(act.amount)]),
  ];
  return (
    <Section title={say(`approval.kind.${act.kind}`)}>
      {act.rule ? <Thresholds {...act.rule} /> : <Text fw={550}>{size.join(" · ")}</Text>}
      <Group gap={6}>
        <Text>{nameActor(language, act)} ·</Text>
        <RelativeTime at={act.at} />
      </Group>
      <Hint role="status">
        {act.state === "waiting" && isOwn
          ? say("approval.own", { at: moment(act.until) })
          : say(
              act.kind === "key" && act.state === "approved"
                ? "approval.repeat"
                : `approval.state.${act.state}`,
              { at: moment(act.until), judge: act.judgeName ?? act.judge ?? "" },
            )}
      </Hint>
      {act.state === "waiting" && (
        <Group>
          {!isOwn && (
            <Button loading={decision.isPending} onClick={() => decision.mutate(true)}>
              {say("approval.approve")}
            </Button>
          )}
          <Button variant="default" loading={decision.isPending} onClick={() => decision.mutate(false)}>
            {say(isOwn ? "approval.withdraw" : "approval.refuse")}
          </Button>
        </Group>
      )}
      <ProblemNotice error={decision.error} />
    </Section>
  );
}

/**
 * Shows the proposed amount of money and number of people above which an action needs approval. 0 means no
 * threshold.
 */
function Thresholds({ amount, people }: { readonly amount: number; readonly people: number }) {
  const { say, money, count } = useWords();
  const none = say("approval.no-limit");
  return (
    <Facts
      facts={[
        [say("approval.amount"), amount > 0 ? money(amount) : none],
        [say("approval.people"), people > 0 ? count(people) : none],
      ]}
    />
  );
}

export function ApprovalThresholds() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/approvals");
  return (
    <Section
      title={say("security.approvals")}
      id="approvals"
      aside={<PageLink href="/admin/approvals">{say("security.requests")}</PageLink>}
    >
      {data && <ThresholdForm key={`${data.rule.amount} ${data.rule.people}`} {...data.rule} />}
      <ProblemNotice error={error} />
    </Section>
  );
}

function ThresholdForm(saved: { readonly amount: number; readonly people: number }) {
  const { say } = useWords();
  const form = useFields({
    amount: saved.amount || undefined,
    people: saved.people || undefined,
  });
  const { amount, people } = form.values;
  const save = useApiAction("PUT /api/v1/approvals", {
    body: { amount: amount ?? 0, people: people ?? 0 },
  });
  // The box takes 0 for no limit, which is the opposite of what somebody who types it means.
  const describe = (name: "amount" | "people") => ({
    label: say(`approval.${name}`),
    placeholder: say("approval.no-limit"),
    error: form.values[name] === 0 && say("approval.zero"),
  });
  return (
    <Form action={save} isReady={amount !== 0 && people !== 0} gap="sm">
      <AtMainBox act="approval" />
      <SimpleGrid cols={{ base: 1, sm: 2 }}>
        <MoneyInput {...describe("amount")} first={amount} least={1} onAmount={form.set("amount")} />
        <CountInput {...describe("people")} value={people} change={form.set("people")} hideControls />
      </SimpleGrid>
      <Hint>{say("approval.rule.hint")}</Hint>
      <FormFoot label={say("approval.save")} variant="default" />
    </Form>
  );
}
