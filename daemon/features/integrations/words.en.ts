// All English texts of integrations.
import { api } from "./words/api.en.ts";
import { integrations } from "./words/integrations.en.ts";

export const words = { ...api, ...integrations };
