// Shown on a box that is in no cluster. It links to the box's page, and offers to create or join a cluster.
import { Button, Group, Text } from "@mantine/core";
import { IconArrowsJoin, IconServer2 } from "@tabler/icons-react";
import type { ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import { BoxList } from "./list.tsx";
import type { BoxSelection } from "./selection.ts";

export function SingleBox({
  cluster,
  chosen,
}: {
  readonly cluster: ClusterView;
  readonly chosen: BoxSelection;
}) {
  const { say } = useWords();
  return (
    <>
      <BoxList cluster={cluster} />
      <Section title={say("boxes.alone")}>
        <Text maw={620}>{say("boxes.alone.why")}</Text>
        <Group>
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
      </Section>
    </>
  );
}
