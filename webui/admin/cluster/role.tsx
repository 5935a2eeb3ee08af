// Form that makes a box a voting member of the cluster (voter) or a non-voting one (observer). It first shows
// how many voters there will be, and how many voter failures the cluster can then survive.
import { useQuery } from "@tanstack/react-query";
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useAction } from "../../shared/actions.ts";
import { callApi } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";
import { statusQuery } from "../parts/queries.ts";
import { BoxActionForm } from "./action-form.tsx";
import type { BoxActionProps } from "./action-props.ts";
import { countVoters, describeFaultTolerance } from "./status.ts";

export function RoleChangeForm({
  box,
  promotes,
  cluster,
  back,
  restarts,
}: BoxActionProps & { readonly box: ClusterBoxView; readonly promotes: boolean }) {
  const words = useWords();
  const { say } = words;
  const { data: status } = useQuery(statusQuery);
  const { name, here } = box;
  const act = promotes ? "promote" : "demote";
  const params = { box: box.id };
  const changeRole = useAction(
    () =>
      promotes
        ? callApi("POST /api/v1/cluster/boxes/{box}/vote", { params })
        : callApi("DELETE /api/v1/cluster/boxes/{box}/vote", { params }),
    {
      onSuccess: () => {
        if (here && status) restarts({ act: "demote", since: status.startedAt });
        else back();
      },
      toast: () => say(`boxes.${act}.done`, { name }),
    },
  );
  return (
    <BoxActionForm
      what={[
        say(`boxes.${act}.what`, { name }),
        describeFaultTolerance(words, countVoters(cluster) + (promotes ? 1 : -1)),
      ]}
      needs={
        promotes
          ? [say("boxes.promote.needs.etcd", { name }), say("boxes.promote.needs.place")]
          : [say("boxes.demote.needs")]
      }
      takes={say(`boxes.${act}.takes`, { name })}
      act={say(`boxes.${act}.of`, { name })}
      back={back}
      doing={changeRole}
    />
  );
}
