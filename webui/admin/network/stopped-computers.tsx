// Lists the computers whose CUPS refuses a new certificate, and holds a change back once to show them.
import { Alert, Stack, Text } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import type { CertificateChangeBody, CertificateView } from "#features/network/routes/certificate.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import type { HostCheck } from "../parts/settings/uncovered-hosts.tsx";

interface Props {
  readonly hosts: CertificateView["stoppedComputers"];
  readonly moment: "before" | "after";
}

export function StoppedComputers({ hosts, moment }: Props) {
  const { say } = useWords();
  if (hosts.length === 0) return null;
  return (
    <Alert color="yellow" icon={<IconAlertTriangle aria-hidden />}>
      <Stack gap="sm" className="wraps">
        <Text fw={600}>{say(`admin.certificate.cups.${moment}`)}</Text>
        {hosts.map(({ host, sentence, addresses, hasOthers, command }) => (
          <Stack key={host} gap="xs">
            <Text>{sentence}</Text>
            {addresses.length > 0 && <Text fw={550}>{addresses.join(", ")}</Text>}
            {hasOthers && <Text>{say("certificate.cups.others")}</Text>}
            <CopyField label={say("certificate.cups.linux")} value={command} long />
          </Stack>
        ))}
        <Text>{say("certificate.cups.mac")}</Text>
      </Stack>
    </Alert>
  );
}

/** Asks the box before a change. The warning holds for as long as `typed`, the form's decisive value, stays. */
export function useComputerCheck(
  typed: unknown,
  build: () => CertificateChangeBody | Promise<CertificateChangeBody>,
): HostCheck {
  const { mutate, reset, data, error, variables, isPending } = useAction(
    async (_typed: unknown) =>
      (await callApi("POST /api/v1/certificate/preview", { body: { change: await build() } }))
        .stoppedComputers ?? [],
    { refetch: false },
  );
  const hosts = variables === typed ? (data ?? []) : [];
  const isWarning = hosts.length > 0;
  return {
    submit(save) {
      if (!isWarning) return mutate(typed, { onSuccess: (stopped) => stopped.length === 0 && save() });
      reset();
      save();
    },
    isChecking: isPending,
    isWarning,
    notice: isWarning ? <StoppedComputers hosts={hosts} moment="before" /> : <ProblemNotice error={error} />,
  };
}
