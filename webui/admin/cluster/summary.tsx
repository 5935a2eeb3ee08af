// Cluster status card: what works at this box now, what is pending, and how many boxes may fail.
import { Card, Group, Text } from "@mantine/core";
import type { ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { Hint, toneIcons } from "../../shared/states.tsx";
import { type Tone, toneColor } from "../../shared/theme.ts";
import { useWords } from "../../shared/words.tsx";
import { countVoters, isMember } from "./status.ts";
import { PageLink } from "../../shared/links.tsx";

const findingTones = { needs: "needs", advice: "waiting", none: "ready" } as const;

const clusterToneOf = ({ cutOffSince, worstFinding }: ClusterView): Tone =>
  cutOffSince === undefined ? findingTones[worstFinding ?? "none"] : "cutoff";

export function ClusterSummary({ cluster }: { readonly cluster: ClusterView }) {
  const { say, money } = useWords();
  const { boxes, mayFail, sentence, upgrade, level, exposure } = cluster;
  const tone = clusterToneOf(cluster);
  const Icon = toneIcons[tone];
  const numbers = [
    say("boxes.count", { n: boxes.filter(isMember).length }),
    say("boxes.count.main", { n: countVoters(cluster) }),
    mayFail === 0 ? say("boxes.may-fail.none") : say("boxes.may-fail", { n: mayFail }),
    say("boxes.level", { level: String(level) }),
  ];
  return (
    <Card bg="var(--quoin-card)" shadow="sm" p="md" component="section" role="status">
      <Group wrap="nowrap" align="flex-start" gap="sm">
        <Icon
          size={28}
          color={`var(--mantine-color-${toneColor[tone]}-text)`}
          style={{ flex: "none" }}
          aria-hidden
        />
        <div>
          <Text fw={600}>{sentence}</Text>
          {exposure.setAside + exposure.overdraft > 0 && (
            <Text>
              {say("boxes.exposure", {
                setAside: money(exposure.setAside),
                overdraft: money(exposure.overdraft),
              })}
            </Text>
          )}
          {cluster.role === "voter" && !cluster.linked && <Text>{say("boxes.cut-off.waits")}</Text>}
          {upgrade !== undefined && <Text>{upgrade}</Text>}
          <Hint className="figures">{numbers.join(" · ")}</Hint>
          {cluster.worstFinding && (
            <PageLink href="/admin" size="sm">
              {say("findings.show")}
            </PageLink>
          )}
        </div>
      </Group>
    </Card>
  );
}
