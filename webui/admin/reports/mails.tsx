// The page of scheduled mails: every report that is mailed, with a form that adds one.

import { Group, SimpleGrid, Stack, Text } from "@mantine/core";
import { useSearchParams } from "wouter";
import type { ReportMailView } from "#features/reports/routes/report-mails.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { LoadError, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { mailedRoles, mailSpans } from "#words/choices.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { TagsField } from "../parts/inputs/list-fields.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { SettingLink } from "../parts/settings/setting-link.tsx";
import { useUnitNames } from "../parts/unit-names.ts";
import { allReports, mailedChoices, mayReadReport } from "./report-address.ts";

/** Converts between roles and their translated labels, for the recipient field and the list. */
function useRoleLabels() {
  const { say } = useWords();
  const mayMailRoles = usePermissions()("settings.change");
  const names = mailedRoles.map((role) => [role, say(`roles.${role}`)] as const);
  return {
    names: mayMailRoles ? names.map(([, name]) => name) : [],
    /** Converts a role's label back to the role. An email address is returned as it is. */
    recipientOf: (typed: string): string => names.find(([, name]) => name === typed)?.[0] ?? typed.trim(),
    nameOf: (recipient: string): string => names.find(([role]) => role === recipient)?.[1] ?? recipient,
  };
}

const formats = ["xlsx", "csv", "pdf"] as const;

const mailedReports = allReports.filter((name) => name !== "statement");

export function ScheduledMailsPage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/report-mails");
  return (
    <>
      <PageHead />
      {error && <LoadError error={error} />}
      {data && (
        <Stack>
          {!data.ready && (
            <Text>
              {say("report.mail.set-up")}
              <SettingLink after="report.mail.set-up" />
            </Text>
          )}
          <SteadyRows>
            {data.mails.map((mail) => (
              <MailLine key={mail.id} mail={mail} />
            ))}
          </SteadyRows>
          {data.ready && (
            <Section title={say("report.mail.title")}>
              <MailForm />
            </Section>
          )}
        </Stack>
      )}
    </>
  );
}

type Choices = Pick<ReportMailView, (typeof mailedChoices)[number]>;

/** Names a mail's rows and filters. */
function useChoiceLabels({ by, site, printer, department, activity, group }: Choices): string[] {
  const { say, printerName } = useWords();
  const { titleOf } = useUnitNames("activity");
  const sites = useUnitNames("site");
  return [
    ...(by ? [say("audit.fact", { name: say("report.mail.by"), value: say(`report.column.${by}`) })] : []),
    ...[
      site && sites.titleOf(site),
      printer && printerName(printer),
      department,
      activity && titleOf(activity),
      group,
    ].flatMap((name) => (name ? say("report.only", { name }) : [])),
  ];
}

function MailLine({ mail }: { readonly mail: ReportMailView }) {
  const { say } = useWords();
  const params = { mail: mail.id };
  const send = useApiAction("POST /api/v1/report-mails/{mail}/send", { params });
  const stop = useApiAction("DELETE /api/v1/report-mails/{mail}", { params });
  const labels = useChoiceLabels(mail);
  const { nameOf } = useRoleLabels();
  const to = [...mail.to.map(nameOf), ...(mail.heads ? [say("report.mail.heads")] : [])].join(", ");
  return (
    <Group justify="space-between" gap="xs">
      <Text size="sm" className="wraps">
        <b>{say(`report.${mail.report}`)}</b> · {say(`report.mail.span.${mail.span}`)} ·{" "}
        {say(`report.file.${mail.as}`)} · {to}
        {labels.map((choice) => ` · ${choice}`)}
      </Text>
      <Group gap="xs">
        <ActionButton action={send} size="xs">
          {say("report.mail.now")}
        </ActionButton>
        <ActionButton action={stop} size="xs">
          {say("report.mail.stop")}
        </ActionButton>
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

function MailForm() {
  const { say, labelled, optionsOf } = useWords();
  const [search] = useSearchParams();
  const may = usePermissions();
  const { names, recipientOf } = useRoleLabels();
  const report = mailedReports.find((name) => name === search.get("add")) ?? "costs";
  const form = useFields<Omit<ReportMailView, "id" | "sent">>(
    { report, span: "month", as: report === "costs" ? "pdf" : "xlsx", to: [], heads: false },
    {
      validate: {
        to: (to, values) =>
          to.length === 0 && (!values.heads || values.report === "meters")
            ? say("report.mail.to.missing")
            : null,
      },
    },
  );
  const isMeters = form.values.report === "meters";
  // The rows and filters belong to the report whose page led here.
  const choices: Choices = Object.fromEntries(
    [...search].filter(
      ([key]) => form.values.report === report && mailedChoices.some((each) => each === key),
    ),
  );
  const add = useApiAction("POST /api/v1/report-mails", (values: typeof form.values) => ({
    body: {
      ...values,
      to: values.to.map(recipientOf),
      heads: values.heads && !isMeters,
      ...choices,
    },
  }));
  const labels = useChoiceLabels(choices);
  return (
    <Form
      action={add}
      onSubmit={form.onSubmit((values) => add.mutate(values, { onSuccess: form.reset }))}
      gap="sm"
      maw={760}
    >
      <SimpleGrid cols={{ base: 1, sm: 3 }}>
        <NativeSelectField
          label={say("report.choose")}
          data={optionsOf(
            "report",
            mailedReports.filter((name) => mayReadReport(name, may)),
          )}
          {...form.bind("report")}
        />
        <NativeSelectField
          label={say("report.mail.span")}
          description={say("report.mail.hint")}
          inputWrapperOrder={["label", "input", "description"]}
          data={optionsOf("report.mail.span", mailSpans)}
          {...form.bind("span")}
        />
        <NativeSelectField
          label={say("report.mail.as")}
          data={optionsOf("report.file", formats)}
          {...form.bind("as")}
        />
      </SimpleGrid>
      <TagsField
        {...labelled("report.mail.to")}
        data={names}
        // Open the list upwards, or it would cover the button.
        comboboxProps={{ position: "top" }}
        {...form.getInputProps("to")}
      />
      {labels.map((choice) => (
        <Text key={choice} size="sm">
          {choice}
        </Text>
      ))}
      {!isMeters && (
        <Allowed to="settings.change">
          <SwitchField label={say("report.mail.heads")} {...form.bind("heads")} />
        </Allowed>
      )}
      <FormFoot label={say("report.mail.add")} />
    </Form>
  );
}
