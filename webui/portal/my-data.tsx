// Lets users download all of their personal data as one file.
import { Button, Group, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { apiUrl } from "../shared/api.ts";
import { useApi } from "../shared/queries.ts";
import { useWords } from "../shared/words.tsx";
import { CollapsibleSection } from "./collapsible-section.tsx";

export function MyData() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/privacy");
  return (
    <CollapsibleSection title={say("portal.data")}>
      <Text size="sm" c="dimmed">
        {say("portal.data.hint")} {data && say("portal.data.titles", { n: data.titles })}
      </Text>
      <Group>
        <Button
          component="a"
          variant="default"
          href={apiUrl("GET /api/v1/me/data")}
          leftSection={<IconDownload size={18} aria-hidden />}
        >
          {say("portal.data.get")}
        </Button>
      </Group>
    </CollapsibleSection>
  );
}
