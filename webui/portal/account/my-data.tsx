// Lets users download all of their personal data as one file.
import { Group } from "@mantine/core";
import { apiUrl } from "#shared/api.ts";
import { DownloadLink } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function MyData() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/privacy");
  return (
    <CollapsibleSection title={say("portal.data")}>
      <Hint>
        {say("portal.data.hint")} {data && say("portal.data.titles", { n: data.titles })}
      </Hint>
      <Group>
        <DownloadLink href={apiUrl("GET /api/v1/me/data")}>{say("portal.data.get")}</DownloadLink>
      </Group>
    </CollapsibleSection>
  );
}
