// Lists the screens paired with a terminal. The pairing URL is shown only once, because any browser that
// opens it acts as that terminal.
import { Alert, Box, Button, Checkbox, Group, Skeleton, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import Code from "#shared/qr-code.tsx";
import { useApi } from "#shared/queries.ts";
import { Section } from "../parts/frame/section.tsx";
import { useBoxChoice } from "./terminal-box.tsx";

interface Props {
  readonly terminal: { readonly name: string; readonly box?: string };
}

export function TerminalScreens({ terminal }: Props) {
  const { say, when } = useWords();
  const params = { terminal: terminal.name };
  const { data } = useApi("GET /api/v1/terminals/{terminal}/screens", { params });
  const box = useBoxChoice(terminal);
  const [isPlain, setPlain] = useState(false);
  const query = { ...box.query, ...(isPlain && { unencrypted: "true" }) };
  const bind = useApiAction("POST /api/v1/terminals/{terminal}/screens", { params, query });
  const hasTls = location.protocol === "https:";
  const toInput = (screen: string) => ({ params: { ...params, screen } });
  const unbind = useApiAction("DELETE /api/v1/terminals/{terminal}/screens/{screen}", toInput);
  const allow = useApiAction("POST /api/v1/terminals/{terminal}/screens/{screen}/unencrypted", toInput);
  return (
    <Section title={say("admin.screens")}>
      <Hint>{say("admin.screens.hint")}</Hint>
      {!data && <Skeleton h={40} />}
      {data?.screens.length === 0 && <Text>{say("admin.screens.none")}</Text>}
      <SteadyRows>
        {data?.screens.map(({ id, createdAt, unencrypted, undecided }) => (
          <Group key={id} justify="space-between" wrap="nowrap">
            <div>
              <Text className="figures">{say("admin.screens.since", { at: when(createdAt) })}</Text>
              {hasTls && unencrypted && <Hint>{say("admin.screens.plain")}</Hint>}
              {hasTls && undecided && (
                <Button variant="default" size="xs" mt="xs" onClick={() => allow.mutate(id)}>
                  {say("admin.screens.allow")}
                </Button>
              )}
            </div>
            <Button variant="default" size="xs" flex="none" onClick={() => unbind.mutate(id)}>
              {say("admin.screens.unbind")}
            </Button>
          </Group>
        ))}
      </SteadyRows>
      {bind.data && (
        <Alert color="teal" title={say("admin.screens.address")} role="status">
          <Stack gap="xs">
            <Text size="sm">{say("admin.screens.address.hint")}</Text>
            <Box w={144} h={144} bg="white">
              <Code text={bind.data.address} label={say("admin.screens.address")} />
            </Box>
            <CopyField label={say("admin.screens.address.label")} value={bind.data.address} />
            <CopyField label={say("admin.screens.address.panel")} value={bind.data.panelAddress} />
            <Box w={144} h={144} bg="white">
              <Code text={bind.data.panelAddress} label={say("admin.screens.address.panel")} />
            </Box>
          </Stack>
        </Alert>
      )}
      <ProblemNotice error={bind.error ?? unbind.error ?? allow.error} />
      {box.field}
      {hasTls && (
        <Checkbox
          label={say("admin.screens.no-tls")}
          description={say("admin.screens.no-tls.hint")}
          checked={isPlain}
          onChange={({ currentTarget }) => setPlain(currentTarget.checked)}
        />
      )}
      <Group>
        <ActionButton
          action={bind}
          disabled={!box.isReady}
          variant={data?.screens.length ? "default" : "filled"}
        >
          {say("admin.screens.bind")}
        </ActionButton>
      </Group>
    </Section>
  );
}
