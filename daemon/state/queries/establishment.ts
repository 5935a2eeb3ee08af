// Queries about the establishment's name and logo.
import { defined } from "../../domain/defined.ts";
import type { Establishment, Letterhead } from "../../domain/establishment.ts";
import { keys } from "../keys.ts";
import type { StateReader } from "../reader.ts";
import type { QueryTable } from "./query-table.ts";

/** Both answers are undefined until an administrator has named the establishment. */
export interface EstablishmentQueries {
  establishment: { input: object; answer: Establishment | undefined };
  /** The name together with the logo's picture. */
  letterhead: { input: object; answer: Letterhead | undefined };
}

export const establishmentQueries: QueryTable<EstablishmentQueries> = {
  establishment: { answer: (state) => state.get(keys.establishment), scope: "unscoped" },
  letterhead: { answer: readLetterhead, scope: "unscoped" },
};

function readLetterhead(state: StateReader): Letterhead | undefined {
  const establishment = state.get(keys.establishment);
  if (!establishment) return undefined;
  const { name, subtitle, logo } = establishment;
  const png = state.get(keys.logo);
  return { name, ...defined({ subtitle, logo: logo && png ? { ...logo, png } : undefined }) };
}
