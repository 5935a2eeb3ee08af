// Looks up the name of a person whom a form knows only by login.
import { useQuery } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";

/** Returns the person's name, or the login while the name is not known. */
export function usePersonName(login: string | undefined): string {
  const { data } = useQuery({
    queryKey: ["user", login],
    queryFn: () => callApi("GET /api/v1/users/{login}", { params: { login: login ?? "" } }),
    enabled: Boolean(login),
  });
  return data?.name || (login ?? "");
}
