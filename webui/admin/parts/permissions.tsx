// Checks the signed-in user's permissions, so that the console hides what they may not do.
import type { ReactNode } from "react";
import type { SessionView } from "../../../daemon/features/sign-in/routes/session.ts";
import { useSession } from "../../shared/session.tsx";

export type Permission = SessionView["permissions"][number];

/** Returns a function that says whether the signed-in user has a permission. */
export function usePermissions(): (permission: Permission) => boolean {
  const { permissions } = useSession();
  return (permission) => permissions.includes(permission);
}

/** Renders its children only if the signed-in user has the permission `to`. */
export function Allowed({ to, children }: { readonly to: Permission; readonly children: ReactNode }) {
  return usePermissions()(to) ? children : null;
}
