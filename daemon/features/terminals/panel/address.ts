// The addresses of the terminal without scripts.
import { z } from "zod";
import { signInViews } from "#terminals/panel/page.ts";

export const panelPath = "/panel";

export const panelQuery = z.object({
  /** The token that links a screen. Without scripts, a page cannot send the fragment of its address. */
  link: z.string().max(128).optional(),
  /** Names the session for which the page was drawn. */
  session: z.string().max(64).optional(),
  language: z.string().max(8).optional(),
  view: z.enum(signInViews).optional(),
  page: z.coerce.number().int().min(0).max(1000).optional(),
  /** Set in the address that a key leads to, and not in that of a reload. */
  pressed: z.literal("1").optional(),
  /** Why the last key did nothing. */
  notice: z.enum(["changed", "not-digits"]).optional(),
});
export type PanelQuery = z.output<typeof panelQuery>;

export function panelAddress(query: PanelQuery): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) if (value !== undefined) search.set(name, String(value));
  return search.size === 0 ? panelPath : `${panelPath}?${search}`;
}
