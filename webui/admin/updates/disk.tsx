// Disk encryption of the appliance: the recovery key to write down, and where the disk key is stored.
import { Button, Code, Stack, Text } from "@mantine/core";
import { useApiAction } from "../../shared/actions.ts";
import { useApi } from "../../shared/queries.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import { Section } from "../parts/section.tsx";

/**
 * Shows the disk's recovery key until an administrator confirms that it is written down. The box then deletes
 * the key.
 */
export function RecoveryKey({
  text,
  done = () => undefined,
}: {
  readonly text: string;
  readonly done?: () => void;
}) {
  const { say } = useWords();
  const { mutate, error, isPending } = useApiAction("DELETE /api/v1/box/disk/recovery-key", {}, done);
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
        <Button type="submit" w="fit-content" loading={isPending}>
          {say("disk.recovery.noted")}
        </Button>
      </Stack>
    </form>
  );
}

/**
 * Shows the disk's encryption status. Renders nothing if the host system manages the disks instead of Quoin.
 */
export function DiskEncryption() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/box/disk");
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
