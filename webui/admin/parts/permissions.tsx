// Checks the signed-in user's permissions, so that the console hides what they may not do.
import { createContext, type ReactNode, use } from "react";
import type { SessionView } from "#features/sign-in/routes/session.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";

/** Everybody has `money.shown`, except at a place that charges nothing and holds no money. */
export type Permission = SessionView["permissions"][number] | "money.shown";

/** Without `money.shown` nobody has these, so their pages, buttons and commands are absent. */
const isAboutMoney = (permission: Permission): boolean => /^(money|tills|ledger)\./.test(permission);

/** Credit, budgets, tills, vouchers and books that exist are never hidden. */
function useShowsMoney(): boolean {
  const { charges } = useWords();
  const { data } = useApi("GET /api/v1/unused-services", { enabled: !charges });
  return charges || data?.holdsMoney === true;
}

const WithheldContext = createContext<readonly Permission[]>([]);

/** Takes permissions away below it, for a record that the signed-in user may see but not change. */
export const Withheld = WithheldContext.Provider;

interface Place {
  readonly site?: string | undefined;
  readonly department?: string | undefined;
}

/** Returns a function that says whether the signed-in user's roles hold at a site or in a department. */
export function useIsInReach(): (place: Place) => boolean {
  const { scope } = useSession();
  return ({ site = "", department = "" }) =>
    !scope || scope.sites.includes(site) || scope.departments.includes(department);
}

/** Returns a function that says whether the signed-in user has a permission. */
export function usePermissions(): (permission: Permission) => boolean {
  const { permissions, scope } = useSession();
  const withheld = use(WithheldContext);
  // Printers belong to sites, so somebody who has only departments can change none.
  const hasNoPrinters = scope?.sites.length === 0;
  const showsMoney = useShowsMoney();
  return (permission) =>
    (showsMoney || !isAboutMoney(permission)) &&
    (permission === "money.shown" || permissions.includes(permission)) &&
    !withheld.includes(permission) &&
    !(hasNoPrinters && permission === "printers.change");
}

/** Renders its children only if the signed-in user has the permission `to`. */
export function Allowed({ to, children }: { readonly to: Permission; readonly children: ReactNode }) {
  return usePermissions()(to) ? children : null;
}

interface UnlessSharedProps {
  readonly thing: { readonly shared?: true };
  readonly children: ReactNode;
}

/** Renders the forms of a thing, or says why the administrator of a site or department has none. */
export function UnlessShared({ thing, children }: UnlessSharedProps) {
  const { say } = useWords();
  return thing.shared ? <Hint>{say("admin.shared")}</Hint> : children;
}
