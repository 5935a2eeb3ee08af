// The fields of a suspension, the form that suspends one person, and the notice on their page.

import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconBan } from "@tabler/icons-react";
import type { UserView } from "#features/people/routes/users.ts";
import { useAction } from "#shared/actions.ts";
import { useAddressParams } from "#shared/address.ts";
import { callApi } from "#shared/api.ts";
import { ComingDateField } from "#shared/forms/coming-date-field.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { formatLocalTime } from "#shared/time-zone.ts";
import { addDays } from "#words/calendar.ts";
import { formatIsoDay } from "#words/format.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { undoOf } from "../parts/undo.ts";

type SuspensionTerms = Pick<NonNullable<UserView["suspension"]>, "reason" | "lastDay">;

interface Binding {
  readonly value: string;
  readonly change: (value: string) => void;
}

export function SuspensionFields({ reason, lastDay }: Readonly<Record<"reason" | "lastDay", Binding>>) {
  const { say } = useWords();
  const zone = useZone();
  return (
    <>
      <Text>{say("suspension.hint")}</Text>
      <TextField
        label={say("suspension.grounds")}
        description={say("suspension.grounds.hint")}
        maxLength={maxLengthOf("POST /api/v1/users/acts", "what.reason")}
        required
        data-autofocus
        {...reason}
      />
      <ComingDateField
        label={say("suspension.last-day")}
        description={say("suspension.last-day.hint")}
        {...lastDay}
      />
      <Button
        variant="default"
        size="xs"
        mr="auto"
        onClick={() => lastDay.change(addDays(formatLocalTime(zone, Date.now()).slice(0, 10), 6))}
      >
        {say("suspension.week")}
      </Button>
    </>
  );
}

/** Returns undefined while the reason is missing. */
export const toSuspensionTerms = (reason: string, lastDay: string): SuspensionTerms | undefined =>
  reason.trim() === "" ? undefined : { reason: reason.trim(), ...(lastDay === "" ? {} : { lastDay }) };

interface Props {
  readonly user: UserView;
}

function useSuspension({ login, name }: UserView) {
  const { say } = useWords();
  const { put } = useAddressParams();
  return useAction(
    (suspension: SuspensionTerms | null) =>
      callApi("PATCH /api/v1/users/{login}", { params: { login }, body: { suspension } }),
    {
      onSuccess: () => put({ edit: "" }),
      toast: (changed, suspension) => ({
        sentence: say(suspension ? "suspension.done" : "suspension.lifted", { name }),
        undo: undoOf(changed),
      }),
    },
  );
}

/** Opens at `?edit=suspension`. */
export function SuspensionAside({ user }: Props) {
  const { say } = useWords();
  const { params, put } = useAddressParams();
  const title = say(user.suspension ? "suspension.change" : "suspension.act");
  return (
    <Aside title={title} opened={params.get("edit") === "suspension"} close={() => put({ edit: "" })}>
      <SuspensionForm user={user} label={title} />
    </Aside>
  );
}

function SuspensionForm({ user, label }: Props & { readonly label: string }) {
  const fields = useFields({
    reason: user.suspension?.reason ?? "",
    lastDay: user.suspension?.lastDay ?? "",
  });
  const terms = toSuspensionTerms(fields.values.reason, fields.values.lastDay);
  const suspend = useSuspension(user);
  return (
    <Form
      record={user.login}
      action={suspend}
      isReady={terms !== undefined}
      onSubmit={() => terms && suspend.mutate(terms)}
    >
      <SuspensionFields reason={fields.bind("reason")} lastDay={fields.bind("lastDay")} />
      <FormFoot label={label} />
    </Form>
  );
}

export function SuspensionNotice({ user }: Props) {
  const { say, language } = useWords();
  const lift = useSuspension(user);
  if (!user.suspension || user.closed) return null;
  const { reason, lastDay } = user.suspension;
  return (
    <Alert color="yellow" icon={<IconBan aria-hidden />}>
      <Group justify="space-between">
        <Stack gap={4} miw={0}>
          <Text size="sm" fw={700}>
            {lastDay
              ? say("suspension.until", { day: formatIsoDay(language, lastDay) })
              : say("suspension.open")}
          </Text>
          <Text size="sm" className="wraps">
            {reason}
          </Text>
        </Stack>
        <Allowed to="people.change">
          <Button variant="default" loading={lift.isPending} onClick={() => lift.mutate(null)}>
            {say("suspension.lift")}
          </Button>
        </Allowed>
      </Group>
      <ProblemNotice error={lift.error} />
    </Alert>
  );
}
