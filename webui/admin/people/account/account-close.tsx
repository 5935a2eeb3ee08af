// Form that closes an account. It shows what that changes, and asks for the login as confirmation.
import { IconAlertTriangle, IconMinus } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useLocation } from "wouter";
import { EndingKeys } from "#admin/parts/inputs/ending-keys.tsx";
import { ConsequenceLine, Consequences } from "#admin/parts/review/consequences.tsx";
import { fetchPreview } from "#admin/parts/review/review.tsx";
import { undoOf } from "#admin/parts/undo.ts";
import { accountUrl } from "#admin/parts/urls.ts";
import type { UserView } from "#features/people/routes/users.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Pending } from "#shared/layout/states.tsx";
import { derivedKey, useApi } from "#shared/queries.ts";

const route = "DELETE /api/v1/users/{login}";

export function CloseAccountForm({ user }: { readonly user: UserView }) {
  const { say, money } = useWords();
  const [, navigate] = useLocation();
  const form = useFields({ typed: "", reason: "" });
  const { typed, reason } = form.values;
  const params = { login: user.login };
  const { data: view, error } = useQuery({
    queryKey: derivedKey(route, params),
    queryFn: () => fetchPreview(route, { params }),
    gcTime: 0,
  });
  const isAdministrator = user.roles.includes("administrator");
  const recovery = useApi("GET /api/v1/recovery-code", { enabled: isAdministrator }).data;
  const act = say("admin.close.act", { login: user.name });
  const remove = useApiAction(
    route,
    { params, query: reason.trim() === "" ? {} : { reason } },
    {
      onSuccess: (closedUser) => navigate(accountUrl(closedUser.id)),
      toast: (answer) => ({ sentence: say("admin.close.done", { name: user.name }), undo: undoOf(answer) }),
    },
  );
  // Credit that is left is no reason to hesitate: closing the account is the way to pay it back.
  const isHarmful = view?.harms.some(({ kind }) => kind !== "money");
  const ready = typed.normalize("NFC").trim().toLowerCase() === user.login;
  return (
    <Form action={remove} isReady={ready} gap="sm">
      {view ? (
        <Consequences view={view} stays={say("consequences.history")}>
          <ConsequenceLine Icon={IconMinus} sentence={say("admin.close.cards")} />
          {recovery?.login === user.login && (
            <ConsequenceLine Icon={IconAlertTriangle} sentence={say("admin.close.recovery-code")} />
          )}
          {isAdministrator && user.email && (
            <ConsequenceLine Icon={IconAlertTriangle} sentence={say("admin.close.mails")} />
          )}
          {user.debt !== undefined && (
            <ConsequenceLine
              Icon={IconAlertTriangle}
              sentence={say("admin.close.debt", { amount: money(user.debt) })}
            />
          )}
        </Consequences>
      ) : (
        <Pending error={error} />
      )}
      {typed !== "" && <EndingKeys logins={[user.login]} />}
      <TextField label={say("admin.close.reason")} {...form.bind("reason")} />
      <TextField
        label={say("admin.close.typed", { login: user.login })}
        data-no-draft
        {...form.bind("typed")}
        isVerbatim
      />
      <FormFoot
        label={isHarmful ? say("consequences.anyway", { act }) : act}
        variant="default"
        c="var(--quoin-danger)"
      />
    </Form>
  );
}
