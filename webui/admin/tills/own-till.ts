// Finds the till at which the signed-in cashier works.
import { useSearchParams } from "wouter";
import { useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";

/** Chooses one of this box's tills: the one named in the URL, else the one this cashier opened, else the first. */
export function useTills() {
  const { login } = useSession();
  const [search] = useSearchParams();
  const { data, error } = useApi("GET /api/v1/tills");
  const localTills = data?.tills.filter(({ automatic, here }) => here && !automatic) ?? [];
  const till =
    localTills.find(({ name }) => name === search.get("till")) ??
    localTills.find(({ open }) => open?.by === login) ??
    localTills[0];
  return { tills: data?.tills, localTills, till, error };
}
