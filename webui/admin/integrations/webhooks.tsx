// Webhooks: receivers of events, their state and last deliveries.
import { Alert, Button, Checkbox, Group, Stack, Text, TextInput } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { WebhookView } from "../../../daemon/features/integrations/routes/webhooks.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { State, ProblemNotice } from "../../shared/states.tsx";
import { When } from "../../shared/when.tsx";
import { useWords } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Section } from "../parts/section.tsx";

const topics = ["jobs", "money"] as const;
type Topic = (typeof topics)[number];

export function Webhooks() {
  const { say } = useWords();
  const { data, error, refetch } = useQuery({
    queryKey: ["webhooks"],
    queryFn: () => ask("GET /api/v1/webhooks"),
    refetchInterval: 5_000,
  });
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say("admin.page.webhooks")} hint={say("hook.hint")} />
      <Stack>
        <NewWebhook />
        {data?.webhooks.length === 0 && <Text c="dimmed">{say("hook.none")}</Text>}
        {data?.webhooks.map((hook) => (
          <Receiver key={hook.id} hook={hook} />
        ))}
      </Stack>
    </>
  );
}

function NewWebhook() {
  const { say } = useWords();
  const [url, setUrl] = useState("");
  const [chosen, choose] = useState<readonly Topic[]>(topics);
  const add = useAct(
    () => ask("POST /api/v1/webhooks", { body: { url: url.trim(), topics: [...chosen] } }),
    () => setUrl(""),
  );
  return (
    <Section title={say("hook.new")}>
      <TextInput
        label={say("hook.url")}
        description={say("hook.url.hint")}
        placeholder="https://intranet.school.example/events"
        value={url}
        maxLength={500}
        onChange={(event) => setUrl(event.currentTarget.value)}
      />
      <Checkbox.Group
        label={say("hook.topics")}
        value={[...chosen]}
        onChange={(all) => choose(topics.filter((each) => all.includes(each)))}
      >
        <Group mt="xs">
          {topics.map((topic) => (
            <Checkbox key={topic} value={topic} label={say(`hook.topic.${topic}`)} />
          ))}
        </Group>
      </Checkbox.Group>
      <Group>
        <Button
          loading={add.isPending}
          disabled={url.trim() === "" || chosen.length === 0}
          onClick={() => add.mutate()}
        >
          {say("hook.add")}
        </Button>
      </Group>
      {add.data && (
        <Alert color="teal" icon={<IconKey aria-hidden />} title={say("hook.made")} role="status">
          <Copied label={say("hook.made.hint")} value={add.data.secret} />
        </Alert>
      )}
      <ProblemNotice error={add.error} />
    </Section>
  );
}

function Receiver({ hook }: { readonly hook: WebhookView }) {
  const { say, moment } = useWords();
  const params = { hook: hook.id };
  const send = useAct((delivery: string | undefined) =>
    ask("POST /api/v1/webhooks/{hook}/send", { params, body: delivery === undefined ? {} : { delivery } }),
  );
  const remove = useAct(() => ask("DELETE /api/v1/webhooks/{hook}", { params }));
  const { failure, last } = hook;
  const whyOf = ({ status, problem }: { readonly status?: number; readonly problem?: string }): string =>
    status !== undefined
      ? `HTTP ${status}`
      : problem === undefined
        ? say("hook.no-answer")
        : say("hook.no-answer.why", { problem });
  return (
    <Section
      title={hook.url}
      aside={
        <State tone={failure ? "needs" : "ready"}>
          {failure ? say("hook.no-delivery") : say("hook.works")}
        </State>
      }
    >
      <Text size="sm" c="dimmed">
        {hook.topics.map((topic) => say(`hook.topic.${topic}`)).join(" · ")}
      </Text>
      {failure && (
        <Text>
          {say("hook.fails", { at: moment(failure.since), why: whyOf(failure), next: moment(failure.next) })}
        </Text>
      )}
      <Group>
        <Button size="xs" variant="default" loading={send.isPending} onClick={() => send.mutate(undefined)}>
          {say("hook.test")}
        </Button>
        <Button
          size="xs"
          variant="default"
          c="var(--quoin-danger)"
          loading={remove.isPending}
          onClick={() => remove.mutate()}
        >
          {say("hook.remove")}
        </Button>
        {send.data && (
          <Text size="sm" role="status">
            {send.data.taken
              ? say("hook.taken", { status: send.data.status ?? "" })
              : say("hook.not-taken", { why: whyOf(send.data) })}
          </Text>
        )}
      </Group>
      {last.length > 0 && <Text fw={550}>{say("hook.last")}</Text>}
      {last.map(({ id, type, at, status }) => (
        <Group key={id} justify="space-between" gap="xs">
          <Group gap="xs">
            <code>{type}</code>
            <When at={at} />
            <Text c="dimmed">HTTP {status}</Text>
          </Group>
          <Button
            size="xs"
            variant="subtle"
            loading={send.isPending && send.variables === id}
            onClick={() => send.mutate(id)}
          >
            {say("hook.again")}
          </Button>
        </Group>
      ))}
      <ProblemNotice error={send.error ?? remove.error} />
    </Section>
  );
}
