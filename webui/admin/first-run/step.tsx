// Layout shared by all steps of the setup wizard.
import { Button, Group, Radio, Text } from "@mantine/core";
import { IconChevronLeft } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { defined } from "#words/defined.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import classes from "./step.module.css";
import type { StepProps } from "./step-props.ts";

interface Props {
  readonly title: string;
  readonly hint?: string | undefined;
  /** Shown beside the title. */
  readonly head?: ReactNode;
  readonly back?: StepProps["back"];
  readonly skip?: (() => void) | undefined;
  /** Links at the left of the footer. */
  readonly links?: ReactNode;
  /** A remark beside the buttons. */
  readonly note?: ReactNode;
  /** The step's own buttons, at the right of its footer. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}

export function WizardStep({ title, hint, head, back, skip, links, note, actions, children }: Props) {
  const { say } = useWords();
  return (
    <div className={classes.page}>
      <PageHead title={title} {...defined({ hint })}>
        {head}
      </PageHead>
      <div className={classes.body}>{children}</div>
      {(back || skip || actions) && (
        <div className={classes.foot}>
          {back && (
            <Button variant="default" leftSection={<IconChevronLeft size={16} aria-hidden />} onClick={back}>
              {say("first-run.back")}
            </Button>
          )}
          {skip && (
            <Button variant="subtle" onClick={skip}>
              {say("first-run.skip")}
            </Button>
          )}
          {links}
          <Group gap="sm" ml="auto" justify="flex-end">
            {note && <Text size="sm">{note}</Text>}
            {actions}
          </Group>
        </div>
      )}
    </div>
  );
}

interface ChoicesProps<Value extends string> extends Pick<Bound<Value>, "change"> {
  /** Undefined until one is chosen. */
  readonly value: Value | undefined;
  readonly label: string;
  readonly choices: readonly { readonly value: Value; readonly label: string; readonly hint: string }[];
}

/** Radio buttons drawn as cards, each with one line that says what it means. */
export function Choices<Value extends string>({ label, choices, value, change }: ChoicesProps<Value>) {
  return (
    <Radio.Group
      label={label}
      labelProps={{ fz: 16, fw: 600, mb: 8 }}
      value={value ?? null}
      onChange={(chosen) => change(chosen as Value)}
    >
      <div className={classes.choices}>
        {choices.map((choice) => (
          <Radio.Card key={choice.value} value={choice.value} className={classes.choice}>
            <Radio.Indicator size="xs" mt={2} />
            <span>
              <Text component="span" display="block" fz={14} fw={600}>
                {choice.label}
              </Text>
              <Text component="span" display="block" fz={13}>
                {choice.hint}
              </Text>
            </span>
          </Radio.Card>
        ))}
      </div>
    </Radio.Group>
  );
}
