// Details of one box: its status and the actions available on it.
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
import { StatusBadge } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import { formatBoxVersion, formatLag, formatLastSeen, formatStorageUse, formatUndrained } from "./list.tsx";
import type { BoxAction, BoxSelection } from "./selection.ts";
import {
  boxStatusKeyOf,
  boxStatusOf,
  boxStatusTones,
  countVoters,
  heldCreditOf,
  isMember,
} from "./status.ts";

interface Props {
  readonly box: ClusterBoxView;
  readonly cluster: ClusterView;
  readonly read: BoxSelection["read"];
}

export function BoxRecord({ box, cluster, read }: Props) {
  const words = useWords();
  const { say, money, date } = words;
  const state = boxStatusOf(box, cluster);
  const formatOptionalDate = (time: number | undefined): string | undefined =>
    time === undefined ? undefined : date(time);
  return (
    <Stack>
      <Stack gap="xs">
        <Group>
          <StatusBadge tone={boxStatusTones[state]}>{say(boxStatusKeyOf(state))}</StatusBadge>
        </Group>
        <Text>{box.sentence}</Text>
      </Stack>
      <Facts
        facts={[
          [say("boxes.invite.place"), box.place],
          [say("boxes.role"), say(box.executor ? "cluster.role.executor" : `cluster.role.${box.role}`)],
          [say("boxes.behind"), formatLag(words, box)],
          [say("boxes.undrained"), formatUndrained(words, box)],
          [say("boxes.set-aside"), box.setAside === undefined ? undefined : money(box.setAside)],
          [say("boxes.open"), box.open === undefined ? undefined : money(box.open)],
          [say("boxes.storage"), formatStorageUse(words, box)],
          [say("boxes.version"), formatBoxVersion(words, box)],
          [say("boxes.addresses"), box.addresses.join(" ")],
          [say("boxes.seen"), formatLastSeen(words, box)],
          [say("boxes.joined-at"), formatOptionalDate(box.joinedAt)],
          [say("boxes.removed-at"), formatOptionalDate(box.removed?.at)],
          [say("boxes.reason"), box.removed?.reason],
        ]}
      />
      {(isMember(box) || box.here) && <BoxActions box={box} cluster={cluster} read={read} />}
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

/** Lists the actions to offer for a box, leaving out those that the API would certainly refuse. */
function listActions(box: ClusterBoxView, cluster: ClusterView): (keyof typeof icons & BoxAction)[] {
  const isLastVoter = box.role === "voter" && countVoters(cluster) === 1;
  const isCutOffOrHalted = cluster.cutOffSince !== undefined || box.halt !== undefined;
  const leave = box.here && !isLastVoter ? ([isCutOffOrHalted ? "forget" : "leave"] as const) : [];
  if (!isMember(box)) return ["forget"];
  if (cluster.role !== "voter") return [...leave];
  const role = box.role === "observer" ? (["promote"] as const) : isLastVoter ? [] : (["demote"] as const);
  const passOver = box.late && box.state === "silent" ? (["pass-over"] as const) : [];
  const free = box.state === "silent" && heldCreditOf(box) > 0 ? (["free"] as const) : [];
  return [...role, ...passOver, ...free, ...(box.here ? leave : (["replace", "remove"] as const))];
}

function BoxActions({ box, cluster, read }: Props) {
  const { say } = useWords();
  return (
    <Stack component="section" gap="xs" mt="sm">
      <Title order={2} size="h4">
        {say("boxes.acts")}
      </Title>
      {cluster.role === "observer" && <Text>{say("boxes.observes")}</Text>}
      {listActions(box, cluster).map((act) => {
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
