// Frees what is set aside for a box that is not expected back soon; says first how much that is, and the risk if the box still runs.
import { TextInput } from "@mantine/core";
import { useState } from "react";
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import type { ActProps } from "./act.ts";
import { Telling } from "./act-explanation.tsx";
import { heldOf } from "./words.ts";

export function Free({ box, back }: ActProps & { readonly box: ClusterBoxView }) {
  const { say, money } = useWords();
  const tell = useUndo();
  const [reason, setReason] = useState("");
  const { id, name } = box;
  const doing = useAct(
    () =>
      ask("DELETE /api/v1/cluster/boxes/{box}/holdings", {
        params: { box: id },
        query: { reason: reason.trim() },
      }),
    ({ freed }) => {
      back();
      tell({ sentence: say("boxes.free.done", { name, amount: money(freed) }) });
    },
  );
  const amount = money(heldOf(box));
  return (
    <Telling
      what={[
        say("boxes.free.what", { name, amount }),
        say("boxes.free.risk", { name, amount }),
        say("boxes.free.late", { name }),
      ]}
      needs={[say("boxes.free.needs")]}
      takes={say("boxes.free.takes")}
      act={say("boxes.free")}
      back={back}
      doing={doing}
      ready={reason.trim() !== ""}
    >
      <TextInput
        label={say("boxes.remove.reason")}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
        maxLength={200}
      />
    </Telling>
  );
}
