// Says where the rest of a stopped print begins, and lets a person choose that page.
import { Button, Group, Stack, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import type { JobView } from "../../daemon/features/jobs/routes/jobs.ts";
import { restSentences } from "../../daemon/words/rest.ts";
import { useAction } from "./actions.ts";
import { ProblemNotice } from "./states.tsx";
import { useWords } from "./words.tsx";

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
  const { mutate, error, isPending } = useAction(() => choose({ page: Number(page), copy: Number(copy) }));
  return (
    <Stack
      component="form"
      gap="sm"
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Group grow align="flex-end">
        {rest.copy !== undefined && (
          <TextInput
            {...numberProps}
            label={say("rest.copy")}
            value={copy}
            onChange={(event) => setCopy(event.currentTarget.value)}
          />
        )}
        <TextInput
          {...numberProps}
          label={say("rest.page")}
          value={page}
          onChange={(event) => setPage(event.currentTarget.value)}
        />
      </Group>
      <ProblemNotice error={error} />
      <Button type="submit" size="md" variant={rest.suggested ? "filled" : "default"} loading={isPending}>
        {say("rest.confirm")}
      </Button>
    </Stack>
  );
}
