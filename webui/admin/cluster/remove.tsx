// Form that removes a box for good. It requires a reason and the box's name as confirmation.
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { TextField } from "../../shared/form.tsx";
import { useWords } from "../../shared/words.tsx";
import { BoxActionForm } from "./action-form.tsx";
import type { BoxActionProps } from "./action-props.ts";
import { heldCreditOf } from "./status.ts";

export function RemoveBoxForm({
  box,
  back,
  done,
}: BoxActionProps & { readonly box: ClusterBoxView; readonly done: () => void }) {
  const { say, money } = useWords();
  const form = useFields({ reason: "" });
  const { reason } = form.values;
  const { id, name } = box;
  const remove = useApiAction(
    "DELETE /api/v1/cluster/boxes/{box}",
    { params: { box: id }, query: { reason: reason.trim() } },
    { onSuccess: done, toast: () => say("boxes.remove.done", { name }) },
  );
  return (
    <BoxActionForm
      what={[
        say("boxes.remove.what", { name }),
        say("boxes.remove.what.jobs"),
        say("boxes.remove.what.money", { amount: money(heldCreditOf(box)) }),
      ]}
      needs={[say("boxes.remove.needs")]}
      takes={say("boxes.remove.takes")}
      act={say("boxes.remove")}
      back={back}
      doing={remove}
      ready={reason.trim() !== ""}
      confirmedBy={box}
    >
      <TextField label={say("boxes.remove.reason")} {...form.bind("reason")} />
    </BoxActionForm>
  );
}
