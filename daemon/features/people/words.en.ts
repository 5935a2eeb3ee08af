// All English texts of people.

import { accounts } from "./words/accounts.en.ts";
import { personFieldWords } from "./words/person-fields.en.ts";
import { records } from "./words/records.en.ts";
import { roles } from "./words/roles.en.ts";
import { slips } from "./words/slips.en.ts";
import { units } from "./words/units.en.ts";
import { userActs } from "./words/user-acts.en.ts";
import { visits } from "./words/visits.en.ts";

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
