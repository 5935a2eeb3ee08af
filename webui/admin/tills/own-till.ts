// Finds the till at which the signed-in cashier works.
import type { TillView } from "#features/tills/routes.ts";
import { useAddressParam } from "#shared/address.ts";
import { useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";
import { usePermissions } from "../parts/permissions.tsx";

/**
 * Chooses one of this box's tills: the one named in the URL, else the one this cashier opened, else the first that
 * they can use. `isTaken` says that a colleague has opened it, and that this cashier may not work at it.
 */
export function useTills(isNeeded = true) {
  const { login } = useSession();
  const may = usePermissions();
  const chosen = useAddressParam("till");
  const { data, error, isLoading } = useApi("GET /api/v1/tills", { enabled: isNeeded });
  const isUsable = ({ open }: TillView): boolean => !open || open.by === login || may("money.correct");
  const localTills = data?.tills.filter(({ automatic, here }) => here && !automatic) ?? [];
  const till =
    localTills.find(({ name }) => name === chosen) ??
    localTills.find(({ open }) => open?.by === login) ??
    localTills.find(isUsable) ??
    localTills[0];
  const isTaken = till !== undefined && !isUsable(till);
  return { tills: data?.tills, localTills, till, isTaken, error, isLoading };
}
