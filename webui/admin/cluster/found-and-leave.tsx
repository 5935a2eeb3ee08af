// Forms for the two actions that restart this box: founding a cluster and leaving one.
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { TextField } from "../../shared/form.tsx";
import { useWords } from "../../shared/words.tsx";
import { BoxActionForm } from "./action-form.tsx";
import type { BoxActionProps } from "./action-props.ts";
import { SettingLink } from "../parts/setting-link.tsx";

/** Explains the founding of a cluster, with the button that does it. */
export function FoundClusterForm({ back, restarts }: BoxActionProps) {
  const { say } = useWords();
  const mutation = useApiAction("POST /api/v1/cluster", {}, ({ startedAt }) =>
    restarts({ act: "begin", since: startedAt }),
  );
  return (
    <BoxActionForm
      what={[say("boxes.begin.what"), say("boxes.begin.what.main"), say("boxes.begin.what.cut")]}
      needs={[say("boxes.begin.needs.etcd"), say("boxes.begin.needs.address")]}
      takes={say("boxes.begin.takes")}
      act={say("boxes.begin.act")}
      back={back}
      doing={mutation}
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
  const form = useFields({ typed: "" });
  const { typed } = form.values;
  const mutation = useApiAction("DELETE /api/v1/cluster/membership", {}, ({ startedAt }) =>
    restarts({ act: "leave", since: startedAt }),
  );
  return (
    <BoxActionForm
      what={[say("boxes.leave.what"), say("boxes.leave.what.new")]}
      needs={[say("boxes.leave.needs")]}
      takes={say("boxes.leave.takes")}
      act={say("boxes.leave")}
      back={back}
      doing={mutation}
      ready={matchesBoxName(typed, box)}
      final
    >
      <BoxNameConfirmation box={box} typed={typed} type={form.set("typed")} />
    </BoxActionForm>
  );
}

/** Says whether a typed text is the name of a box, ignoring case and outer blanks. */
export const matchesBoxName = (typed: string, { name }: ClusterBoxView): boolean =>
  typed.trim().toLowerCase() === name.trim().toLowerCase();

/** Field in which the administrator types a box's name to confirm an action. */
export function BoxNameConfirmation({
  box: { name },
  typed,
  type,
}: {
  readonly box: ClusterBoxView;
  readonly typed: string;
  readonly type: (typed: string) => void;
}) {
  const { say } = useWords();
  return <TextField label={say("boxes.remove.typed", { name })} value={typed} change={type} isVerbatim />;
}
