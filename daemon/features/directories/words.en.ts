// All English texts of directories.
import { imports } from "./words/imports.en.ts";
import { sources } from "./words/sources.en.ts";

export const words = { ...imports, ...sources };
