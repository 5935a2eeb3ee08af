// People who may print the documents of a user.
import { useQuery } from "@tanstack/react-query";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { ask } from "../../shared/api.ts";
import { Delegations } from "../../shared/delegations.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";

export function AccountDelegations({ user: { login } }: { readonly user: UserView }) {
  const { say } = useWords();
  const { data } = useQuery({
    queryKey: ["user", login, "delegations"],
    queryFn: () => ask("GET /api/v1/users/{login}/delegations", { params: { login } }),
  });
  return (
    <Section title={say("delegation.title")}>
      <Delegations
        delegations={data}
        give={(to, until) =>
          ask("PUT /api/v1/users/{login}/delegations/{to}", { params: { login, to }, body: { until } })
        }
        end={(to) => ask("DELETE /api/v1/users/{login}/delegations/{to}", { params: { login, to } })}
      />
    </Section>
  );
}
