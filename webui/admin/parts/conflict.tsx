// Resolves an edit conflict with another person's change: shows both values side by side and lets the user
// choose, without losing their input.
import { Alert, Button, Group, Stack, Table, Text } from "@mantine/core";
import { IconUsers } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { createContext, type ReactNode, useContext, useState } from "react";
import { Problem } from "#shared/api.ts";
import { Form, type FormAction } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { refetchAll } from "#shared/queries.ts";

export interface ConflictField {
  readonly label: string;
  readonly mine: string;
  readonly theirs: string;
}

interface Props {
  readonly error: unknown;
  readonly fields: readonly ConflictField[];
  /**
   * Resolves an edit conflict by saving this administrator's values over those that someone else saved
   * meanwhile.
   */
  readonly keep: () => void;
  /** Resolves an edit conflict by filling the form with the values that someone else saved meanwhile. */
  readonly take: () => void;
}

const ReloadContext = createContext<() => void>(() => undefined);

/** Remounts its {@link VersionedForm} with fresh data when the user accepts what the other person saved. */
export function ReloadableForm({ children }: { readonly children: ReactNode }) {
  const client = useQueryClient();
  const [formKey, setFormKey] = useState(0);
  const reload = (): void => void refetchAll(client).finally(() => setFormKey((previous) => previous + 1));
  return (
    <ReloadContext key={formKey} value={reload}>
      {children}
    </ReloadContext>
  );
}

interface VersionedFormProps {
  /** Saves over the version that it is given. */
  readonly action: FormAction & { readonly mutate: (version: number) => void };
  /** The record as the box has it now; undefined for a new one. */
  readonly stored: { readonly version: number } | undefined;
  readonly compared?: readonly ConflictField[];
  readonly isReady?: boolean;
  readonly record?: unknown;
  readonly validate?: () => { readonly hasErrors: boolean };
  readonly children: ReactNode;
}

/** A form that saves over the version with which it opened, and offers the choice if that has changed. */
export function VersionedForm({ action, stored, compared = [], validate, ...props }: VersionedFormProps) {
  const [opened] = useState(stored?.version ?? 0);
  const reload = useContext(ReloadContext);
  const keep = (): void => stored && action.mutate(stored.version);
  return (
    <Form
      action={action}
      onSubmit={() => validate?.().hasErrors || action.mutate(opened)}
      problem={<ProblemOrConflict error={action.error} fields={compared} keep={keep} take={reload} />}
      {...props}
    />
  );
}

/** Shows an error from the box. For an edit conflict, shows both versions and lets the user choose. */
export function ProblemOrConflict({ error, fields, keep, take }: Props) {
  const { say } = useWords();
  if (!(error instanceof Problem && error.code === "changed-meanwhile"))
    return <ProblemNotice error={error} />;
  const differing = fields.filter(({ mine, theirs }) => mine !== theirs);
  return (
    <Alert role="alert" color="yellow" icon={<IconUsers aria-hidden />}>
      <Stack gap="sm">
        <Text fw={650}>{say("conflict.title")}</Text>
        <Text size="sm">{say("conflict.hint")}</Text>
        {differing.length > 0 && (
          <Table
            verticalSpacing={4}
            styles={{ td: { overflowWrap: "anywhere", unicodeBidi: "plaintext", minWidth: 90 } }}
            data={{
              head: [say("conflict.field"), say("conflict.mine"), say("conflict.theirs")],
              body: differing.map(({ label, mine, theirs }) => [label, mine || "–", theirs || "–"]),
            }}
          />
        )}
        <Group gap="xs">
          <Button size="xs" onClick={keep}>
            {say("conflict.keep")}
          </Button>
          <Button size="xs" variant="default" onClick={take}>
            {say("conflict.take")}
          </Button>
        </Group>
      </Stack>
    </Alert>
  );
}
