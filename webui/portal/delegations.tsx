// People who may print the user's documents, on the account page.
import { useQuery } from "@tanstack/react-query";
import { ask } from "../shared/api.ts";
import { Delegations } from "../shared/delegations.tsx";

export function MyDelegations() {
  const { data } = useQuery({
    queryKey: ["me", "delegations"],
    queryFn: () => ask("GET /api/v1/me/delegations"),
  });
  return (
    <Delegations
      delegations={data}
      give={(to, until) => ask("PUT /api/v1/me/delegations/{to}", { params: { to }, body: { until } })}
      end={(to) => ask("DELETE /api/v1/me/delegations/{to}", { params: { to } })}
    />
  );
}
