// Follows the restart that an action on the cluster causes, and tells the administrator about it.
import { Alert } from "@mantine/core";
import { IconRefresh } from "@tabler/icons-react";
import { type ReactNode, useEffect, useState } from "react";
import type { ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { SuccessAlert } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import type { PendingRestart } from "./action-props.ts";
import { useRestartProgress } from "./restart-wait.ts";

export function useRestartNotice(cluster: ClusterView | undefined): {
  readonly notice: ReactNode;
  readonly isWaiting: boolean;
  readonly follow: (restart: PendingRestart) => void;
} {
  const { say } = useWords();
  const [restart, follow] = useState<PendingRestart>();
  const progress = useRestartProgress(restart?.since);
  useEffect(() => {
    if (progress !== "another") return;
    // The restart ended all sessions, so load a fresh page with no cached state.
    location.assign(restart?.act === "join" ? "/admin/boxes?joined=1" : "/admin");
  }, [progress, restart]);
  const isFounded =
    restart?.act === "begin" &&
    progress === "back" &&
    cluster?.role === "voter" &&
    cluster.boxes.length === 1;
  const notice =
    restart && progress === "coming" ? (
      <Alert color="yellow" mb="md" icon={<IconRefresh aria-hidden />} role="status">
        {say(`boxes.${restart.act}.waits`)}
      </Alert>
    ) : (
      isFounded && <SuccessAlert mb="md">{say("boxes.begin.done")}</SuccessAlert>
    );
  return { notice, isWaiting: progress === "coming", follow };
}
