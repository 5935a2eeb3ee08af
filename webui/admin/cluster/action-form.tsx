// Confirmation form for an action on a box. The text above the form's fields explains what will happen, what
// is required and how long the action takes. The form is shown as a panel with its own URL, even on phones.
import { Button, Group, List, Text } from "@mantine/core";
import { IconClock, IconListCheck, IconRoute } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { Action } from "../../shared/actions.ts";
import { Form, FormFoot } from "../../shared/form.tsx";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly what: readonly string[];
  readonly needs: readonly string[];
  readonly takes: string;
  /** Label of the button. */
  readonly act: string;
  readonly back: () => void;
  readonly doing: Action;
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
    <Form action={doing} isReady={ready}>
      <Part Icon={IconRoute} title={say("boxes.what")} lines={what} />
      <Part Icon={IconListCheck} title={say("boxes.needs")} lines={needs} />
      <Part Icon={IconClock} title={say("boxes.takes")} lines={[takes]} />
      {children}
      <FormFoot label={act} {...(final ? { variant: "default", c: "var(--quoin-danger)" } : {})}>
        <Button variant="subtle" color="gray" onClick={back} disabled={doing.isPending}>
          {say("boxes.back")}
        </Button>
      </FormFoot>
    </Form>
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
