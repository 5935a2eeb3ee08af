// Browsers in which a user is signed in, with the way out of each.
import { Button, Group, Text } from "@mantine/core";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { ask } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { Folded } from "./folded.tsx";

export function Browsers() {
  const { say, when } = useWords();
  const client = useQueryClient();
  const { data } = useQuery({ queryKey: ["me", "browsers"], queryFn: () => ask("GET /api/v1/me/browsers") });
  const { mutate, error } = useMutation({
    mutationFn: (browser: string) => ask("DELETE /api/v1/me/browsers/{browser}", { params: { browser } }),
    onSettled: () => client.invalidateQueries({ queryKey: ["me", "browsers"] }),
  });
  return (
    <Folded title={say("portal.mine.browsers")}>
      {data?.browsers.map(({ id, address, agent, createdAt, current }) => (
        <Group key={id} justify="space-between" wrap="nowrap">
          <div style={{ minWidth: 0 }}>
            <Text lineClamp={1}>{nameOf(agent) || address}</Text>
            <Text size="sm" c="dimmed">
              {`${address} · ${when(createdAt)}`}
            </Text>
          </div>
          {current ? (
            <Text size="sm" c="dimmed">
              {say("portal.mine.browsers.this")}
            </Text>
          ) : (
            <Button variant="default" flex="none" onClick={() => mutate(id)}>
              {say("portal.mine.browsers.out")}
            </Button>
          )}
        </Group>
      ))}
      <ProblemNotice error={error} />
    </Folded>
  );
}

/** Name of a browser as people know it, from its User-Agent. */
function nameOf(agent: string): string {
  const program = /(Firefox|Edg|OPR|Chrome|Safari)\//.exec(agent)?.[1] ?? "";
  const system = /(Android|iPhone|iPad|Windows|Mac OS X|CrOS|Linux)/.exec(agent)?.[1] ?? "";
  return [
    program.replace("Edg", "Edge").replace("OPR", "Opera"),
    system.replace("Mac OS X", "macOS").replace("CrOS", "ChromeOS"),
  ]
    .filter((part) => part !== "")
    .join(" · ");
}
