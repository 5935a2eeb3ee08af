// People who may print the user's documents, on the account page.
import { callApi } from "#shared/api.ts";
import { Delegations } from "#shared/delegations.tsx";
import { useApi } from "#shared/queries.ts";

export function MyDelegations() {
  const { data } = useApi("GET /api/v1/me/delegations");
  return (
    <Delegations
      delegations={data}
      give={(to, body) => callApi("PUT /api/v1/me/delegations/{to}", { params: { to }, body })}
      end={(to) => callApi("DELETE /api/v1/me/delegations/{to}", { params: { to } })}
    />
  );
}
