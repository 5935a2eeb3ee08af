// Makes the administrator's recovery code, and shows it once.
import { Button, Checkbox, Code, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { Section } from "../parts/frame/section.tsx";
import { isFixedSetting } from "../parts/inputs/setting-input.tsx";

export function NewRecoveryCode({ code, done }: { readonly code: string; readonly done: () => void }) {
  const { say } = useWords();
  return (
    <Stack align="flex-start">
      <Code block fz="lg" style={{ whiteSpace: "pre-wrap" }}>
        {code}
      </Code>
      <Text>{say("recovery.keep")}</Text>
      <Button onClick={done}>{say("recovery.noted")}</Button>
    </Stack>
  );
}

const stickSetting = "people.recoveryByStick";

/** The first run's question about recovery by a USB stick. */
export function StickChoice() {
  const { data, refetch } = useApi("GET /api/v1/settings");
  const setting = data?.settings.find(({ name }) => name === stickSetting);
  const isOn = setting?.value === "true";
  // Refetching everything would end the first run's page while it shows the code.
  const toggle = useApiAction(
    "PATCH /api/v1/settings",
    { body: { values: { [stickSetting]: String(!isOn) } } },
    { onSuccess: () => void refetch(), refetch: false },
  );
  if (!setting) return null;
  return (
    <>
      <Checkbox
        mt="md"
        label={setting.label}
        description={setting.what}
        checked={isOn}
        disabled={isFixedSetting(setting)}
        onChange={() => toggle.mutate()}
      />
      <ProblemNotice error={toggle.error} />
    </>
  );
}

export function RecoveryCodeSection() {
  const { say, date } = useWords();
  const { data, refetch } = useApi("GET /api/v1/recovery-code");
  const [code, setCode] = useState<string>();
  const make = useApiAction("POST /api/v1/me/recovery-code", {}, (made) => {
    setCode(made.code);
    void refetch();
  });
  if (!data) return null;
  const { login, madeAt = 0 } = data;
  return (
    <Section title={say("recovery.title")} id="recovery-code">
      <Text>{say("recovery.hint")}</Text>
      {code === undefined ? (
        <Form action={make}>
          <Text>
            {login === undefined
              ? say("doctor.recovery-code")
              : say("recovery.made", { login, at: date(madeAt) })}
          </Text>
          <FormFoot label={say("admin.fix.recovery-code")} variant="default" w="fit-content" row={false} />
        </Form>
      ) : (
        <NewRecoveryCode code={code} done={() => setCode(undefined)} />
      )}
    </Section>
  );
}
