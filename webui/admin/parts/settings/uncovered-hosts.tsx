// Holds back a form once if it sets a name or address that the box's authority does not permit, and says why.
import { Alert, Text } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

export interface HostCheck {
  /** Calls `save`, unless there is something to tell about the hosts first. */
  readonly submit: (save: () => void) => void;
  readonly isChecking: boolean;
  /** True while the notice is shown. The next `submit` then saves. */
  readonly isWarning: boolean;
  readonly notice: ReactNode;
}

/** `hosts` are the names and addresses that the form would set, as typed; empty if it sets none. */
export function useHostCheck(hosts: string): HostCheck {
  const { say } = useWords();
  const { mutate, data, error, variables, isPending } = useApiAction(
    "POST /api/v1/certificate/preview",
    (typed: string) => ({ body: { hosts: typed } }),
    { refetch: false },
  );
  const outside = variables === hosts ? (data?.outside ?? []) : [];
  const isWarning = outside.length > 0;
  return {
    submit: (save) =>
      hosts.trim() === "" || isWarning
        ? save()
        : mutate(hosts, { onSuccess: (preview) => preview.outside.length === 0 && save() }),
    isChecking: isPending,
    isWarning,
    notice: isWarning ? (
      <Alert color="yellow" mb="sm" icon={<IconAlertTriangle aria-hidden />}>
        <Text fw={600}>{say("admin.certificate.outside")}</Text>
        {outside.map(({ host, sentence }) => (
          <Text key={host}>{sentence}</Text>
        ))}
      </Alert>
    ) : (
      <ProblemNotice error={variables === hosts ? error : null} />
    ),
  };
}
