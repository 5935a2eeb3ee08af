// A user's cards, code, PIN and password. The box stores only hashes, so they can be replaced but never
// shown.
import { Stack } from "@mantine/core";
import { Facts } from "#admin/parts/facts.tsx";
import { Section } from "#admin/parts/frame/section.tsx";
import { Allowed, usePermissions } from "#admin/parts/permissions.tsx";
import { giveOneSlip, SlipsButton } from "#admin/parts/slips-form.tsx";
import { ValueFact } from "#admin/parts/value-fact.tsx";
import { UserLocks } from "#admin/sign-in/locks.tsx";
import type { UserView } from "#features/people/routes/users.ts";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { PasswordField, TextField } from "#shared/forms/form.tsx";
import { useWords, useZone, type Words } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf, minLengthOf, newPasswordProps } from "#shared/limits.ts";
import { formatLastWholeDay } from "#words/format.ts";
import { CardsFact } from "./account-cards.tsx";

interface Props {
  readonly user: UserView;
}

export function AccountSecrets({ user }: Props) {
  const { say } = useWords();
  const hasOwnPassword = user.passwordSource === undefined && !user.patron;
  const getsSlip =
    usePermissions()("people.change") && hasOwnPassword && user.roles.length === 0 && !user.guest;
  return (
    <Section
      isBare
      title={say("admin.secrets")}
      aside={getsSlip && <SlipsButton label={say("slips.one")} logins={[user.login]} />}
    >
      <Allowed to="people.change">
        <UserLocks login={user.login} />
        {hasOwnPassword && user.roles.length > 0 && <Hint>{say("slips.none-with-role")}</Hint>}
      </Allowed>
      <Facts>
        <CardsFact user={user} />
        <Allowed to="people.change">
          <SecretFact user={user} kind="password" />
        </Allowed>
        <SecretFact user={user} kind="code" />
        <SecretFact user={user} kind="pin" />
      </Facts>
    </Section>
  );
}

/** Shows the last day that is printed on the slip, and replaces a lost slip with one press. */
function UnusedSlip({ user: { login, name }, endsAt }: Props & { readonly endsAt: number }) {
  const { say, language } = useWords();
  const zone = useZone();
  const renew = useAction(() => giveOneSlip(login), { toast: () => say("slips.renewed", { name }) });
  return (
    <Stack gap={4} align="flex-start">
      {endsAt <= Date.now()
        ? say("slips.ended")
        : say("slips.waiting", { day: formatLastWholeDay(language, endsAt, zone) })}
      <ActionButton action={renew} size="xs">
        {say("slips.renew")}
      </ActionButton>
      <ProblemNotice error={renew.error} />
    </Stack>
  );
}

type SecretKind = "code" | "pin" | "password";

function saveSecret(login: string, kind: SecretKind, secret: string): Promise<unknown> {
  const params = { login };
  if (kind === "code") return callApi("PUT /api/v1/users/{login}/code", { params, body: { code: secret } });
  if (kind === "pin") return callApi("PUT /api/v1/users/{login}/pin", { params, body: { pin: secret } });
  return callApi("PUT /api/v1/users/{login}/password", { params, body: { password: secret } });
}

/** Says who keeps a password, if the box has none. */
function describeKeptPassword(
  say: Words["say"],
  { password, passwordSource: source, patron }: UserView,
): string | undefined {
  if (password) return undefined;
  if (patron) return say("person.secret.patron");
  return source && say("person.secret.source", { source });
}

function SecretFact({ user, kind }: Props & { readonly kind: SecretKind }) {
  const { say } = useWords();
  const showToast = useToast();
  const slipEnd = kind === "password" ? user.slipEndsAt : undefined;
  const state =
    (kind === "password" && describeKeptPassword(say, user)) ||
    say(user[kind] ? "person.secret.set" : "person.secret.unset");
  return (
    <ValueFact<string>
      label={say(`person.secret.${kind}`)}
      editKey={kind}
      value=""
      format={() => state}
      shown={slipEnd === undefined ? undefined : <UnusedSlip user={user} endsAt={slipEnd} />}
      version={user.version}
      save={async (secret) => {
        await saveSecret(user.login, kind, secret);
        showToast({ sentence: say("page.saved") });
      }}
    >
      {({ value: secret, change }) =>
        kind === "password" ? (
          <PasswordField
            label={say("portal.mine.password.new")}
            value={secret}
            change={change}
            aria-required
            minLength={newPasswordProps.minLength}
            maxLength={newPasswordProps.maxLength}
            visibilityToggleButtonProps={{ tabIndex: 0 }}
          />
        ) : (
          <TextField
            label={say(`admin.secrets.${kind}`)}
            value={secret}
            change={(text) => change(text.replaceAll(/\D/g, ""))}
            inputMode="numeric"
            aria-required
            minLength={minLengthOf("PUT /api/v1/users/{login}/code", "code")}
            maxLength={maxLengthOf("PUT /api/v1/users/{login}/code", "code")}
          />
        )
      }
    </ValueFact>
  );
}
