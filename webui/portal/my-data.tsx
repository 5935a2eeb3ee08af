// A user's own data, as one file to keep.
import { Button, Group, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { address, ask } from "../shared/api.ts";
import { useWords } from "../shared/words.tsx";
import { Folded } from "./folded.tsx";

export function MyData() {
  const { say } = useWords();
  const { data } = useQuery({ queryKey: ["me", "privacy"], queryFn: () => ask("GET /api/v1/me/privacy") });
  return (
    <Folded title={say("portal.data")}>
      <Text size="sm" c="dimmed">
        {say("portal.data.hint")} {data && say("portal.data.titles", { n: data.titles })}
      </Text>
      <Group>
        <Button
          component="a"
          variant="default"
          href={address("GET /api/v1/me/data")}
          leftSection={<IconDownload size={18} aria-hidden />}
        >
          {say("portal.data.get")}
        </Button>
      </Group>
    </Folded>
  );
}
