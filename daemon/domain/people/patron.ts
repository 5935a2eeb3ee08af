// Patrons are the users whose barcode and PIN a library system checks.

import { type Refusal, refuse } from "../refusal.ts";
import type { Patron, User } from "./user.ts";

/** Removes the spaces by which cards group the digits of their number. */
export const joinDigitGroups = (typed: string): string =>
  /^[\d ]+$/.test(typed) ? typed.replaceAll(" ", "") : typed.trim();

/** Returns undefined once a user has a password or a role here. The library system then has no say over them. */
export const patronOf = (user: User | undefined): Patron | undefined =>
  user?.password === undefined && !user?.roles?.length ? user?.patron : undefined;

export const refuseIfBlocked = (user: User): Refusal<"patron-blocked"> | undefined =>
  patronOf(user)?.blocked && refuse("patron-blocked");
