// Decides whether a person's language can be stored yet.

import type { User } from "#domain/people/user.ts";
import { furtherLanguagesFrom, hasLevel } from "#state/feature-levels.ts";
import type { View } from "#state/storage/transaction-view.ts";

/** Leaves out a language that an older box would take for French. The person's browser still has it. */
export function withStorableLanguage(view: View, user: User): User {
  const { language = "en", ...withoutLanguage } = user;
  return language === "fr" || language === "en" || hasLevel(view, furtherLanguagesFrom)
    ? user
    : withoutLanguage;
}
