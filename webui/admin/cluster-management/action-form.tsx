// Confirmation form for an action on a box, below what will happen and what that needs. The form is shown as a panel
// with its own URL, even on phones.
import { Button } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { ClusterBoxView } from "#features/cluster-management/routes.ts";
import type { Action } from "#shared/actions.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { SentenceList } from "../parts/lists/sentence-list.tsx";

export interface Explanation {
  readonly what: readonly string[];
  readonly needs?: readonly string[];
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

export function BoxActionForm({ what, needs, act, back, doing, ready = true, confirmedBy, children }: Props) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const isConfirmed = !confirmedBy || matchesBoxName(typed, confirmedBy);
  return (
    <Form data-no-draft action={doing} isReady={ready && isConfirmed}>
      <Part title={say("boxes.what")} lines={what} />
      {needs && <Part title={say("boxes.needs")} lines={needs} />}
      {children}
      {confirmedBy && (
        <TextField
          label={say("boxes.remove.typed", { name: confirmedBy.name })}
          data-no-draft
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

const Part = ({ title, lines }: { readonly title: string; readonly lines: readonly string[] }) => (
  <section aria-label={title}>
    <Hint fw={600} mb={4}>
      {title}
    </Hint>
    <SentenceList spacing={4} className="wraps" items={lines} />
  </section>
);
