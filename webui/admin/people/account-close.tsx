// Form that closes an account for good. It lists what will be lost and asks for the login as confirmation.
import { List } from "@mantine/core";
import { useLocation } from "wouter";
import type { UserView } from "#features/people/routes/users.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EndingKeys } from "../parts/inputs/ending-keys.tsx";
import { accountUrl } from "../parts/urls.ts";

export function CloseAccountForm({ user }: { readonly user: UserView }) {
  const { say, money, charges } = useWords();
  const [, navigate] = useLocation();
  const form = useFields({ typed: "", reason: "" });
  const { typed, reason } = form.values;
  const remove = useApiAction(
    "DELETE /api/v1/users/{login}",
    { params: { login: user.login }, query: reason.trim() === "" ? {} : { reason } },
    (closedUser) => navigate(accountUrl(closedUser.id)),
  );
  const ready = typed.normalize("NFC").trim().toLowerCase() === user.login;
  return (
    <Form action={remove} isReady={ready} gap="sm">
      <List size="sm">
        <List.Item>{say("admin.close.cards")}</List.Item>
        <List.Item>{say("admin.close.jobs")}</List.Item>
        {(charges || user.own > 0 || user.debt !== undefined) && (
          <List.Item>
            {user.debt === undefined
              ? say("admin.close.money", { amount: money(user.own) })
              : say("admin.close.debt", { amount: money(user.debt) })}
          </List.Item>
        )}
      </List>
      {typed !== "" && <EndingKeys logins={[user.login]} />}
      <TextField label={say("admin.close.reason")} {...form.bind("reason")} />
      <TextField label={say("admin.close.typed", { login: user.login })} {...form.bind("typed")} isVerbatim />
      <FormFoot
        label={say("admin.close.act", { login: user.name })}
        variant="default"
        c="var(--quoin-danger)"
      />
    </Form>
  );
}
