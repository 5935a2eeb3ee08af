// Lists the browsers in which the user is signed in, with a sign-out button for each.
import { Button, Group, Text } from "@mantine/core";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function SignedInBrowsers() {
  const { say, when } = useWords();
  const { data } = useApi("GET /api/v1/me/browsers");
  const { mutate, error } = useApiAction(
    "DELETE /api/v1/me/browsers/{browser}",
    (browser: string) => ({ params: { browser } }),
    { refetch: "awaited" },
  );
  return (
    <CollapsibleSection title={say("portal.mine.browsers")}>
      <SteadyRows>
        {data?.browsers.map(({ id, address, agent, createdAt, current }) => (
          <Group key={id} className="gives-way">
            <div>
              <Text lineClamp={1}>{describeUserAgent(agent) || address}</Text>
              <Hint>{`${address} · ${when(createdAt)}`}</Hint>
            </div>
            {current ? (
              <Hint>{say("portal.mine.browsers.this")}</Hint>
            ) : (
              <Button variant="default" flex="none" onClick={() => mutate(id)}>
                {say("portal.mine.browsers.out")}
              </Button>
            )}
          </Group>
        ))}
      </SteadyRows>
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
