// Webhooks: receivers of events, their state and last deliveries.

import { Button, Checkbox, Group, Stack, Text } from "@mantine/core";
import type { WebhookView } from "#features/integrations/routes/webhooks.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, LoadError, ProblemNotice, StatusBadge, SuccessAlert } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { AtMainBox, useIsElsewhere } from "../parts/main-box.tsx";

const topics = ["jobs", "money"] as const;

export function WebhooksPage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/webhooks", { refetchInterval: 5_000 });
  if (error && !data) return <LoadError error={error} />;
  return (
    <>
      <PageHead hint={say("hook.hint")} />
      <Stack>
        <NewWebhookForm />
        {data?.webhooks.length === 0 && <Text c="dimmed">{say("hook.none")}</Text>}
        {data?.webhooks.map((hook) => (
          <WebhookSection key={hook.id} hook={hook} />
        ))}
      </Stack>
    </>
  );
}

function NewWebhookForm() {
  const { say, labelled } = useWords();
  const form = useFields({ url: "", selectedTopics: [...topics] });
  const { url, selectedTopics } = form.values;
  const add = useApiAction(
    "POST /api/v1/webhooks",
    () => ({ body: { url: url.trim(), topics: topics.filter((each) => selectedTopics.includes(each)) } }),
    () => form.setValues({ url: "" }),
  );
  return (
    <Section title={say("hook.new")}>
      <Form action={add} isReady={url.trim() !== "" && selectedTopics.length > 0}>
        <TextField
          {...labelled("hook.url")}
          placeholder="https://intranet.site.example/events"
          aria-required
          data-no-draft
          {...form.bind("url")}
        />
        <Checkbox.Group label={say("hook.topics")} {...form.getInputProps("selectedTopics")}>
          <Group mt="xs">
            {topics.map((topic, i) => (
              <Checkbox
                {...mistakeOf(i === 0 && selectedTopics.length === 0 && say("mistake.options"))}
                key={topic}
                value={topic}
                label={say(`hook.topic.${topic}`)}
              />
            ))}
          </Group>
        </Checkbox.Group>
        <FormFoot label={say("hook.add")} />
      </Form>
      {add.data && (
        <SuccessAlert title={say("hook.made")}>
          <CopyField label={say("hook.made.hint")} value={add.data.secret} />
        </SuccessAlert>
      )}
    </Section>
  );
}

function WebhookSection({ hook }: { readonly hook: WebhookView }) {
  const { say, moment } = useWords();
  const params = { hook: hook.id };
  const send = useApiAction("POST /api/v1/webhooks/{hook}/send", (delivery: string | undefined) => ({
    params,
    body: delivery === undefined ? {} : { delivery },
  }));
  const remove = useApiAction("DELETE /api/v1/webhooks/{hook}", { params });
  const isElsewhere = useIsElsewhere()("webhook-test");
  const { failure, last } = hook;
  const describeFailure = ({
    status,
    problem,
    why,
  }: {
    status?: number;
    problem?: string;
    why?: string;
  }): string => why ?? (status === undefined ? (problem ?? say("hook.no-answer")) : `HTTP ${status}`);
  return (
    <Section
      title={hook.url}
      aside={
        <StatusBadge tone={failure ? "needs" : "ready"}>
          {failure ? say("hook.no-delivery") : say("hook.works")}
        </StatusBadge>
      }
    >
      <Hint>{hook.topics.map((topic) => say(`hook.topic.${topic}`)).join(" · ")}</Hint>
      {failure && (
        <Text>
          {say("hook.fails", {
            at: moment(failure.since),
            why: describeFailure(failure),
            next: moment(failure.next),
          })}
        </Text>
      )}
      <Group>
        <AtMainBox act="webhook-test">
          <Button size="xs" variant="default" loading={send.isPending} onClick={() => send.mutate(undefined)}>
            {say("hook.test")}
          </Button>
        </AtMainBox>
        <ActionButton action={remove} size="xs" c="var(--quoin-danger)">
          {say("hook.remove")}
        </ActionButton>
        {send.data && (
          <Text size="sm" role="status">
            {send.data.taken
              ? say("hook.taken", { status: send.data.status ?? "" })
              : say("hook.not-taken", { why: describeFailure(send.data) })}
          </Text>
        )}
      </Group>
      {last.length > 0 && <Text fw={550}>{say("hook.last")}</Text>}
      {last.map(({ id, type, at, status }) => (
        <Group key={id} justify="space-between" gap="xs">
          <Group gap="xs">
            <code>{type}</code>
            <RelativeTime at={at} />
            <Text c="dimmed">HTTP {status}</Text>
          </Group>
          {!isElsewhere && (
            <Button
              size="xs"
              variant="subtle"
              loading={send.isPending && send.variables === id}
              onClick={() => send.mutate(id)}
            >
              {say("hook.again")}
            </Button>
          )}
        </Group>
      ))}
      <ProblemNotice error={send.error ?? remove.error} />
    </Section>
  );
}
