// Remedies for a box that cannot go on by itself: halted, left without the other voters, or removed from its cluster.
import { Button, Group, Text, TextInput } from "@mantine/core";
import { useState } from "react";
import type { ClusterBoxView, ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import { Telling } from "./act-explanation.tsx";
import type { ActProps } from "./act.ts";
import { isName, TypedName } from "./own-acts.tsx";
import type { BoxSelection } from "./selection.ts";

type OwnActProps = ActProps & { readonly box: ClusterBoxView };

/** Remedy that this box's state calls for; undefined: none. */
export function remedyOf({ role, cutOffSince, boxes }: ClusterView): "resume" | "recover" | undefined {
  if (boxes.some(({ here, halt }) => here && halt !== undefined)) return "resume";
  return role === "voter" && cutOffSince !== undefined ? "recover" : undefined;
}

/** Offers the remedy below the list of boxes. */
export function Recovery({
  cluster,
  read,
}: {
  readonly cluster: ClusterView;
  readonly read: BoxSelection["read"];
}) {
  const { say } = useWords();
  const remedy = remedyOf(cluster);
  if (remedy === undefined) return null;
  return (
    <Section title={say(`boxes.${remedy}`)}>
      <Text>{say(`boxes.${remedy}.hint`)}</Text>
      <Group>
        <Button variant="default" onClick={() => read(remedy)}>
          {say(`boxes.${remedy}.act`)}
        </Button>
      </Group>
    </Section>
  );
}

/** Makes this box the only voter, for good. */
export function Recover({ box, back, restarts }: OwnActProps) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const doing = useAct(
    () => ask("POST /api/v1/cluster/takeover", { body: { name: typed } }),
    ({ startedAt }) => restarts({ act: "recover", since: startedAt }),
  );
  return (
    <Telling
      what={[say("boxes.recover.what"), say("boxes.recover.what.lost")]}
      needs={[say("boxes.recover.needs")]}
      takes={say("boxes.remove.takes")}
      act={say("boxes.recover.act")}
      back={back}
      doing={doing}
      ready={isName(typed, box)}
      final
    >
      <TypedName box={box} typed={typed} type={setTyped} />
    </Telling>
  );
}

/** Lets a halted box print again, without what only its journal knows. */
export function Resume({ box, back }: OwnActProps) {
  const { say } = useWords();
  const tell = useUndo();
  const [reason, setReason] = useState("");
  const [typed, setTyped] = useState("");
  const doing = useAct(
    () => ask("POST /api/v1/cluster/resumption", { body: { reason: reason.trim() } }),
    () => {
      back();
      tell({ sentence: say("boxes.resume.done", { name: box.name }) });
    },
  );
  return (
    <Telling
      what={[say("boxes.resume.what"), say("boxes.resume.what.lost")]}
      needs={[say("boxes.resume.needs")]}
      takes={say("boxes.remove.takes")}
      act={say("boxes.resume.act")}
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

/** Empties this box although no other hears it. */
export function Forget({ box, back, restarts }: OwnActProps) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const doing = useAct(
    () => ask("DELETE /api/v1/cluster/membership", { query: { forget: true } }),
    ({ startedAt }) => restarts({ act: "leave", since: startedAt }),
  );
  const unsynced = box.undrained ? [say("boxes.forget.what.unsynced", { n: box.undrained })] : [];
  return (
    <Telling
      what={[say("boxes.leave.what.new"), say("boxes.forget.what"), ...unsynced]}
      needs={[say("boxes.forget.needs")]}
      takes={say("boxes.leave.takes")}
      act={say("boxes.forget")}
      back={back}
      doing={doing}
      ready={isName(typed, box)}
      final
    >
      <TypedName box={box} typed={typed} type={setTyped} />
    </Telling>
  );
}
