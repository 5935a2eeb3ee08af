// Lets the home page link each finding to the page where it is fixed.
import { createContext } from "react";
import type { FixLink } from "../parts/console-page.ts";

type FindFix = (code: string, subject?: string) => FixLink | undefined;

/** The frame provides this, because only it knows the pages of every folder. */
export const FindFixContext = createContext<FindFix>(() => undefined);
