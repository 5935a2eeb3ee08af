// Says where the rest of a stopped print begins, and lets a person choose that page.
import { Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { restSentences } from "#words/printing/rest.ts";
import { useAction } from "../actions.ts";
import { Form, FormFoot, TextField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";

interface Props {
  readonly rest: NonNullable<JobView["rest"]>;
  /** Shows the form even if the printer has proven the page. */
  readonly isEditing: boolean;
  readonly choose: (point: { page: number; copy: number }) => Promise<unknown>;
}

export function RestNotice({ rest, isEditing, choose }: Props) {
  const words = useWords();
  return (
    <Stack gap="xs">
      {restSentences(words, rest).map((sentence, place) => (
        <Text key={sentence} size="sm" fw={rest.mayComeOut && place === 0 ? 600 : 400}>
          {sentence}
        </Text>
      ))}
      {rest.page !== undefined && (rest.suggested || isEditing) && (
        <ResumePointForm key={`${rest.copy} ${rest.page}`} rest={rest} choose={choose} />
      )}
    </Stack>
  );
}

const numberProps = {
  type: "number",
  inputMode: "numeric",
  min: 1,
  required: true,
  withAsterisk: false,
  size: "md",
} as const;

function ResumePointForm({ rest, choose }: Omit<Props, "isEditing">) {
  const { say } = useWords();
  const [page, setPage] = useState(String(rest.page));
  const [copy, setCopy] = useState(String(rest.copy ?? 1));
  const action = useAction(() => choose({ page: Number(page), copy: Number(copy) }));
  return (
    <Form data-no-draft action={action} gap="sm">
      <Group grow align="flex-end">
        {rest.copy !== undefined && (
          <TextField {...numberProps} label={say("rest.copy")} value={copy} change={setCopy} />
        )}
        <TextField {...numberProps} label={say("rest.page")} value={page} change={setPage} />
      </Group>
      <FormFoot
        label={say("rest.confirm")}
        size="md"
        variant={rest.suggested ? "filled" : "default"}
        row={false}
      />
    </Form>
  );
}
