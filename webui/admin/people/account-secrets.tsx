// Credentials of a user. The box keeps only hashes: none can be shown, each can be set anew.
import { Button, Group, PasswordInput, Stack, Text, TextInput } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { withProof } from "../../shared/proof.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { AccountCards } from "./account-cards.tsx";
import { Section } from "../parts/section.tsx";

export function AccountSecrets({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const params = { login: user.login };
  return (
    <Section title={say("admin.secrets")}>
      <Stack>
        <AccountCards user={user} />
        <Digits
          label={say("admin.secrets.code")}
          there={user.code}
          act={(code) => ask("PUT /api/v1/users/{login}/code", { params, body: { code } })}
        />
        <Digits
          label={say("admin.secrets.pin")}
          there={user.pin}
          act={(pin) => ask("PUT /api/v1/users/{login}/pin", { params, body: { pin } })}
        />
        <Allowed to="people.change">
          <Password user={user} />
          {user.secondFactor && <EndSecondFactor login={user.login} />}
        </Allowed>
      </Stack>
    </Section>
  );
}

/** Their phone is lost, and the recovery codes, too. */
function EndSecondFactor({ login }: { readonly login: string }) {
  const { say } = useWords();
  const { mutate, error, isPending } = useAct(() =>
    withProof(() => ask("DELETE /api/v1/users/{login}/second-factor", { params: { login } })),
  );
  return (
    <Group>
      <Button variant="default" c="var(--quoin-danger)" loading={isPending} onClick={() => mutate()}>
        {say("factor.remove")}
      </Button>
      <ProblemNotice error={error} />
    </Group>
  );
}

interface SetProps {
  readonly there: boolean;
  readonly act: (value: string) => Promise<unknown>;
  readonly least: number;
  readonly field: (value: string, change: (value: string) => void) => ReactNode;
}

/** A secret to be set: what was typed is gone as soon as it is. */
function Setting({ there, act, least, field }: SetProps) {
  const { say } = useWords();
  const [value, setValue] = useState("");
  const { mutate, error, isPending, isSuccess } = useAct(
    () => act(value),
    () => setValue(""),
  );
  const ready = value.length >= least;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready) mutate();
      }}
    >
      <Stack gap={4}>
        <Group align="flex-end" gap="xs">
          {field(value, setValue)}
          <Button type="submit" variant="default" loading={isPending} disabled={!ready}>
            {say(there ? "admin.secrets.replace" : "portal.mine.set")}
          </Button>
        </Group>
        <ProblemNotice error={error} />
        {isSuccess && value === "" && (
          <Text size="sm" role="status">
            {say("page.saved")}
          </Text>
        )}
      </Stack>
    </form>
  );
}

function Digits({ label, ...rest }: { readonly label: string } & Pick<SetProps, "there" | "act">) {
  const { say } = useWords();
  return (
    <Setting
      {...rest}
      least={4}
      field={(value, change) => (
        <TextInput
          flex="1 1 160px"
          label={label}
          description={say(rest.there ? "admin.secrets.there" : "admin.secrets.none")}
          value={value}
          onChange={(event) => change(event.currentTarget.value.replaceAll(/\D/g, ""))}
          inputMode="numeric"
          maxLength={16}
          autoComplete="off"
        />
      )}
    />
  );
}

function Password({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  return (
    <Setting
      there={user.password}
      least={8}
      act={(password) =>
        ask("PUT /api/v1/users/{login}/password", { params: { login: user.login }, body: { password } })
      }
      field={(value, change) => (
        <PasswordInput
          flex="1 1 160px"
          label={say("portal.mine.password.new")}
          description={say(user.password ? "admin.secrets.there" : "admin.secrets.none")}
          value={value}
          onChange={(event) => change(event.currentTarget.value)}
          maxLength={256}
          autoComplete="new-password"
          visibilityToggleButtonProps={{ "aria-label": say("admin.secrets.look"), tabIndex: 0 }}
        />
      )}
    />
  );
}
