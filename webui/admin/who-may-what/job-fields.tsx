// The custom job fields, which users fill in before they print: a sentence among the rules, and their form.

import { Button, Checkbox, Group, SimpleGrid, Stack, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import type { JobFieldView } from "#features/jobs/routes/job-fields.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, LoadError, ProblemNotice } from "#shared/layout/states.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { suggestUnusedName } from "#words/index.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { TagsField } from "../parts/inputs/list-fields.tsx";

const maxFields = maxItemsOf("PUT /api/v1/job-fields", "fields");

export function JobFieldsSection() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/job-fields");
  if (error && !data) return <LoadError error={error} />;
  if (!data) return null;
  const titles = data.fields.map(({ title }) => title).join(", ");
  return (
    <Section id="fields" title={say("admin.page.job-fields")}>
      <Group justify="space-between">
        <Text>{titles === "" ? say("field.asks-nothing") : say("field.asks-for", { titles })}</Text>
        <AsideButton label={say("field.choose")} width={720}>
          <JobFieldsForm key={JSON.stringify(data.fields)} before={data.fields} />
        </AsideButton>
      </Group>
    </Section>
  );
}

/**
 * Derives a custom field's name, which is used in exported files, from the field's title. The administrator
 * can then type another name.
 */
const toFieldName = (title: string): string => suggestUnusedName(title, new Set(), "");

function JobFieldsForm({ before }: { readonly before: readonly JobFieldView[] }) {
  const { say, labelled } = useWords();
  const form = useFields({ fields: [...before] });
  const { fields } = form.values;
  /**
   * Number of custom job fields that are already saved. They come first in `fields`. Their names appear in
   * the ledger, and so cannot be changed.
   */
  const [savedCount, setSavedCount] = useState(before.length);
  const isNew = (i: number): boolean => i >= savedCount;
  const remove = (i: number): void => {
    form.removeListItem("fields", i);
    if (!isNew(i)) setSavedCount(savedCount - 1);
  };
  const save = useApiAction("PUT /api/v1/job-fields", { body: { fields } });
  return (
    <Stack>
      {fields.map((field, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a field is its place while it is typed
        <Section key={i} title={field.title || say("field.add")}>
          <SimpleGrid cols={{ base: 1, sm: 3 }} style={{ alignItems: "end" }}>
            <TextField
              label={say("field.question")}
              value={field.title}
              maxLength={maxLengthOf("PUT /api/v1/job-fields", "fields.title")}
              change={(value) =>
                form.replaceListItem("fields", i, {
                  ...field,
                  title: value,
                  ...(isNew(i) ? { name: toFieldName(value) } : {}),
                })
              }
            />
            <TextInput
              label={say("field.file-key")}
              {...form.getInputProps(`fields.${i}.name`)}
              maxLength={maxLengthOf("PUT /api/v1/job-fields", "fields.name")}
              disabled={!isNew(i)}
            />
            <TagsField
              {...labelled("field.choices")}
              value={field.choices ?? []}
              onChange={(choices) => {
                const { choices: _former, ...rest } = field;
                form.replaceListItem("fields", i, choices.length > 0 ? { ...rest, choices } : rest);
              }}
            />
          </SimpleGrid>
          <Group justify="space-between">
            <Checkbox
              label={say("field.required")}
              {...form.getInputProps(`fields.${i}.required`, { type: "checkbox" })}
            />
            <Button size="xs" variant="default" onClick={() => remove(i)}>
              {say("field.remove")}
            </Button>
          </Group>
        </Section>
      ))}
      <Hint>{say("field.private")}</Hint>
      <Group>
        {fields.length < maxFields && (
          <Button
            variant="default"
            onClick={() => form.insertListItem("fields", { name: "", title: "", required: false })}
          >
            {say("field.add")}
          </Button>
        )}
        <ActionButton
          action={save}
          variant="filled"
          disabled={
            JSON.stringify(fields) === JSON.stringify(before) ||
            fields.some(({ name, title }) => name === "" || title.trim() === "")
          }
        >
          {say("field.save")}
        </ActionButton>
      </Group>
      <ProblemNotice error={save.error} />
    </Stack>
  );
}
