// Removes a box for ever: with a reason, and its name typed.
import { TextInput } from "@mantine/core";
import { useState } from "react";
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import type { ActProps } from "./act.ts";
import { isName, TypedName } from "./own-acts.tsx";
import { Telling } from "./act-explanation.tsx";
import { heldOf } from "./words.ts";

export function Remove({
  box,
  back,
  done,
}: ActProps & { readonly box: ClusterBoxView; readonly done: () => void }) {
  const { say, money } = useWords();
  const tell = useUndo();
  const [reason, setReason] = useState("");
  const [typed, setTyped] = useState("");
  const { id, name } = box;
  const doing = useAct(
    () =>
      ask("DELETE /api/v1/cluster/boxes/{box}", { params: { box: id }, query: { reason: reason.trim() } }),
    () => {
      done();
      tell({ sentence: say("boxes.remove.done", { name }) });
    },
  );
  return (
    <Telling
      what={[
        say("boxes.remove.what", { name }),
        say("boxes.remove.what.jobs"),
        say("boxes.remove.what.money", { amount: money(heldOf(box)) }),
      ]}
      needs={[say("boxes.remove.needs")]}
      takes={say("boxes.remove.takes")}
      act={say("boxes.remove")}
      back={back}
      doing={doing}
      ready={reason.trim() !== "" && isName(typed, box)}
      final
    >
      <TextInput
        label={say("boxes.remove.reason")}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
        maxLength={200}
      />
      <TypedName box={box} typed={typed} type={setTyped} />
    </Telling>
  );
}
