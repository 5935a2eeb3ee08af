// Forms for the two actions that restart this box: founding a cluster and leaving one.
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useWords } from "../../shared/words.tsx";
import { BoxActionForm } from "./action-form.tsx";
import type { BoxActionProps } from "./action-props.ts";
import { SettingLink } from "../parts/setting-link.tsx";

/** Explains the founding of a cluster, with the button that does it. */
export function FoundClusterForm({ back, restarts }: BoxActionProps) {
  const { say } = useWords();
  const found = useApiAction("POST /api/v1/cluster", {}, ({ startedAt }) =>
    restarts({ act: "begin", since: startedAt }),
  );
  return (
    <BoxActionForm
      what={[say("boxes.begin.what"), say("boxes.begin.what.main"), say("boxes.begin.what.cut")]}
      needs={[say("boxes.begin.needs.etcd"), say("boxes.begin.needs.address")]}
      takes={say("boxes.begin.takes")}
      act={say("boxes.begin.act")}
      back={back}
      doing={found}
    >
      <div>
        <SettingLink after="boxes.begin.needs.address" />
      </div>
    </BoxActionForm>
  );
}

/** Form for leaving the cluster. The administrator confirms by typing the box's name. */
export function LeaveClusterForm({ box, back, restarts }: BoxActionProps & { readonly box: ClusterBoxView }) {
  const { say } = useWords();
  const leave = useApiAction("DELETE /api/v1/cluster/membership", {}, ({ startedAt }) =>
    restarts({ act: "leave", since: startedAt }),
  );
  return (
    <BoxActionForm
      what={[say("boxes.leave.what"), say("boxes.leave.what.new")]}
      needs={[say("boxes.leave.needs")]}
      takes={say("boxes.leave.takes")}
      act={say("boxes.leave")}
      back={back}
      doing={leave}
      confirmedBy={box}
    />
  );
}
