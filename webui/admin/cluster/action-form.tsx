// Confirmation form for an action on a box. The text above the form's fields explains what will happen, what
// is required and how long the action takes. The form is shown as a panel with its own URL, even on phones.
import { Button, Group, Text } from "@mantine/core";
import { IconClock, IconListCheck, IconRoute } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import type { Action } from "../../shared/actions.ts";
import { Form, FormFoot, TextField } from "../../shared/form.tsx";
import { useWords } from "../../shared/words.tsx";
import { SentenceList } from "../parts/sentence-list.tsx";

export interface Explanation {
  readonly what: readonly string[];
  readonly needs: readonly string[];
  readonly takes: string;
  /** Label of the button. */
  readonly act: string;
  /** The action cannot be undone, so the administrator confirms it by typing this box's name. */
  readonly confirmedBy?: ClusterBoxView;
}

interface Props extends Explanation {
  readonly back: () => void;
  readonly doing: Action;
  /** False while a required field is still to be filled in, which disables the button. */
  readonly ready?: boolean;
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
  confirmedBy,
  children,
}: Props) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const isConfirmed = !confirmedBy || matchesBoxName(typed, confirmedBy);
  return (
    <Form action={doing} isReady={ready && isConfirmed}>
      <Part Icon={IconRoute} title={say("boxes.what")} lines={what} />
      <Part Icon={IconListCheck} title={say("boxes.needs")} lines={needs} />
      <Part Icon={IconClock} title={say("boxes.takes")} lines={[takes]} />
      {children}
      {confirmedBy && (
        <TextField
          label={say("boxes.remove.typed", { name: confirmedBy.name })}
          value={typed}
          change={setTyped}
          isVerbatim
        />
      )}
      <FormFoot label={act} {...(confirmedBy ? { variant: "default", c: "var(--quoin-danger)" } : {})}>
        <Button variant="subtle" color="gray" onClick={back} disabled={doing.isPending}>
          {say("boxes.back")}
        </Button>
      </FormFoot>
    </Form>
  );
}

/** Says whether a typed text is the name of a box, ignoring case and outer blanks. */
const matchesBoxName = (typed: string, { name }: ClusterBoxView): boolean =>
  typed.trim().toLowerCase() === name.trim().toLowerCase();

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
        <Text className="wraps">{lines[0]}</Text>
      ) : (
        <SentenceList spacing={4} className="wraps" items={lines} />
      )}
    </section>
  );
}
