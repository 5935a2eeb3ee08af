// Makes a token that lets one box in, also in the place of another: explained first, then shown once, with its remaining time and the box
// that used it.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconCircleCheck, IconHourglass, IconHourglassOff } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { ClusterBoxView } from "../../../daemon/features/cluster/routes.ts";
import { formatDuration } from "../../../daemon/words/format.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { useWords } from "../../shared/words.tsx";
import { statusAsked } from "../parts/queries.ts";
import type { ActProps } from "./act.ts";
import { Telling } from "./act-explanation.tsx";
import { heldOf, isMember } from "./words.ts";

interface Props extends ActProps {
  readonly replaces?: ClusterBoxView;
  readonly show: (box: string) => void;
}

interface NewToken {
  readonly token: string;
  readonly until: number;
  /** Boxes from before the token. */
  readonly before: ReadonlySet<string>;
}

export function LetIn({ replaces, cluster, back, show }: Props) {
  const { say, money } = useWords();
  const [made, setMade] = useState<NewToken>();
  const doing = useAct(
    () => ask("POST /api/v1/cluster/tokens", { body: replaces ? { replaces: replaces.id } : {} }),
    (token) => setMade({ ...token, before: new Set(cluster.boxes.map(({ id }) => id)) }),
  );
  if (made) {
    const came = cluster.boxes.find((box) => isMember(box) && !made.before.has(box.id));
    return came ? <Came box={came} show={show} /> : <Token made={made} again={doing} />;
  }
  const name = replaces?.name ?? "";
  const former = replaces
    ? [
        say("boxes.replace.what", { name }),
        say("boxes.remove.what.jobs"),
        say("boxes.remove.what.money", { amount: money(heldOf(replaces)) }),
      ]
    : [];
  return (
    <Telling
      what={[...former, say("boxes.token.what"), say("boxes.token.what.gets")]}
      needs={[say("boxes.token.needs"), ...(replaces ? [say("boxes.remove.needs")] : [])]}
      takes={say("boxes.token.takes")}
      act={say("boxes.token.act")}
      back={back}
      doing={doing}
    />
  );
}

function Token({
  made: { token, until },
  again,
}: {
  readonly made: NewToken;
  readonly again: { mutate: () => void; isPending: boolean };
}) {
  const { say, language } = useWords();
  const left = useLeft(until);
  if (left <= 0)
    return (
      <Stack align="flex-start">
        <Alert color="red" icon={<IconHourglassOff aria-hidden />} role="alert">
          {say("boxes.token.over")}
        </Alert>
        <Button loading={again.isPending} onClick={() => again.mutate()}>
          {say("boxes.token.again")}
        </Button>
      </Stack>
    );
  return (
    <Stack>
      <Alert color="yellow" icon={<IconHourglass aria-hidden />}>
        <Text fw={650}>{say("boxes.token.shown")}</Text>
        <Text className="figures" role="timer">
          {say("boxes.token.left", { left: formatDuration(language, left) })}
        </Text>
      </Alert>
      <Copied long label={say("boxes.token.page")} value={token} />
      <Copied long label={say("boxes.token.command")} value={`npx quoin cluster join ${token}`} />
    </Stack>
  );
}

function Came({
  box: { id, name },
  show,
}: {
  readonly box: ClusterBoxView;
  readonly show: (box: string) => void;
}) {
  const { say } = useWords();
  return (
    <Stack>
      <Alert color="green" icon={<IconCircleCheck aria-hidden />} role="status">
        {say("boxes.token.came", { name })}
      </Alert>
      <Group>
        <Button onClick={() => show(id)}>{say("boxes.token.came.see", { name })}</Button>
      </Group>
    </Stack>
  );
}

const tickMs = 1_000;

/** ms until then by the box's own clock, which this machine's may not agree with. */
function useLeft(until: number): number {
  const { data: status, dataUpdatedAt } = useQuery(statusAsked);
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), tickMs);
    return () => clearInterval(timer);
  }, []);
  const ahead = status ? status.now - dataUpdatedAt : 0;
  return until - (now + ahead);
}
