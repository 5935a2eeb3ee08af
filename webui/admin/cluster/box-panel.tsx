// Panel beside the list: a box with its facts and acts, or one act with its consequences.
import type { ReactNode } from "react";
import type { ClusterBoxView, ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside } from "../parts/aside.tsx";
import type { ActProps, Restart } from "./act.ts";
import type { BoxAct, BoxSelection } from "./selection.ts";
import { Free } from "./free-credit.tsx";
import { Invite } from "./invite.tsx";
import { Join } from "./join.tsx";
import { Begin, Leave } from "./own-acts.tsx";
import { PassOver } from "./pass-over.tsx";
import { BoxRecord } from "./record.tsx";
import { Forget, Recover, remedyOf, Resume } from "./recovery.tsx";
import { Remove } from "./remove.tsx";
import { ChangeRole } from "./role.tsx";
import { LetIn } from "./token.tsx";

interface Props {
  readonly cluster: ClusterView;
  readonly chosen: BoxSelection;
  readonly restarts: (restart: Restart) => void;
}

export function Beside({ cluster, chosen, restarts }: Props) {
  const words = useWords();
  const isRemedy = chosen.act === "recover" || chosen.act === "resume";
  const box = cluster.boxes.find(({ id, here }) => (isRemedy ? here : id === chosen.open));
  const shown = chosen.act === undefined ? undefined : actOf(chosen.act, box, cluster);
  const title = shown ? titleOf(words, shown, box) : (box?.name ?? "");
  return (
    <Aside title={title} opened={shown !== undefined || box !== undefined} close={chosen.close}>
      {shown ? (
        <Act
          key={`${shown} ${box?.id}`}
          act={shown}
          box={box}
          chosen={chosen}
          cluster={cluster}
          back={chosen.back}
          restarts={restarts}
        />
      ) : (
        box && <BoxRecord box={box} cluster={cluster} read={chosen.read} />
      )}
    </Aside>
  );
}

/** An address that was kept may name what cannot be done any more. */
function actOf(act: BoxAct, box: ClusterBoxView | undefined, cluster: ClusterView): BoxAct | undefined {
  const { role } = cluster;
  if (act === "recover" || act === "resume") return remedyOf(cluster) === act ? act : undefined;
  if (act === "forget") return box?.here ? act : undefined;
  if (act === "begin" || act === "join") return role === "alone" ? act : undefined;
  if (act === "token" || act === "invite") return role === "voter" ? act : undefined;
  return box && box.state !== "removed" ? act : undefined;
}

function titleOf({ say }: Words, act: BoxAct, box: ClusterBoxView | undefined): string {
  if (act === "begin" || act === "join" || act === "token" || act === "invite") return say(`boxes.${act}`);
  return say(`boxes.${act}.of`, { name: box?.name ?? "" });
}

function Act({
  act,
  box,
  chosen,
  ...props
}: ActProps & {
  readonly act: BoxAct;
  readonly box: ClusterBoxView | undefined;
  readonly chosen: BoxSelection;
}): ReactNode {
  if (act === "begin") return <Begin {...props} />;
  if (act === "join") return <Join {...props} />;
  if (act === "token") return <LetIn {...props} show={chosen.show} />;
  if (act === "invite") return <Invite />;
  if (!box) return null;
  switch (act) {
    case "promote":
    case "demote":
      return <ChangeRole {...props} box={box} promotes={act === "promote"} />;
    case "leave":
      return <Leave {...props} box={box} />;
    case "forget":
      return <Forget {...props} box={box} />;
    case "recover":
      return <Recover {...props} box={box} />;
    case "resume":
      return <Resume {...props} box={box} />;
    case "remove":
      return <Remove {...props} box={box} done={chosen.close} />;
    case "free":
      return <Free {...props} box={box} />;
    case "replace":
      return <LetIn {...props} replaces={box} show={chosen.show} />;
    case "pass-over":
      return <PassOver {...props} box={box} />;
    default:
      return act satisfies never;
  }
}
