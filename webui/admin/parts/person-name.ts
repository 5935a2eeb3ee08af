// Looks up the name of a person whom a form knows only by login.
import { useApi } from "#shared/queries.ts";

/** Returns the person's name, or the login while the name is not known. */
export function usePersonName(login: string | undefined): string {
  const { data } = useApi("GET /api/v1/users/{login}", {
    params: { login: login ?? "" },
    enabled: Boolean(login),
  });
  return data?.name || (login ?? "");
}
