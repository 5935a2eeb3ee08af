// Makes the administrator's recovery code, and shows it once.
import { Button, Code, Stack, Text } from "@mantine/core";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { Section } from "../parts/frame/section.tsx";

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
