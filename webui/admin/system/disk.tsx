// Encryption of an appliance's disk: the recovery key to write down, and where the key is.
import { Code, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import { Acts } from "./first-run/step.tsx";
import { Section } from "../parts/section.tsx";

/** Shows the key until an administrator confirms that it is written down; the box then deletes it. */
export function RecoveryKey({
  text,
  done = () => undefined,
}: {
  readonly text: string;
  readonly done?: () => void;
}) {
  const { say } = useWords();
  const { mutate, error, isPending } = useAct(() => ask("DELETE /api/v1/box/disk/recovery-key"), done);
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      <Stack>
        <Code block fz="lg" aria-label={say("disk.recovery")} style={{ whiteSpace: "pre-wrap" }}>
          {text}
        </Code>
        <ProblemNotice error={error} />
        <Acts act={say("disk.recovery.noted")} loading={isPending} />
      </Stack>
    </form>
  );
}

/** Shows the encryption of the disk; nothing where this machine's own system looks after its disks. */
export function Disk() {
  const { say } = useWords();
  const { data } = useQuery({ queryKey: ["disk"], queryFn: () => ask("GET /api/v1/box/disk") });
  if (data?.key === undefined) return null;
  return (
    <Section title={say("disk.title")} id="disk">
      <Facts facts={[[say("disk.key"), say(`disk.${data.key}`)]]} />
      {data.recoveryKey !== undefined && (
        <>
          <Text>{say("disk.recovery.hint")}</Text>
          <RecoveryKey text={data.recoveryKey} />
        </>
      )}
    </Section>
  );
}
