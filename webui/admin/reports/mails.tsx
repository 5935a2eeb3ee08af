// Lists a report's mail subscriptions, with a form that adds one.
import { Button, Group, Select, SimpleGrid, Stack, Switch, TagsInput, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { ReportMailView } from "../../../daemon/features/reports/routes/report-mails.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import { SettingLink } from "../parts/setting-link.tsx";

const roles = ["administrator", "operator", "cashier", "technician", "auditor"] as const;

/** Converts between roles and their translated labels, for the recipient field and the list. */
function useRoleLabels() {
  const { say } = useWords();
  const names = roles.map((role) => [role, say(`roles.${role}`)] as const);
  return {
    names: names.map(([, name]) => name),
    /** Converts a role's label back to the role. An email address is returned as it is. */
    recipientOf: (typed: string): string => names.find(([, name]) => name === typed)?.[0] ?? typed.trim(),
    nameOf: (recipient: string): string => names.find(([role]) => role === recipient)?.[1] ?? recipient,
  };
}

const spans = ["day", "week", "month"] as const;
const formats = ["xlsx", "csv", "pdf"] as const;

export function ReportMails({ name }: { readonly name: ReportMailView["report"] }) {
  const { say } = useWords();
  const { data } = useQuery({
    queryKey: ["report-mails"],
    queryFn: () => callApi("GET /api/v1/report-mails"),
  });
  if (!data) return null;
  return (
    <Section title={say("report.mail.title")}>
      {data.ready ? (
        <Stack gap="sm">
          {data.mails
            .filter(({ report }) => report === name)
            .map((mail) => (
              <MailLine key={mail.id} mail={mail} />
            ))}
          <MailForm name={name} />
        </Stack>
      ) : (
        <Text size="sm" c="dimmed">
          {say("report.mail.set-up")}
          <SettingLink after="report.mail.set-up" />
        </Text>
      )}
    </Section>
  );
}

function MailLine({ mail }: { readonly mail: ReportMailView }) {
  const { say } = useWords();
  const params = { mail: mail.id };
  const send = useAction(() => callApi("POST /api/v1/report-mails/{mail}/send", { params }));
  const stop = useAction(() => callApi("DELETE /api/v1/report-mails/{mail}", { params }));
  const { nameOf } = useRoleLabels();
  const to = [...mail.to.map(nameOf), ...(mail.heads ? [say("report.mail.heads")] : [])].join(", ");
  return (
    <Group justify="space-between" gap="xs">
      <Text size="sm" style={{ overflowWrap: "anywhere" }}>
        {say(`report.mail.span.${mail.span}`)} · {say(`report.file.${mail.as}`)} · {to}
      </Text>
      <Group gap="xs">
        <Button size="xs" variant="default" loading={send.isPending} onClick={() => send.mutate()}>
          {say("report.mail.now")}
        </Button>
        <Button size="xs" variant="default" loading={stop.isPending} onClick={() => stop.mutate()}>
          {say("report.mail.stop")}
        </Button>
      </Group>
      {send.data && (
        <Text size="sm" role="status">
          {say("report.mail.sent", { n: send.data.mails })}
        </Text>
      )}
      <ProblemNotice error={send.error ?? stop.error} />
    </Group>
  );
}

function MailForm({ name }: { readonly name: ReportMailView["report"] }) {
  const { say } = useWords();
  const { names, recipientOf } = useRoleLabels();
  const [to, setTo] = useState<string[]>([]);
  const [span, setSpan] = useState<ReportMailView["span"]>("month");
  const [as, setAs] = useState<ReportMailView["as"]>("xlsx");
  const [heads, setHeads] = useState(false);
  const add = useAction(() =>
    callApi("POST /api/v1/report-mails", {
      body: { report: name, span, as, to: to.map(recipientOf), heads },
    }),
  );
  const toOptions = <T extends string>(values: readonly T[], key: "report.mail.span" | "report.file") =>
    values.map((value) => ({ value, label: say(`${key}.${value}` as "report.file.csv") }));
  return (
    <Stack gap="sm">
      <SimpleGrid cols={{ base: 1, sm: 3 }} style={{ alignItems: "end" }}>
        <TagsInput
          label={say("report.mail.to")}
          description={say("report.mail.to.hint")}
          data={names}
          value={to}
          onChange={setTo}
          // Open the list upwards, or it would cover the button.
          comboboxProps={{ position: "top" }}
        />
        <Select
          label={say("report.mail.span")}
          description={say("report.mail.hint")}
          data={toOptions(spans, "report.mail.span")}
          value={span}
          onChange={(value) => setSpan(spans.find((each) => each === value) ?? span)}
          allowDeselect={false}
        />
        <Select
          label={say("report.mail.as")}
          data={toOptions(formats, "report.file")}
          value={as}
          onChange={(value) => setAs(formats.find((each) => each === value) ?? as)}
          allowDeselect={false}
        />
      </SimpleGrid>
      <Switch
        label={say("report.mail.heads")}
        checked={heads}
        onChange={(event) => setHeads(event.currentTarget.checked)}
      />
      <Group>
        <Button
          disabled={to.length === 0 && !heads}
          loading={add.isPending}
          onClick={() => add.mutate(undefined, { onSuccess: () => setTo([]) })}
        >
          {say("report.mail.add")}
        </Button>
      </Group>
      <ProblemNotice error={add.error} />
    </Stack>
  );
}
