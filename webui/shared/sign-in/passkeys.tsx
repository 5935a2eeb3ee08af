// The signed-in user's passkeys: the list, and the forms that add, rename and remove one.
import { ActionIcon, Group, Stack, Text } from "@mantine/core";
import { IconPencil, IconTrash } from "@tabler/icons-react";
import { useState } from "react";
import type { PasskeyList } from "#features/sign-in/routes/passkey-shapes.ts";
import { useAction, useApiAction } from "../actions.ts";
import { callApi } from "../api.ts";
import { ActionButton } from "../buttons.tsx";
import { Form, SubmitButton, TextField } from "../forms/form.tsx";
import { useWords } from "../languages/words.tsx";
import { Hint, ProblemNotice } from "../layout/states.tsx";
import { SteadyRows } from "../layout/steady-rows.tsx";
import { maxLengthOf } from "../limits.ts";
import { PasskeyProblem, usePasskeys } from "./passkey-button.tsx";
import { createPasskey } from "./webauthn.ts";

interface PasskeysProps {
  /** The user's role needs a second factor and they have no app, so their last passkey has to stay. */
  readonly keepsLast: boolean;
  /** Called after each change, with the new recovery codes if there are any. */
  readonly changed: (recovery?: readonly string[]) => void;
}

export function Passkeys({ keepsLast, changed }: PasskeysProps) {
  const { say } = useWords();
  const { data } = usePasskeys();
  if (!data) return null;
  const { available, address, passkeys } = data;
  const add = async (name: string): Promise<void> => {
    const credential = await createPasskey(await callApi("POST /api/v1/me/passkeys/challenge"));
    const { recovery } = await callApi("POST /api/v1/me/passkeys", { body: { name, credential } });
    changed(recovery.length > 0 ? recovery : undefined);
  };
  const whyNot =
    address === undefined ? say("factor.passkey.unnamed") : say("factor.passkey.elsewhere", { address });
  return (
    <Stack gap="xs" mt="sm">
      <div>
        <Text fw={650}>{say("factor.passkeys")}</Text>
        <Hint>{available ? say("factor.passkey.hint") : whyNot}</Hint>
      </div>
      <SteadyRows>
        {passkeys.map((passkey) => (
          <PasskeyRow
            key={passkey.id}
            passkey={passkey}
            isKept={keepsLast && passkeys.length === 1}
            changed={changed}
          />
        ))}
      </SteadyRows>
      {available && <NameForm initial="" action={say("factor.passkey.add")} save={add} />}
    </Stack>
  );
}

interface NameFormProps {
  readonly initial: string;
  readonly action: string;
  readonly save: (name: string) => Promise<void>;
}

function NameForm({ initial, action, save }: NameFormProps) {
  const { say } = useWords();
  const [name, setName] = useState(initial);
  const request = useAction(() => save(name), {
    onSuccess: () => setName(""),
    refetch: false,
  });
  return (
    <Form record={[action, initial]} action={request} gap="xs">
      <Group align="flex-end" gap="xs">
        <TextField
          label={say("factor.passkey.name")}
          placeholder={say("factor.passkey.example")}
          value={name}
          change={setName}
          flex="1 1 180px"
          maxLength={maxLengthOf("POST /api/v1/me/passkeys", "name")}
          pattern=".*\S.*"
          required
          withAsterisk={false}
        />
        <SubmitButton variant="default">{action}</SubmitButton>
      </Group>
      <PasskeyProblem error={request.error} />
    </Form>
  );
}

interface PasskeyRowProps {
  readonly passkey: PasskeyList["passkeys"][number];
  readonly isKept: boolean;
  readonly changed: () => void;
}

function PasskeyRow({
  passkey: { id, name, host, usable, addedAt, usedAt },
  isKept,
  changed,
}: PasskeyRowProps) {
  const { say, when } = useWords();
  const [step, setStep] = useState<"rename" | "remove">();
  const remove = useApiAction(
    "POST /api/v1/me/passkeys/remove",
    { body: { id } },
    { onSuccess: () => changed(), refetch: false },
  );
  const rename = async (newName: string): Promise<void> => {
    await callApi("POST /api/v1/me/passkeys/rename", { body: { id, name: newName } });
    setStep(undefined);
    changed();
  };
  const toggle = (to: "rename" | "remove", Icon: typeof IconPencil) => (
    <ActionIcon
      variant="subtle"
      color="gray"
      size={44}
      aria-label={say(`factor.passkey.${to}`, { name })}
      aria-expanded={step === to}
      onClick={() => setStep(step === to ? undefined : to)}
    >
      <Icon size={18} aria-hidden />
    </ActionIcon>
  );
  return (
    <Stack gap="xs">
      <Group wrap="nowrap" gap={0}>
        <Stack gap={0} flex={1} miw={0}>
          <Text truncate>{name}</Text>
          <Hint>
            {usedAt === undefined
              ? say("factor.passkey.added", { date: when(addedAt) })
              : say("factor.passkey.used", { date: when(usedAt) })}
          </Hint>
          {!usable && <Text size="sm">{say("factor.passkey.host", { host })}</Text>}
        </Stack>
        {toggle("rename", IconPencil)}
        {!isKept && toggle("remove", IconTrash)}
      </Group>
      {step === "rename" && <NameForm initial={name} action={say("factor.confirm")} save={rename} />}
      {step === "remove" && (
        <ActionButton action={remove} c="var(--quoin-danger)">
          {say("factor.passkey.remove.sure")}
        </ActionButton>
      )}
      <ProblemNotice error={remove.error} />
    </Stack>
  );
}
