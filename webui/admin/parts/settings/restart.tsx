// Offers to restart the box when changes need a restart, and waits until the box is back.
import { Alert, Button, Group, Text } from "@mantine/core";
import { IconRefresh } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { derivedKey } from "#shared/queries.ts";
import { statusQuery } from "../queries.ts";

const pollMs = 500;

/** Returns true until the box reports a start time other than `since`. */
export function useRestarting(since: number | undefined): boolean {
  const { data } = useQuery({
    ...statusQuery,
    queryKey: derivedKey("GET /api/v1/status"),
    refetchInterval: pollMs,
    enabled: since !== undefined,
  });
  return since !== undefined && (data === undefined || data.startedAt === since);
}

/** Notice that offers the restart, and says how many jobs are printing. */
export function RestartOffer() {
  const { say } = useWords();
  const [since, setSince] = useState<number>();
  const isRestarting = useRestarting(since);
  const { data: status } = useQuery(statusQuery);
  const { mutate, error, isPending } = useApiAction("POST /api/v1/box/restart", {}, ({ startedAt }) =>
    setSince(startedAt),
  );
  const printing = status?.jobs.printing ?? 0;
  return (
    <Alert
      color="yellow"
      icon={<IconRefresh aria-hidden />}
      title={say("settings.restart")}
      role="status"
      mb="md"
    >
      <Text mb="sm">
        {say(printing > 0 ? "settings.restart.printing" : "settings.restart.hint", { n: printing })}
      </Text>
      <Group>
        <Button loading={isPending || isRestarting} onClick={() => mutate()}>
          {say("settings.restart.now")}
        </Button>
        {isRestarting && <Text>{say("settings.restarting")}</Text>}
      </Group>
      <ProblemNotice error={error} />
    </Alert>
  );
}
