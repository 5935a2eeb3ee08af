// A user's delegations: who may print their jobs, whose jobs they may print, and a form that adds one.

import { Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { DelegationsView } from "#features/jobs/routes/delegations.ts";
import { formatDay } from "#words/format.ts";
import { useAction } from "./actions.ts";
import { ComingDateField } from "./forms/coming-date-field.tsx";
import { Form, SubmitButton, TextField } from "./forms/form.tsx";
import { useWords, useZone } from "./languages/words.tsx";
import { Hint, ProblemNotice } from "./layout/states.tsx";
import { SteadyRows } from "./layout/steady-rows.tsx";
import { maxLengthOf } from "./limits.ts";

interface Props {
  readonly delegations: DelegationsView | undefined;
  /** Without it there is no form, and delegations can only be ended. */
  readonly give: ((to: string, body: { readonly until?: string }) => Promise<unknown>) | undefined;
  readonly end: (to: string) => Promise<unknown>;
}

export function Delegations({ delegations, give, end }: Props) {
  const { say, language } = useWords();
  const zone = useZone();
  /**
   * A delegation's end time is exclusive, so its last day is the day that contains the millisecond before the
   * end.
   */
  const formatLastDay = (end: number): string => formatDay(language, end - 1, zone);
  const [to, setTo] = useState("");
  const [until, setUntil] = useState("");
  const add = useAction(
    async () => give?.(to.trim(), until === "" ? {} : { until }),
    () => setTo(""),
  );
  const revoke = useAction((login: string) => end(login));
  const isReady = to.trim() !== "";
  return (
    <Stack gap="sm">
      <Hint>{say("delegation.hint")}</Hint>
      <SteadyRows>
        {delegations?.given.map(({ login, name, until: at, endless }) => (
          <Group key={login} justify="space-between" wrap="nowrap">
            <div>
              <Text dir="auto">{name}</Text>
              <Hint>
                {endless
                  ? say("delegation.endless")
                  : say("delegation.until.day", { day: formatLastDay(at) })}
              </Hint>
            </div>
            <Button variant="default" loading={revoke.isPending} onClick={() => revoke.mutate(login)}>
              {say("delegation.end")}
            </Button>
          </Group>
        ))}
      </SteadyRows>
      {give && (
        <Form action={add} isReady={isReady}>
          <Group align="flex-end" gap="sm">
            <TextField
              flex="1 1 160px"
              label={say("delegation.login")}
              data-path="login"
              aria-required
              value={to}
              change={setTo}
              maxLength={maxLengthOf("PUT /api/v1/me/delegations/{to}", "to")}
              isVerbatim
            />
            <ComingDateField label={say("delegation.until.optional")} value={until} change={setUntil} />
            <SubmitButton variant="default">{say("delegation.give")}</SubmitButton>
          </Group>
        </Form>
      )}
      <ProblemNotice error={add.error ?? revoke.error} />
      {delegations?.received.map(({ login, name, until: at, endless }) => (
        <Text key={login} size="sm">
          {endless
            ? say("delegation.received.endless", { name })
            : say("delegation.received.of", { name, day: formatLastDay(at) })}
        </Text>
      ))}
    </Stack>
  );
}
