// Acts of this box on itself, which restart it: founding a cluster, and leaving one.
import { TextInput } from "@mantine/core";
import { useState } from "react";
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";
import type { ActProps } from "./act.ts";
import { Telling } from "./act-explanation.tsx";

/** Explains the founding of a cluster, with the button that does it. */
export function Begin({ back, restarts }: ActProps) {
  const { say } = useWords();
  const doing = useAct(
    () => ask("POST /api/v1/cluster"),
    ({ startedAt }) => restarts({ act: "begin", since: startedAt }),
  );
  return (
    <Telling
      what={[say("boxes.begin.what"), say("boxes.begin.what.main"), say("boxes.begin.what.cut")]}
      needs={[say("boxes.begin.needs.etcd"), say("boxes.begin.needs.address")]}
      takes={say("boxes.begin.takes")}
      act={say("boxes.begin.act")}
      back={back}
      doing={doing}
    />
  );
}

/** Explains leaving the cluster; its button needs the name of the box typed. */
export function Leave({ box, back, restarts }: ActProps & { readonly box: ClusterBoxView }) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const doing = useAct(
    () => ask("DELETE /api/v1/cluster/membership"),
    ({ startedAt }) => restarts({ act: "leave", since: startedAt }),
  );
  return (
    <Telling
      what={[say("boxes.leave.what"), say("boxes.leave.what.new")]}
      needs={[say("boxes.leave.needs")]}
      takes={say("boxes.leave.takes")}
      act={say("boxes.leave")}
      back={back}
      doing={doing}
      ready={isName(typed, box)}
      final
    >
      <TypedName box={box} typed={typed} type={setTyped} />
    </Telling>
  );
}

/** Says whether a typed text is the name of a box, ignoring case and outer blanks. */
export const isName = (typed: string, { name }: ClusterBoxView): boolean =>
  typed.trim().toLowerCase() === name.trim().toLowerCase();

/** Field in which the name of a box is typed to confirm an act. */
export function TypedName({
  box: { name },
  typed,
  type,
}: {
  readonly box: ClusterBoxView;
  readonly typed: string;
  readonly type: (typed: string) => void;
}) {
  const { say } = useWords();
  return (
    <TextInput
      label={say("boxes.remove.typed", { name })}
      value={typed}
      onChange={(event) => type(event.currentTarget.value)}
      autoCapitalize="none"
      autoComplete="off"
      spellCheck={false}
    />
  );
}
