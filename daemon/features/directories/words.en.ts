// All English texts of directories.
import { clouds } from "./words/clouds.en.ts";
import { sources } from "./words/sources.en.ts";

export const words = { ...clouds, ...sources };
