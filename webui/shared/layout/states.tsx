// Shared status components: loading spinner, unreachable notice, alerts, hints and status badges.

import {
  Alert,
  type AlertProps,
  Button,
  Center,
  type ElementProps,
  Loader,
  Skeleton,
  Stack,
  Text,
  type TextProps,
} from "@mantine/core";
import {
  IconAlertTriangle,
  IconCircleCheck,
  IconClock,
  IconCloudOff,
  IconHelpCircle,
  IconHourglass,
  IconPlugConnectedX,
} from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import {
  type ComponentType,
  createContext,
  type ReactNode,
  type Ref,
  type RefAttributes,
  useContext,
  useEffect,
  useEffectEvent,
} from "react";
import { Problem, UnreachableError } from "../api.ts";
import { whenCatalogueLoaded } from "../languages/catalogues.ts";
import { useWords } from "../languages/words.tsx";
import classes from "./states.module.css";
import type { Tone } from "./theme.ts";

/** Spinner for a page that is waiting for its first data. */
export function PageSpinner() {
  const { say } = useWords();
  return (
    <Center mih="60vh">
      <Loader aria-label={say("page.loading")} />
    </Center>
  );
}

const retryMs = 3_000;

/** Retries automatically, because an unattended screen has nobody to press a button. */
export function AutoRetry({ again }: { readonly again: () => void }) {
  const retry = useEffectEvent(again);
  useEffect(() => {
    const timer = setInterval(() => retry(), retryMs);
    return () => clearInterval(timer);
  }, []);
  return null;
}

/**
 * Notice that the box is unreachable. It retries automatically, without a reload that would lose typed input.
 */
export function UnreachableNotice(props: { readonly again?: () => void }) {
  const { say } = useWords();
  const client = useQueryClient();
  const refetchFailed = (): void =>
    void client.refetchQueries({ type: "active", predicate: ({ state }) => state.error !== null });
  const { again = refetchFailed } = props;
  return (
    <Center mih="60vh" p="md">
      <AutoRetry again={again} />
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

/** Notice for data that could not be loaded, because the box is unreachable or refused the request. */
export function LoadError({ error }: { readonly error: unknown }) {
  return error instanceof UnreachableError ? <UnreachableNotice /> : <ProblemNotice error={error} />;
}

/** The console provides a component that links a refusal to the setting that it asks for. */
export const RefusalLinkContext = createContext<ComponentType<{ readonly problem: Problem }>>(() => null);

/** It loads after the first screen, which it would delay. Until then a refusal stays in its notice. */
let refusals: typeof import("../forms/field-refusal.tsx") | undefined;
void whenCatalogueLoaded()
  .then(async () => (refusals = await import("../forms/field-refusal.tsx")))
  .catch(() => undefined);

/** Shows an error: the box's own message for a refusal, or a generic one otherwise. */
export function ProblemNotice({ error }: { readonly error: unknown }) {
  const { say } = useWords();
  const RefusalLink = useContext(RefusalLinkContext);
  if (error === null || error === undefined) return null;
  if (!(error instanceof Problem))
    return (
      <ErrorAlert role="alert">
        {error instanceof UnreachableError ? `${say("page.lost")}.` : say("page.bug")}
      </ErrorAlert>
    );
  const link = <RefusalLink problem={error} />;
  const notice = (ref: Ref<HTMLDivElement>) => (
    <ErrorAlert role="alert" ref={ref}>
      {error.message}
      {link}
    </ErrorAlert>
  );
  return refusals ? <refusals.FieldRefusal problem={error} link={link} notice={notice} /> : notice(null);
}

/** Stands for a section whose data is still loading, or could not be loaded. */
export function Pending({ error, height = 120 }: { readonly error: unknown; readonly height?: number }) {
  return error ? <ProblemNotice error={error} /> : <Skeleton h={height} />;
}

/** Stands for a whole page or record in the same way, and tries again while the box is unreachable. */
export function PendingPage({ error, height = 320 }: Parameters<typeof Pending>[0]) {
  return error ? <LoadError error={error} /> : <Skeleton h={height} />;
}

/** Red alert for a problem that blocks the user and is too long for a status badge. */
export function ErrorAlert(props: AlertProps & RefAttributes<HTMLDivElement>) {
  return <Alert color="red" icon={<IconAlertTriangle aria-hidden />} role="note" {...props} />;
}

/** Green alert that reports what was done. */
export function SuccessAlert(props: AlertProps) {
  return <Alert color="green" icon={<IconCircleCheck aria-hidden />} role="status" {...props} />;
}

/** Small dimmed text that explains what stands beside it. */
export function Hint(props: TextProps & ElementProps<"p", keyof TextProps>) {
  return <Text size="sm" c="dimmed" {...props} />;
}

export const toneIcons: Readonly<Record<Tone, typeof IconHelpCircle>> = {
  ready: IconCircleCheck,
  held: IconHourglass,
  waiting: IconClock,
  needs: IconAlertTriangle,
  cutoff: IconPlugConnectedX,
  unknown: IconHelpCircle,
};

interface StatusBadgeProps {
  readonly tone: Tone;
  /** Tints the badge. Only the state in a record's head is tinted. */
  readonly isPill?: boolean;
  readonly children: ReactNode;
}

/** Status badge. It always has an icon and a label, so it never relies on colour alone. */
export function StatusBadge({ tone, isPill, children }: StatusBadgeProps) {
  const Icon = toneIcons[tone];
  return (
    <span className={classes.badge} data-tone={tone} data-pill={isPill || undefined}>
      <Icon size={16} stroke={1.8} aria-hidden />
      <span>{children}</span>
    </span>
  );
}

const printerTones: Readonly<Record<string, Tone>> = {
  idle: "ready",
  processing: "ready",
  stopped: "needs",
  unreachable: "cutoff",
};
/** Returns the colour tone for a printer's state. */
export const toneOfPrinter = (state: string): Tone => printerTones[state] ?? "unknown";
