// Lists the browsers in which the user is signed in, with a sign-out button for each.
import { Button, Group, Text } from "@mantine/core";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { callApi } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { CollapsibleSection } from "./collapsible-section.tsx";

export function SignedInBrowsers() {
  const { say, when } = useWords();
  const client = useQueryClient();
  const { data } = useQuery({
    queryKey: ["me", "browsers"],
    queryFn: () => callApi("GET /api/v1/me/browsers"),
  });
  const { mutate, error } = useMutation({
    mutationFn: (browser: string) => callApi("DELETE /api/v1/me/browsers/{browser}", { params: { browser } }),
    onSettled: () => client.invalidateQueries({ queryKey: ["me", "browsers"] }),
  });
  return (
    <CollapsibleSection title={say("portal.mine.browsers")}>
      {data?.browsers.map(({ id, address, agent, createdAt, current }) => (
        <Group key={id} justify="space-between" wrap="nowrap">
          <div style={{ minWidth: 0 }}>
            <Text lineClamp={1}>{describeUserAgent(agent) || address}</Text>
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
    </CollapsibleSection>
  );
}

/** Derives a readable browser and system name from a User-Agent. */
function describeUserAgent(agent: string): string {
  const program = /(Firefox|Edg|OPR|Chrome|Safari)\//.exec(agent)?.[1] ?? "";
  const system = /(Android|iPhone|iPad|Windows|Mac OS X|CrOS|Linux)/.exec(agent)?.[1] ?? "";
  return [
    program.replace("Edg", "Edge").replace("OPR", "Opera"),
    system.replace("Mac OS X", "macOS").replace("CrOS", "ChromeOS"),
  ]
    .filter((part) => part !== "")
    .join(" · ");
}
