// Says on a terminal whether a document prints in black, in colour, or partly in colour.
import { type Language, say } from "../say.ts";

interface Inked {
  readonly color: boolean;
  readonly impressions?: number;
  readonly impressionsColor?: number;
}

export function describeInk(language: Language, { color, impressions, impressionsColor = 0 }: Inked): string {
  if (impressions === undefined) return "";
  return impressionsColor > 0 && impressionsColor < impressions
    ? say(language, "portal.color-pages", { n: impressionsColor })
    : say(language, color ? "screen.color" : "screen.mono");
}
