// Tous les textes français des personnes.

import { accounts } from "./words/accounts.fr.ts";
import { personFieldWords } from "./words/person-fields.fr.ts";
import { records } from "./words/records.fr.ts";
import { roles } from "./words/roles.fr.ts";
import { slips } from "./words/slips.fr.ts";
import { units } from "./words/units.fr.ts";
import { userActs } from "./words/user-acts.fr.ts";
import { visits } from "./words/visits.fr.ts";

export const words = {
  ...userActs,
  ...accounts,
  ...personFieldWords,
  ...records,
  ...roles,
  ...slips,
  ...units,
  ...visits,
};
