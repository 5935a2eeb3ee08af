// Page of the boxes in the cluster: a status summary, the list, and a drawer with the selected box and its
// actions.
import { Alert, Button, Skeleton, Stack } from "@mantine/core";
import { IconCircleCheck, IconList, IconPlus, IconRefresh } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { useWords } from "../../shared/words.tsx";
import { LoadError } from "../parts/load-error.tsx";
import { PageHead } from "../parts/page-head.tsx";
import type { PendingRestart } from "./action-props.ts";
import { BoxPanel } from "./box-panel.tsx";
import { BoxList } from "./list.tsx";
import { clusterQuery } from "./queries.ts";
import { RecoverySection } from "./recovery.tsx";
import { useRestartProgress } from "./restart-wait.ts";
import { useBoxSelection } from "./selection.ts";
import { SingleBoxCard } from "./single-box.tsx";
import { ClusterSummary } from "./summary.tsx";

export function BoxesPage() {
  const { say, language } = useWords();
  const { data: cluster, error, refetch } = useQuery(clusterQuery(language));
  const selection = useBoxSelection();
  const [restart, setRestart] = useState<PendingRestart>();
  const restartProgress = useRestartProgress(restart?.since);
  useEffect(() => {
    if (restartProgress !== "another") return;
    // The restart ended all sessions, so load a fresh page with no cached state.
    location.assign(restart?.act === "join" ? "/admin/boxes?joined=1" : "/admin");
  }, [restartProgress, restart]);
  if (error && !cluster) return <LoadError error={error} again={() => void refetch()} />;
  const mayAddBox = cluster?.role === "voter";
  return (
    <>
      <PageHead title={say("admin.page.boxes")} hint={say("boxes.hint")}>
        {mayAddBox && (
          <Button
            variant="default"
            leftSection={<IconList size={18} aria-hidden />}
            onClick={() => selection.read("invite")}
          >
            {say("boxes.invite")}
          </Button>
        )}
        {mayAddBox && (
          <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={() => selection.read("token")}>
            {say("boxes.token")}
          </Button>
        )}
      </PageHead>
      <Stack>
        {restart && restartProgress === "coming" && (
          <Alert color="yellow" icon={<IconRefresh aria-hidden />} role="status">
            {say(`boxes.${restart.act}.waits`)}
          </Alert>
        )}
        {restart?.act === "begin" &&
          restartProgress === "back" &&
          cluster?.role === "voter" &&
          cluster.boxes.length === 1 && (
            <Alert color="green" icon={<IconCircleCheck aria-hidden />} role="status">
              {say("boxes.begin.done")}
            </Alert>
          )}
        {cluster ? (
          <ClusterOverview cluster={cluster} isWaiting={restartProgress === "coming"} chosen={selection} />
        ) : (
          <Skeleton h={320} />
        )}
      </Stack>
      {cluster && (
        <BoxPanel
          cluster={cluster}
          chosen={selection}
          restarts={(pendingRestart) => {
            selection.close();
            setRestart(pendingRestart);
          }}
        />
      )}
    </>
  );
}

function ClusterOverview({
  cluster,
  isWaiting,
  chosen,
}: {
  readonly cluster: ClusterView;
  readonly isWaiting: boolean;
  readonly chosen: ReturnType<typeof useBoxSelection>;
}) {
  if (cluster.role === "alone") return isWaiting ? null : <SingleBoxCard chosen={chosen} />;
  return (
    <>
      <ClusterSummary cluster={cluster} />
      <BoxList cluster={cluster} addressOf={chosen.addressOf} />
      <RecoverySection cluster={cluster} read={chosen.read} />
    </>
  );
}
