// People who may print the user's documents, on the account page.
import { useQuery } from "@tanstack/react-query";
import { callApi } from "../shared/api.ts";
import { Delegations } from "../shared/delegations.tsx";

export function MyDelegations() {
  const { data } = useQuery({
    queryKey: ["me", "delegations"],
    queryFn: () => callApi("GET /api/v1/me/delegations"),
  });
  return (
    <Delegations
      delegations={data}
      give={(to, until) => callApi("PUT /api/v1/me/delegations/{to}", { params: { to }, body: { until } })}
      end={(to) => callApi("DELETE /api/v1/me/delegations/{to}", { params: { to } })}
    />
  );
}
