// The appliance's computer: its disk with the recovery key to write down, and its shutdown.
import { Code, Text } from "@mantine/core";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { Facts } from "../parts/facts.tsx";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { InstallationOffer } from "./installation.tsx";
import { ShutdownForm } from "./shutdown.tsx";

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
  const remove = useApiAction("DELETE /api/v1/box/disk/recovery-key", {}, done);
  return (
    <Form action={remove}>
      <Code block fz="lg" aria-label={say("disk.recovery")} style={{ whiteSpace: "pre-wrap" }}>
        {text}
      </Code>
      <FormFoot label={say("disk.recovery.noted")} w="fit-content" row={false} />
    </Form>
  );
}

/** No event announces the end of an installation. */
const pollMs = 5_000;

/** Renders nothing if the host system manages the computer instead of Quoin. */
export function ComputerSections() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/box/disk", {
    refetchInterval: ({ state }) => state.data?.installation === "running" && pollMs,
  });
  if (data?.key === undefined) return null;
  return (
    <>
      <Section title={say("disk.title")} id="disk">
        <Facts facts={[[say("disk.key"), say(`disk.${data.key}`)]]} />
        {data.recoveryKey !== undefined && (
          <>
            <Text>{say("disk.recovery.hint")}</Text>
            <RecoveryKey text={data.recoveryKey} />
          </>
        )}
        <InstallationOffer disk={data} />
      </Section>
      <Section title={say("shutdown.section")} id="power">
        <div>
          <AsideButton label={say("shutdown.title")}>
            <ShutdownForm />
          </AsideButton>
        </div>
      </Section>
    </>
  );
}
