// Confirmation form for an action on a box. The text above the form's fields explains what will happen, what
// is required and how long the action takes. The form is shown as a panel with its own URL, even on phones.
import { Button, Group, List, Stack, Text } from "@mantine/core";
import { IconClock, IconListCheck, IconRoute } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly what: readonly string[];
  readonly needs: readonly string[];
  readonly takes: string;
  /** Label of the button. */
  readonly act: string;
  readonly back: () => void;
  readonly doing: { readonly mutate: () => void; readonly isPending: boolean; readonly error: unknown };
  /** False while a required field is still to be filled in, which disables the button. */
  readonly ready?: boolean;
  /** The action cannot be undone. */
  readonly final?: boolean;
  readonly children?: ReactNode;
}

export function BoxActionForm({
  what,
  needs,
  takes,
  act,
  back,
  doing,
  ready = true,
  final = false,
  children,
}: Props) {
  const { say } = useWords();
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready && !doing.isPending) doing.mutate();
      }}
    >
      <Stack>
        <Part Icon={IconRoute} title={say("boxes.what")} lines={what} />
        <Part Icon={IconListCheck} title={say("boxes.needs")} lines={needs} />
        <Part Icon={IconClock} title={say("boxes.takes")} lines={[takes]} />
        {children}
        <ProblemNotice error={doing.error} />
        <Group>
          <Button
            type="submit"
            {...(final ? { variant: "default", c: "var(--quoin-danger)" } : {})}
            loading={doing.isPending}
            disabled={!ready}
          >
            {act}
          </Button>
          <Button variant="subtle" color="gray" onClick={back} disabled={doing.isPending}>
            {say("boxes.back")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

function Part({
  Icon,
  title,
  lines,
}: {
  readonly Icon: typeof IconClock;
  readonly title: string;
  readonly lines: readonly string[];
}) {
  return (
    <section aria-label={title}>
      <Group gap="xs" wrap="nowrap" mb={4} c="var(--mantine-color-dimmed)">
        <Icon size={18} aria-hidden />
        <Text fw={600} size="sm">
          {title}
        </Text>
      </Group>
      {lines.length === 1 ? (
        <Text style={{ overflowWrap: "anywhere" }}>{lines[0]}</Text>
      ) : (
        <List spacing={4} styles={{ itemWrapper: { overflowWrap: "anywhere" } }}>
          {lines.map((line) => (
            <List.Item key={line}>{line}</List.Item>
          ))}
        </List>
      )}
    </section>
  );
}
