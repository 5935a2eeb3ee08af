// Section for the user's code and PIN. The code is typed in place of a card; the box generates it and shows
// it only once. The PIN is entered after a card or a code.
import { Alert, Button, Group, PasswordInput, Stack, Text } from "@mantine/core";
import { useForm } from "@mantine/form";
import { IconKey } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import type { MeView } from "../../daemon/features/people/routes/me.ts";
import { useApiAction } from "../shared/actions.ts";
import { setAnswer } from "../shared/queries.ts";
import { ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { CollapsibleSection } from "./collapsible-section.tsx";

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
  const { mutate, data, error, isPending } = useApiAction("POST /api/v1/me/code", {}, { refetch: "awaited" });
  return (
    <Stack gap="xs">
      <Group justify="space-between" wrap="nowrap">
        <div>
          <Text fw={500} size="sm">
            {say("portal.mine.code")}
          </Text>
          <Text c="dimmed" size="xs">
            {say(me.code ? "portal.mine.code.there" : "portal.mine.code.none")}
          </Text>
        </div>
        <Button variant="default" flex="none" loading={isPending} onClick={() => mutate()}>
          {say("portal.code.draw")}
        </Button>
      </Group>
      <div role="status">
        {data && (
          <Alert color="teal" icon={<IconKey aria-hidden />}>
            <Text fw={650} className="figures" size="lg">
              {say("portal.code.drawn", { code: data.code })}
            </Text>
            {say("portal.code.drawn.hint")}
          </Alert>
        )}
      </div>
      <ProblemNotice error={error} />
    </Stack>
  );
}

function PinForm({ me }: { readonly me: MeView }) {
  const { say } = useWords();
  const client = useQueryClient();
  const form = useForm({ initialValues: { pin: "" } });
  const { pin } = form.values;
  const { mutate, error, isPending, isSuccess } = useApiAction(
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
    <form onSubmit={form.onSubmit(() => mutate())}>
      <Stack gap="xs">
        <Group align="flex-end">
          <PasswordInput
            flex={1}
            label={say("portal.pin")}
            description={say(me.pin ? "portal.pin.there" : "portal.pin.none")}
            placeholder={say("portal.pin.new")}
            value={pin}
            onChange={(event) => form.setFieldValue("pin", event.currentTarget.value.replaceAll(/\D/g, ""))}
            inputMode="numeric"
            autoComplete="off"
            maxLength={16}
          />
          <Button type="submit" variant="default" loading={isPending} disabled={pin.length < 4}>
            {say("portal.mine.set")}
          </Button>
        </Group>
        <ProblemNotice error={error} />
        <div role="status">{isSuccess && <Text size="sm">{say("portal.pin.done")}</Text>}</div>
      </Stack>
    </form>
  );
}
