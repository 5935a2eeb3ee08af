// Lets the home page link each problem that the box reports (a finding) to the page where it is fixed.
import { createContext } from "react";
import type { FixLink } from "../parts/frame/console-page.ts";

export type FindFix = (code: string, subject?: string) => FixLink | undefined;

/** The console's layout provides this lookup, because only the layout knows all of the console's pages. */
export const FindFixContext = createContext<FindFix>(() => undefined);

/** Says whether a fix's page changes only the box that serves it, and so cannot fix another box. */
export const isLocalFix = (fix: FixLink | undefined): boolean =>
  fix?.at === "/admin/certificate" || fix?.at === "/admin/network";
