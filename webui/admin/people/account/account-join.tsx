// Form that joins an account to another one of the same person, after showing what that changes.
import { Menu, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useLocation } from "wouter";
import { Aside } from "#admin/parts/frame/drawer.tsx";
import { PersonSelect } from "#admin/parts/inputs/person-select.tsx";
import { Consequences } from "#admin/parts/review/consequences.tsx";
import { fetchPreview } from "#admin/parts/review/review.tsx";
import { accountUrl } from "#admin/parts/urls.ts";
import type { UserView } from "#features/people/routes/users.ts";
import { useApiAction } from "#shared/actions.ts";
import { useAddressParams } from "#shared/address.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Pending } from "#shared/layout/states.tsx";
import { derivedKey } from "#shared/queries.ts";

const route = "POST /api/v1/users/{login}/join";

export function JoinMenuItem() {
  const { say } = useWords();
  const { put } = useAddressParams();
  return <Menu.Item onClick={() => put({ edit: "join" })}>{say("admin.join")}</Menu.Item>;
}

export function JoinAside({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const { params, put } = useAddressParams();
  return (
    <Aside title={say("admin.join")} opened={params.get("edit") === "join"} close={() => put({ edit: "" })}>
      <JoinForm user={user} />
    </Aside>
  );
}

function JoinForm({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const [into, setInto] = useState<string>();
  // The login of a closed account may be that of the account that stays.
  const request = { params: { login: user.id }, body: { into: into ?? "" } };
  const { data: view, error } = useQuery({
    queryKey: derivedKey(route, request),
    queryFn: () => fetchPreview(route, request),
    enabled: into !== undefined,
    gcTime: 0,
  });
  const join = useApiAction(route, request, (kept) => navigate(accountUrl(kept.login)));
  const act = say("admin.join.act");
  return (
    <Form action={join} isReady={view !== undefined} gap="sm">
      <Text size="sm">{say("admin.join.hint", { login: user.login })}</Text>
      <PersonSelect aria-required label={say("admin.join.into")} chosen={into} choose={setInto} />
      {into !== undefined &&
        (view ? (
          <Consequences view={view} stays={say("admin.join.stays", { login: into })} />
        ) : (
          <Pending error={error} />
        ))}
      <FormFoot label={view?.harms.length ? say("consequences.anyway", { act }) : act} />
    </Form>
  );
}
