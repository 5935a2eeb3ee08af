// All English texts of reports.
import { overview } from "./words/overview.en.ts";
import { reports } from "./words/reports.en.ts";

export const words = { ...overview, ...reports };
