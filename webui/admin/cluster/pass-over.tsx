// Stops waiting for a box that is switched off: it holds every upgrade back.
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import type { ActProps } from "./act.ts";
import { Telling } from "./act-explanation.tsx";

export function PassOver({ box, back }: ActProps & { readonly box: ClusterBoxView }) {
  const { say } = useWords();
  const tell = useUndo();
  const { id, name } = box;
  const doing = useAct(
    () => ask("POST /api/v1/cluster/boxes/{box}/passed-over", { params: { box: id } }),
    () => {
      back();
      tell({ sentence: say("boxes.pass-over.done", { name }) });
    },
  );
  return (
    <Telling
      what={[say("boxes.pass-over.what", { name }), say("boxes.pass-over.what.back", { name })]}
      needs={[say("boxes.pass-over.needs")]}
      takes={say("boxes.pass-over.takes")}
      act={say("boxes.pass-over")}
      back={back}
      doing={doing}
    />
  );
}
