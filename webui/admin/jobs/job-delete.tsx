// Deleting jobs of other people: with a reason, which their owners read, and ten seconds to take it back.
import { Button, Stack, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import type { JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { titleOf } from "./job-words.ts";

/** Long enough to read the line and press. */
export const undoWithinS = 10;

interface Props {
  readonly jobs: readonly JobView[];
  readonly remove: (reason: string) => void;
  readonly isPending: boolean;
  readonly error: unknown;
  /** Focuses the reason when the form opens. */
  readonly focus?: boolean;
}

/** Form that asks for the reason of a deletion, and calls `remove` only with one. */
export function DeleteForm({ jobs, remove, isPending, error, focus = false }: Props) {
  const words = useWords();
  const { say } = words;
  const [reason, setReason] = useState("");
  const [only] = jobs.length === 1 ? jobs : [];
  const owners = [...new Set(jobs.flatMap(({ login }) => login ?? []))].join(", ");
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (reason.trim() !== "") remove(reason.trim());
      }}
    >
      <Stack gap="xs" align="stretch">
        {focus && <Text dir="auto">{only ? `${titleOf(words, only)} · ${owners}` : owners}</Text>}
        <TextInput
          label={say("acts.jobs.delete.reason")}
          description={say("acts.jobs.delete.hint")}
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
          maxLength={200}
          data-autofocus={focus || undefined}
        />
        <ProblemNotice error={error} />
        <Button
          type="submit"
          variant="default"
          c="var(--quoin-danger)"
          loading={isPending}
          disabled={reason.trim() === ""}
          style={{ alignSelf: "flex-start" }}
        >
          {say("admin.jobs.delete", { n: jobs.length })}
        </Button>
      </Stack>
    </form>
  );
}
