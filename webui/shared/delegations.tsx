// A user's delegations: who may print their jobs, whose jobs they may print, and a form that adds one.
import { Button, Group, Stack, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import type { DelegationsView } from "../../daemon/features/jobs/routes/delegations.ts";
import { formatDay } from "../../daemon/words/format.ts";
import { useAction } from "./actions.ts";
import { ProblemNotice } from "./states.tsx";
import { useWords, useZone } from "./words.tsx";

interface Props {
  readonly delegations: DelegationsView | undefined;
  readonly give: (to: string, until: string) => Promise<unknown>;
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
    () => give(to.trim(), until),
    () => setTo(""),
  );
  const revoke = useAction((login: string) => end(login));
  const isReady = to.trim() !== "" && until !== "";
  return (
    <Stack gap="sm">
      <Text size="sm" c="dimmed">
        {say("delegation.hint")}
      </Text>
      {delegations?.given.map(({ login, name, until: at }) => (
        <Group key={login} justify="space-between" wrap="nowrap">
          <div>
            <Text dir="auto">{name}</Text>
            <Text size="sm" c="dimmed">
              {say("delegation.until.day", { day: formatLastDay(at) })}
            </Text>
          </div>
          <Button variant="default" loading={revoke.isPending} onClick={() => revoke.mutate(login)}>
            {say("delegation.end")}
          </Button>
        </Group>
      ))}
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (isReady) add.mutate();
        }}
      >
        <Group align="flex-end" gap="sm">
          <TextInput
            flex="1 1 160px"
            label={say("delegation.login")}
            value={to}
            onChange={(event) => setTo(event.currentTarget.value)}
            maxLength={200}
            autoCapitalize="none"
            autoComplete="off"
            spellCheck={false}
          />
          <TextInput
            type="date"
            label={say("delegation.until")}
            value={until}
            onChange={(event) => setUntil(event.currentTarget.value)}
          />
          <Button type="submit" variant="default" loading={add.isPending} disabled={!isReady}>
            {say("delegation.give")}
          </Button>
        </Group>
      </form>
      <ProblemNotice error={add.error ?? revoke.error} />
      {delegations?.received.map(({ login, name, until: at }) => (
        <Text key={login} size="sm">
          {say("delegation.received.of", { name, day: formatLastDay(at) })}
        </Text>
      ))}
    </Stack>
  );
}
