// Layout shared by all steps of the setup wizard.
import { Button, Card, Group, Progress, Stack, Text, Title } from "@mantine/core";
import { IconArrowLeft } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { HelpLink } from "../../../shared/help.tsx";
import { LanguageChoice } from "../../../shared/language-choice.tsx";
import { Logo } from "../../../shared/logo.tsx";
import { useWords } from "../../../shared/words.tsx";
import { helpByStep } from "./help.ts";
import classes from "./step.module.css";

const stepCount = 8;

interface Props {
  readonly title: string;
  readonly hint?: string;
  /** Number of the step, from 1. */
  readonly step: number;
  readonly back?: () => void;
  readonly children: ReactNode;
}

/** Page around one step: title, progress bar, help link, language choice and back button. */
export function WizardStep({ title, hint, step, back, children }: Props) {
  const { say } = useWords();
  return (
    <main className={classes.page}>
      <Group justify="space-between" wrap="nowrap">
        <Group c="teal" gap="xs" wrap="nowrap">
          <Logo size={32} />
          <Text fw={650} size="lg" c="var(--mantine-color-text)">
            Quoin
          </Text>
        </Group>
        <Group gap="sm" wrap="nowrap">
          <HelpLink place={helpByStep[step - 1] ?? "first-run"} />
          <LanguageChoice />
        </Group>
      </Group>
      <Stack gap={6}>
        <Text size="sm" c="dimmed" className="figures">
          {say("first-run.of", { step, steps: stepCount })}
        </Text>
        <Progress value={(step / stepCount) * 100} size="sm" aria-hidden />
      </Stack>
      <Card bg="var(--quoin-card)" shadow="sm" p="lg">
        <Stack>
          <div>
            <Title order={1} size="h2">
              {title}
            </Title>
            {hint !== undefined && (
              <Text c="dimmed" mt={4}>
                {hint}
              </Text>
            )}
          </div>
          {children}
        </Stack>
      </Card>
      {back && (
        <Group>
          <Button
            variant="subtle"
            color="gray"
            leftSection={<IconArrowLeft size={18} aria-hidden />}
            onClick={back}
          >
            {say("first-run.back")}
          </Button>
        </Group>
      )}
    </main>
  );
}

interface StepButtonsProps {
  readonly act: string;
  readonly loading?: boolean;
  readonly disabled?: boolean;
  /** Optional skip button: its label and its click handler. */
  readonly skip?: { readonly word: string; readonly go: () => void };
}

/** A step's submit button and optional skip button. */
export function StepButtons({ act, loading = false, disabled = false, skip }: StepButtonsProps) {
  return (
    <Group justify="space-between" mt="xs" className={classes.acts}>
      <Button type="submit" size="md" loading={loading} disabled={disabled}>
        {act}
      </Button>
      {skip && (
        <Button type="button" size="md" variant="default" disabled={loading} onClick={skip.go}>
          {skip.word}
        </Button>
      )}
    </Group>
  );
}
