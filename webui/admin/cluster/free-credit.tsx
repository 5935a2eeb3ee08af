// Form that takes back the users' credit that was set aside for a box to spend offline, when that box is not
// expected back soon. The form first shows the amount, and the risk if the box is in fact still running.
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useApiAction } from "../../shared/actions.ts";
import { useFields } from "../../shared/fields.ts";
import { TextField } from "../../shared/form.tsx";
import { useWords } from "../../shared/words.tsx";
import { BoxActionForm } from "./action-form.tsx";
import type { BoxActionProps } from "./action-props.ts";
import { heldCreditOf } from "./status.ts";

export function FreeCreditForm({ box, back }: BoxActionProps & { readonly box: ClusterBoxView }) {
  const { say, money } = useWords();
  const form = useFields({ reason: "" });
  const { reason } = form.values;
  const { id, name } = box;
  const free = useApiAction(
    "DELETE /api/v1/cluster/boxes/{box}/holdings",
    { params: { box: id }, query: { reason: reason.trim() } },
    { onSuccess: back, toast: ({ freed }) => say("boxes.free.done", { name, amount: money(freed) }) },
  );
  const amount = money(heldCreditOf(box));
  return (
    <BoxActionForm
      what={[
        say("boxes.free.what", { name, amount }),
        say("boxes.free.risk", { name, amount }),
        say("boxes.free.late", { name }),
      ]}
      needs={[say("boxes.free.needs")]}
      takes={say("boxes.free.takes")}
      act={say("boxes.free")}
      back={back}
      doing={free}
      ready={reason.trim() !== ""}
    >
      <TextField label={say("boxes.remove.reason")} {...form.bind("reason")} />
    </BoxActionForm>
  );
}
