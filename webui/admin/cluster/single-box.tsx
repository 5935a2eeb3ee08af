// Shown on a box that is in no cluster: explains the benefits of one, and offers to found or join one.
import { Button, Card, Group, Stack, Text, ThemeIcon, Title } from "@mantine/core";
import { IconArrowsJoin, IconServer2 } from "@tabler/icons-react";
import { useWords } from "../../shared/words.tsx";
import type { BoxSelection } from "./selection.ts";

export function SingleBoxCard({ chosen }: { readonly chosen: BoxSelection }) {
  const { say } = useWords();
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p={{ base: "md", sm: "xl" }} component="section">
      <Stack align="center" ta="center" gap="sm">
        <ThemeIcon variant="light" size={56} radius="xl">
          <IconServer2 size={30} aria-hidden />
        </ThemeIcon>
        <Title order={2} size="h3">
          {say("boxes.alone")}
        </Title>
        <Text maw={620}>{say("boxes.alone.why")}</Text>
        <Group justify="center" mt="sm">
          <Button leftSection={<IconServer2 size={18} aria-hidden />} onClick={() => chosen.read("begin")}>
            {say("boxes.begin")}
          </Button>
          <Button
            variant="default"
            leftSection={<IconArrowsJoin size={18} aria-hidden />}
            onClick={() => chosen.read("join")}
          >
            {say("boxes.join")}
          </Button>
        </Group>
      </Stack>
    </Card>
  );
}
