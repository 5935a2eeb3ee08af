// The first run's two questions about networks, on which depends whose document a job is.
import { Text } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { NetworkForm } from "../settings/networks-card.tsx";

export function SenderNetworks() {
  const { say } = useWords();
  const { data: view, error } = useApi("GET /api/v1/establishment/networks");
  if (!view) return <Pending error={error} height={200} />;
  return (["logins", "shared"] as const).map((trait) => {
    const names = view.named.flatMap((network) => (network[trait] ? network.name : []));
    const answer = trait === "logins" && view.loginsElsewhere ? [...names, say("networks.elsewhere")] : names;
    const preset = { name: say(`first-run.networks.${trait}.name`), allows: view.elsewhere, [trait]: true };
    return (
      <Section key={trait} isBare title={say(`first-run.networks.${trait}`)}>
        <Text>{answer.join(", ") || say("first-run.networks.none")}</Text>
        <Hint>{say(`first-run.networks.${trait}.hint`)}</Hint>
        <div>
          <AsideButton label={say("networks.add")}>
            {(close) => <NetworkForm view={view} preset={preset} close={close} />}
          </AsideButton>
        </div>
      </Section>
    );
  });
}
