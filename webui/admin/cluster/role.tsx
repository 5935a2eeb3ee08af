// Makes a box a voter or an observer; says first how many voters there are then and how many of them may fail.
import { useQuery } from "@tanstack/react-query";
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { statusAsked } from "../parts/queries.ts";
import type { ActProps } from "./act.ts";
import { Telling } from "./act-explanation.tsx";
import { thenOf, votersOf } from "./words.ts";

export function ChangeRole({
  box,
  promotes,
  cluster,
  back,
  restarts,
}: ActProps & { readonly box: ClusterBoxView; readonly promotes: boolean }) {
  const words = useWords();
  const { say } = words;
  const tell = useUndo();
  const { data: status } = useQuery(statusAsked);
  const { name, here } = box;
  const act = promotes ? "promote" : "demote";
  const params = { box: box.id };
  const doing = useAct(
    () =>
      promotes
        ? ask("POST /api/v1/cluster/boxes/{box}/vote", { params })
        : ask("DELETE /api/v1/cluster/boxes/{box}/vote", { params }),
    () => {
      if (here && status) restarts({ act: "demote", since: status.startedAt });
      else back();
      tell({ sentence: say(`boxes.${act}.done`, { name }) });
    },
  );
  return (
    <Telling
      what={[say(`boxes.${act}.what`, { name }), thenOf(words, votersOf(cluster) + (promotes ? 1 : -1))]}
      needs={
        promotes
          ? [say("boxes.promote.needs.etcd", { name }), say("boxes.promote.needs.place")]
          : [say("boxes.demote.needs")]
      }
      takes={say(`boxes.${act}.takes`, { name })}
      act={say(`boxes.${act}.of`, { name })}
      back={back}
      doing={doing}
    />
  );
}
