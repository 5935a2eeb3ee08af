// Form that lets upgrades proceed without a switched-off box, which would otherwise block them all.
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useWords } from "../../shared/words.tsx";
import { BoxActionForm } from "./action-form.tsx";
import type { BoxActionProps } from "./action-props.ts";

export function PassOverForm({ box, back }: BoxActionProps & { readonly box: ClusterBoxView }) {
  const { say } = useWords();
  const { id, name } = box;
  const passOver = useApiAction(
    "POST /api/v1/cluster/boxes/{box}/passed-over",
    { params: { box: id } },
    { onSuccess: back, toast: () => say("boxes.pass-over.done", { name }) },
  );
  return (
    <BoxActionForm
      what={[say("boxes.pass-over.what", { name }), say("boxes.pass-over.what.back", { name })]}
      needs={[say("boxes.pass-over.needs")]}
      takes={say("boxes.pass-over.takes")}
      act={say("boxes.pass-over")}
      back={back}
      doing={passOver}
    />
  );
}
