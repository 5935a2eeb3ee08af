// Finds the till at which the signed-in cashier works.
import { useSearchParams } from "wouter";
import { useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";
import { usePermissions } from "../parts/permissions.tsx";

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

/** Finds the till that the signed-in cashier has opened at this box. What they take, on any page, belongs in it. */
export function useOwnOpenTill(isNeeded = true) {
  const { login } = useSession();
  const may = usePermissions();
  const { data, isLoading } = useApi("GET /api/v1/tills", {
    enabled: isNeeded && may("money.add") && may("tills.see"),
  });
  return { till: data?.tills.find(({ here, open }) => here && open?.by === login), isLoading };
}
