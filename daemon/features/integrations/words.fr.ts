// Tous les textes français des intégrations.
import { api } from "./words/api.fr.ts";
import { integrations } from "./words/integrations.fr.ts";

export const words = { ...api, ...integrations };
