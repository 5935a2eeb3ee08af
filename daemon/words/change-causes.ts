// Says what made a change that nobody watched.
import type { ChangeCause } from "#domain/reports/noticed-change.ts";
import { type Language, say } from "./say.ts";

export const describeCauses = (language: Language, causes: readonly ChangeCause[]): string =>
  causes
    .map(({ kind, name }) =>
      name === undefined || kind === "day"
        ? say(language, `home.change.${kind}`)
        : say(language, `home.change.${kind}.named`, { name }),
    )
    .join(" · ");
