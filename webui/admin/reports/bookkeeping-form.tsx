// The form for the journal code, the financial year and the account numbers of the accounting export.
import { Button, Group, SimpleGrid, Text } from "@mantine/core";
import type { BookkeepingView } from "#features/reports/routes/bookkeeping.ts";
import { useApiAction } from "#shared/actions.ts";
import { Problem } from "#shared/api.ts";
import { bindParts, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { dateFormat } from "#words/format.ts";

interface Props {
  readonly settings: BookkeepingView;
  readonly close: () => void;
}

export function BookkeepingForm({ settings: { presets, ...settings }, close }: Props) {
  const { say, language, optionsOf } = useWords();
  const form = useFields({ ...settings, firstMonth: String(settings.firstMonth) });
  const { accounts, firstMonth, version } = form.values;
  const save = useApiAction(
    "PATCH /api/v1/bookkeeping",
    { body: { ...form.values, firstMonth: Number(firstMonth) } },
    close,
  );
  const refused = save.error instanceof Problem ? save.error.errors.map(({ field }) => field) : [];
  const bindAccount = bindParts(accounts, form.set("accounts"));
  const months = Array.from({ length: 12 }, (_, i) => ({
    value: String(i + 1),
    label: dateFormat(language, { month: "long" }, "UTC").format(Date.UTC(2000, i)),
  }));
  return (
    <Form
      action={save}
      aria-label={say("bookkeeping.settings")}
      problem={refused.length > 0 ? <Text role="alert">{say("bookkeeping.refused")}</Text> : undefined}
    >
      <Hint>{say(version === 0 ? "bookkeeping.first" : "bookkeeping.later")}</Hint>
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <TextField
          label={say("audit.field.journalCode")}
          isVerbatim
          {...form.bind("journalCode")}
          error={refused.includes("journalCode") && say("bookkeeping.code.format")}
        />
        <SelectField label={say("audit.field.firstMonth")} data={months} {...form.bind("firstMonth")} />
        <SelectField
          label={say("audit.field.journalLanguage")}
          data={optionsOf("bookkeeping.language", ["fr", "en"])}
          {...form.bind("language")}
        />
        <TextField
          label={say("bookkeeping.siren")}
          isVerbatim
          {...form.bind("siren")}
          error={refused.includes("siren") && say("bookkeeping.siren.hint")}
        />
      </SimpleGrid>
      <Group gap="xs">
        <Text size="sm">{say("bookkeeping.preset")}</Text>
        {(["french", "general"] as const).map((chart) => (
          <Button
            key={chart}
            variant="default"
            size="xs"
            onClick={() => form.set("accounts")(presets[chart])}
          >
            {say(`bookkeeping.preset.${chart}`)}
          </Button>
        ))}
      </Group>
      <SimpleGrid cols={{ base: 1, xs: 2 }} verticalSpacing="xs">
        {(Object.keys(presets.general) as (keyof typeof accounts)[]).map((role) => (
          <TextField
            key={role}
            label={say(`entries.account.${role}`)}
            isVerbatim
            {...bindAccount(role)}
            error={refused.includes(`accounts.${role}`) && say("bookkeeping.account.format")}
          />
        ))}
      </SimpleGrid>
      <FormFoot label={say("page.save")}>
        {version > 0 && (
          <Button variant="subtle" color="gray" onClick={close}>
            {say("page.cancel")}
          </Button>
        )}
      </FormFoot>
    </Form>
  );
}
