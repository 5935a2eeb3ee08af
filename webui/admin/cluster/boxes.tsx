// List of the boxes that share the ledger: what works there now, and beside the list one of them with its acts.
import { Alert, Button, Skeleton, Stack } from "@mantine/core";
import { IconCircleCheck, IconList, IconPlus, IconRefresh } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { useWords } from "../../shared/words.tsx";
import { clusterAsked } from "./queries.ts";
import { Failed } from "../parts/failed.tsx";
import { PageHead } from "../parts/page-head.tsx";
import type { Restart } from "./act.ts";
import { Alone } from "./single-box.tsx";
import { useBackAgain } from "./restart-wait.ts";
import { Beside } from "./box-panel.tsx";
import { useChosen } from "./selection.ts";
import { BoxList } from "./list.tsx";
import { Now } from "./summary.tsx";
import { Recovery } from "./recovery.tsx";

export function Boxes() {
  const { say, language } = useWords();
  const { data: cluster, error, refetch } = useQuery(clusterAsked(language));
  const chosen = useChosen();
  const [restart, setRestart] = useState<Restart>();
  const coming = useBackAgain(restart?.since);
  useEffect(() => {
    if (coming !== "another") return;
    // All sessions have ended: a new page, which knows nothing of the one before.
    location.assign(restart?.act === "join" ? "/admin/boxes?joined=1" : "/admin");
  }, [coming, restart]);
  if (error && !cluster) return <Failed error={error} again={() => void refetch()} />;
  const mayLetIn = cluster?.role === "voter";
  return (
    <>
      <PageHead title={say("admin.page.boxes")} hint={say("boxes.hint")}>
        {mayLetIn && (
          <Button
            variant="default"
            leftSection={<IconList size={18} aria-hidden />}
            onClick={() => chosen.read("invite")}
          >
            {say("boxes.invite")}
          </Button>
        )}
        {mayLetIn && (
          <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={() => chosen.read("token")}>
            {say("boxes.token")}
          </Button>
        )}
      </PageHead>
      <Stack>
        {restart && coming === "coming" && (
          <Alert color="yellow" icon={<IconRefresh aria-hidden />} role="status">
            {say(`boxes.${restart.act}.waits`)}
          </Alert>
        )}
        {restart?.act === "begin" &&
          coming === "back" &&
          cluster?.role === "voter" &&
          cluster.boxes.length === 1 && (
            <Alert color="green" icon={<IconCircleCheck aria-hidden />} role="status">
              {say("boxes.begin.done")}
            </Alert>
          )}
        {cluster ? (
          <Shown cluster={cluster} isWaiting={coming === "coming"} chosen={chosen} />
        ) : (
          <Skeleton h={320} />
        )}
      </Stack>
      {cluster && (
        <Beside
          cluster={cluster}
          chosen={chosen}
          restarts={(started) => {
            chosen.close();
            setRestart(started);
          }}
        />
      )}
    </>
  );
}

function Shown({
  cluster,
  isWaiting,
  chosen,
}: {
  readonly cluster: ClusterView;
  readonly isWaiting: boolean;
  readonly chosen: ReturnType<typeof useChosen>;
}) {
  if (cluster.role === "alone") return isWaiting ? null : <Alone chosen={chosen} />;
  return (
    <>
      <Now cluster={cluster} />
      <BoxList cluster={cluster} addressOf={chosen.addressOf} />
      <Recovery cluster={cluster} read={chosen.read} />
    </>
  );
}
