// Documents from this device without an owner: the signed-in user may claim them.
import { Button, Card, Group, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useAct } from "../shared/act.ts";
import { ask } from "../shared/api.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";

export function FromHere() {
  const { say, when } = useWords();
  const { data } = useQuery({
    queryKey: ["me", "unclaimed"],
    queryFn: () => ask("GET /api/v1/me/unclaimed"),
  });
  const claiming = useAct((job: string) => ask("POST /api/v1/me/unclaimed/{job}", { params: { job } }));
  return (
    <>
      {data?.jobs.map(({ id, createdAt, impressions }) => (
        <Card key={id} bg="var(--quoin-card)" p="sm" withBorder>
          <Group justify="space-between" wrap="nowrap">
            <Text>
              {impressions === undefined
                ? say("portal.from-here.unread", { at: when(createdAt) })
                : say("portal.from-here", { n: impressions, at: when(createdAt) })}
            </Text>
            <Button flex="none" loading={claiming.isPending} onClick={() => claiming.mutate(id)}>
              {say("portal.from-here.mine")}
            </Button>
          </Group>
        </Card>
      ))}
      <ProblemNotice error={claiming.error} />
    </>
  );
}
