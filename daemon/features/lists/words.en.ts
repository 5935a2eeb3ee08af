// All English texts of imported lists.
import { imports } from "./words/imports.en.ts";
import { listReading } from "./words/list-reading.en.ts";
import { listedCredit } from "./words/listed-credit.en.ts";
import { moving } from "./words/moving.en.ts";

export const words = { ...imports, ...listReading, ...listedCredit, ...moving };
