// Record of one box: its condition and its acts.
import { Button, Group, Stack, Text, Title } from "@mantine/core";
import {
  IconArrowDown,
  IconArrowUp,
  IconDoorExit,
  IconPlayerTrackNext,
  IconReplace,
  IconTrash,
  IconWallet,
} from "@tabler/icons-react";
import type { ClusterBoxView, ClusterView } from "../../../daemon/features/cluster/routes.ts";
import { State } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import type { BoxAct, BoxSelection } from "./selection.ts";
import { behindOf, seenOf, storageOf, undrainedOf, versionOf } from "./list.tsx";
import { heldOf, isMember, stateOf, toneOfState, votersOf, wordOfState } from "./words.ts";

interface Props {
  readonly box: ClusterBoxView;
  readonly cluster: ClusterView;
  readonly read: BoxSelection["read"];
}

export function BoxRecord({ box, cluster, read }: Props) {
  const words = useWords();
  const { say, money, date } = words;
  const state = stateOf(box, cluster);
  const at = (time: number | undefined): string | undefined => (time === undefined ? undefined : date(time));
  return (
    <Stack>
      <Stack gap="xs">
        <Group>
          <State tone={toneOfState[state]}>{say(wordOfState(state))}</State>
        </Group>
        <Text>{box.sentence}</Text>
      </Stack>
      <Facts
        facts={[
          [say("boxes.invite.place"), box.place],
          [say("boxes.role"), say(box.executor ? "cluster.role.executor" : `cluster.role.${box.role}`)],
          [say("boxes.behind"), behindOf(words, box)],
          [say("boxes.undrained"), undrainedOf(words, box)],
          [say("boxes.set-aside"), box.setAside === undefined ? undefined : money(box.setAside)],
          [say("boxes.open"), box.open === undefined ? undefined : money(box.open)],
          [say("boxes.storage"), storageOf(words, box)],
          [say("boxes.version"), versionOf(words, box)],
          [say("boxes.addresses"), box.addresses.join(" ")],
          [say("boxes.seen"), seenOf(words, box)],
          [say("boxes.joined-at"), at(box.joinedAt)],
          [say("boxes.removed-at"), at(box.removed?.at)],
          [say("boxes.reason"), box.removed?.reason],
        ]}
      />
      {(isMember(box) || box.here) && <Acts box={box} cluster={cluster} read={read} />}
    </Stack>
  );
}

const icons = {
  promote: IconArrowUp,
  demote: IconArrowDown,
  leave: IconDoorExit,
  forget: IconTrash,
  "pass-over": IconPlayerTrackNext,
  free: IconWallet,
  replace: IconReplace,
  remove: IconTrash,
} as const;

/** Acts that the API would surely refuse are not offered. */
function actsOn(box: ClusterBoxView, cluster: ClusterView): (keyof typeof icons & BoxAct)[] {
  const isLast = box.role === "voter" && votersOf(cluster) === 1;
  const isAway = cluster.cutOffSince !== undefined || box.halt !== undefined;
  const leave = box.here && !isLast ? ([isAway ? "forget" : "leave"] as const) : [];
  if (!isMember(box)) return ["forget"];
  if (cluster.role !== "voter") return [...leave];
  const role = box.role === "observer" ? (["promote"] as const) : isLast ? [] : (["demote"] as const);
  const drawer = box.late && box.state === "silent" ? (["pass-over"] as const) : [];
  const free = box.state === "silent" && heldOf(box) > 0 ? (["free"] as const) : [];
  return [...role, ...drawer, ...free, ...(box.here ? leave : (["replace", "remove"] as const))];
}

function Acts({ box, cluster, read }: Props) {
  const { say } = useWords();
  return (
    <Stack component="section" gap="xs" mt="sm">
      <Title order={2} size="h4">
        {say("boxes.acts")}
      </Title>
      {cluster.role === "observer" && <Text>{say("boxes.observes")}</Text>}
      {actsOn(box, cluster).map((act) => {
        const Icon = icons[act];
        return (
          <Button
            key={act}
            variant="default"
            justify="flex-start"
            {...(act === "remove" || act === "leave" || act === "forget" ? { c: "var(--quoin-danger)" } : {})}
            leftSection={<Icon size={18} aria-hidden />}
            onClick={() => read(act)}
          >
            {say(`boxes.${act}`)}
          </Button>
        );
      })}
    </Stack>
  );
}
