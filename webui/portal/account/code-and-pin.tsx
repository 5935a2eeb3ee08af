// Section for the user's code and PIN. The code is typed in place of a card; the box generates it and shows
// it only once. The PIN is entered after a card or a code.
import { Alert, Group, Stack, Text } from "@mantine/core";
import { IconKey } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import type { MeView } from "#features/people/routes/me.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { Form, PasswordField, SubmitButton } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf, minLengthOf } from "#shared/limits.ts";
import { setAnswer } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function CodeAndPin({ me }: { readonly me: MeView }) {
  const { say } = useWords();
  return (
    <CollapsibleSection title={say("portal.secrets")}>
      <CodeGenerator me={me} />
      <PinForm me={me} />
    </CollapsibleSection>
  );
}

function CodeGenerator({ me }: { readonly me: MeView }) {
  const { say } = useWords();
  const draw = useApiAction("POST /api/v1/me/code", {}, { refetch: "awaited" });
  return (
    <Stack gap="xs">
      <Group justify="space-between" className="gives-way">
        <div>
          <Text fw={500} size="sm">
            {say("portal.mine.code")}
          </Text>
          <Text c="dimmed" size="xs">
            {say(me.code ? "portal.mine.code.there" : "portal.mine.code.none")}
          </Text>
        </div>
        <ActionButton action={draw} flex="none">
          {say("portal.code.draw")}
        </ActionButton>
      </Group>
      <div role="status">
        {draw.data && (
          <Alert color="teal" icon={<IconKey aria-hidden />}>
            <Text fw={650} className="figures" size="lg">
              {say("portal.code.drawn", { code: draw.data.code })}
            </Text>
            {say("portal.code.drawn.hint")}
          </Alert>
        )}
      </div>
      <ProblemNotice error={draw.error} />
    </Stack>
  );
}

function PinForm({ me }: { readonly me: MeView }) {
  const { say } = useWords();
  const client = useQueryClient();
  const form = useFields({ pin: "" });
  const { pin } = form.values;
  const save = useApiAction(
    "PUT /api/v1/me/pin",
    { body: { pin } },
    {
      onSuccess: (updated) => {
        setAnswer(client, "GET /api/v1/me", updated);
        form.setFieldValue("pin", "");
      },
      refetch: false,
    },
  );
  return (
    <Form action={save} isReady={pin.length >= minLengthOf("PUT /api/v1/me/pin", "pin")} gap="xs">
      <Group align="flex-end">
        <PasswordField
          flex={1}
          label={say("portal.pin")}
          description={say(me.pin ? "portal.pin.there" : "portal.pin.none")}
          placeholder={say("portal.pin.new")}
          aria-required
          minLength={minLengthOf("PUT /api/v1/me/pin", "pin")}
          value={pin}
          change={(text) => form.setFieldValue("pin", text.replaceAll(/\D/g, ""))}
          inputMode="numeric"
          autoComplete="off"
          maxLength={maxLengthOf("PUT /api/v1/me/pin", "pin")}
        />
        <SubmitButton variant="default">{say("portal.mine.set")}</SubmitButton>
      </Group>
      <ProblemNotice error={save.error} />
      <div role="status">{save.isSuccess && <Text size="sm">{say("portal.pin.done")}</Text>}</div>
    </Form>
  );
}
