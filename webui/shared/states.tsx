// States of a page while it waits for the box, and when the box does not answer.
import { Alert, Badge, Button, Center, Loader, Stack } from "@mantine/core";
import {
  IconAlertTriangle,
  IconCircleCheck,
  IconCloudOff,
  IconHelpCircle,
  IconHourglass,
  IconPlugConnectedX,
} from "@tabler/icons-react";
import { type ReactNode, useEffect, useEffectEvent } from "react";
import { OutOfReach, Problem } from "./api.ts";
import { type Tone, toneColor } from "./theme.ts";
import { useWords } from "./words.tsx";

/** Spinner for a page that waits for its first answer. */
export function Opening() {
  const { say } = useWords();
  return (
    <Center mih="60dvh">
      <Loader aria-label={say("page.loading")} />
    </Center>
  );
}

const againMs = 3_000;

/** The box does not answer: what was typed stays, and the page asks again by itself. */
export function Lost({ again }: { readonly again: () => void }) {
  const { say } = useWords();
  const ask = useEffectEvent(again);
  useEffect(() => {
    const timer = setInterval(() => ask(), againMs);
    return () => clearInterval(timer);
  }, []);
  return (
    <Center mih="60dvh" p="md">
      <Alert color="violet" icon={<IconCloudOff aria-hidden />} title={say("page.lost")} maw={420}>
        <Stack align="flex-start">
          {say("page.lost.hint")}
          <Button onClick={again} variant="default">
            {say("page.again")}
          </Button>
        </Stack>
      </Alert>
    </Center>
  );
}

/** Refusal of the box, in its own words. */
export function ProblemNotice({ error }: { readonly error: unknown }) {
  const { say } = useWords();
  if (error === null || error === undefined) return null;
  const sentence =
    error instanceof Problem
      ? error.message
      : error instanceof OutOfReach
        ? say("page.lost.hint")
        : say("page.bug");
  return <Needs role="alert">{sentence}</Needs>;
}

/** Sentence about what keeps a user from going on: a state has room for a word or two. */
export function Needs({ role, children }: { readonly role?: "alert"; readonly children: ReactNode }) {
  return (
    <Alert color="red" icon={<IconAlertTriangle aria-hidden />} role={role ?? "note"}>
      {children}
    </Alert>
  );
}

export const toneIcons: Readonly<Record<Tone, typeof IconHelpCircle>> = {
  ready: IconCircleCheck,
  held: IconHourglass,
  waiting: IconHourglass,
  needs: IconAlertTriangle,
  cutoff: IconPlugConnectedX,
  unknown: IconHelpCircle,
};

/** A state: colour, icon and word, never colour alone. */
export function State({ tone, children }: { readonly tone: Tone; readonly children: ReactNode }) {
  const Icon = toneIcons[tone];
  return (
    <Badge
      color={toneColor[tone]}
      variant="light"
      c="var(--mantine-color-text)"
      tt="none"
      fw={550}
      size="lg"
      miw="max-content"
      leftSection={<Icon size={16} color={`var(--mantine-color-${toneColor[tone]}-text)`} aria-hidden />}
    >
      {children}
    </Badge>
  );
}

const printerTones: Readonly<Record<string, Tone>> = {
  idle: "ready",
  processing: "ready",
  stopped: "needs",
  unreachable: "cutoff",
};
/**
 * Returns the tone of a printer's state.
 * `uri`: its address, where it is at hand: the state of a printer that is only counted says nothing.
 */
export const toneOfPrinter = (state: string, uri?: string): Tone =>
  (uri?.startsWith("counted:") ? undefined : printerTones[state]) ?? "unknown";
