// Permissions of the signed-in user: what they may not do is not shown.
import type { ReactNode } from "react";
import type { SessionView } from "../../../daemon/features/sign-in/routes/session.ts";
import { useSession } from "../../shared/session.tsx";

export type Permission = SessionView["permissions"][number];

/** Says of a permission whether the user has it. */
export function usePermissions(): (permission: Permission) => boolean {
  const { permissions } = useSession();
  return (permission) => permissions.includes(permission);
}

/** Shows its children to users with the permission `to` do something. */
export function Allowed({ to, children }: { readonly to: Permission; readonly children: ReactNode }) {
  return usePermissions()(to) ? children : null;
}
