// Section for existing print servers: either redirect their queues through the box, or only count their pages.

import { Group, Stack } from "@mantine/core";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { useBoxOrigin } from "../parts/box-origin.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { CountedPrints } from "./counted-prints.tsx";
import { WindowsServer } from "./windows-server.tsx";

const ways = [
  ["linux", CupsCommands],
  ["windows", WindowsServer],
  ["counted", CountedPrints],
] as const;

export function PrintServers() {
  const { say } = useWords();
  return (
    <Section id="print-servers" title={say("admin.page.print-servers")}>
      <Hint>{say("print-servers.hint")}</Hint>
      <Group gap="xs">
        {ways.map(([way, Content]) => (
          <AsideButton key={way} label={say(`print-servers.${way}`)} width={860}>
            <Stack gap="sm">
              {way !== "windows" && <Hint>{say(`print-servers.${way}.hint`)}</Hint>}
              <Content />
            </Stack>
          </AsideButton>
        ))}
      </Group>
    </Section>
  );
}

/**
 * Shows the commands to run as root on the CUPS server. If no public authority signed the box's certificate,
 * the commands include that certificate's fingerprint.
 */
function CupsCommands() {
  const { say } = useWords();
  const origin = useBoxOrigin();
  const isSecure = origin.startsWith("https:");
  const { data } = useApi("GET /api/v1/certificate", { enabled: isSecure });
  const fingerprint = isSecure && data?.inForce?.end !== "public" ? data?.inForce?.fingerprint : undefined;
  const boxOptions = `--box ${origin} --token KEY${fingerprint === undefined ? "" : ` --fingerprint ${fingerprint}`}`;
  return (
    <>
      <CopyField label={say("print-servers.command.list")} value="quoin print-server list" />
      <CopyField
        label={say("print-servers.command.redirect")}
        value={`quoin print-server redirect --all ${boxOptions}`}
      />
      <CopyField
        label={say("print-servers.command.undo")}
        value={`quoin print-server undo --all ${boxOptions}`}
      />
    </>
  );
}
