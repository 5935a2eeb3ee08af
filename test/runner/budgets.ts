// Size budgets for the web apps' scripts, which a phone on a weak connection has to download and parse.
import { globSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Weight } from "#webui/weights.ts";

/** Limit for the compressed script of each app's first page, in kilobytes of 1000 bytes. */
export const budgets: Readonly<Record<string, number>> = { portal: 150, kiosk: 150, admin: 300 };

export async function weightsOf(root: string): Promise<readonly Weight[]> {
  const files = globSync("webui/dist/.weight-*.json", { cwd: root });
  return Promise.all(
    files.map(async (file) => JSON.parse(await readFile(join(root, file), "utf8")) as Weight),
  );
}

/** Returns a report of the pages that exceed their budget, or "" if there are none. */
export function reportOverBudget(weights: readonly Weight[]): string {
  const missing = Object.keys(budgets).filter((face) => !weights.some((weight) => weight.face === face));
  const heavy = weights.filter(({ face, bytes }) => bytes > (budgets[face] ?? 0) * 1_000);
  return [
    ...missing.map((face) => `${face}: not weighed. Build the pages: npm run build`),
    ...heavy.map(({ face, bytes, largest }) =>
      [
        `${face}: its first page fetches ${(bytes / 1_000).toFixed(1)} KB of compressed script, ${budgets[face] ?? 0} are allowed.`,
        "    Fetch what is not seen at once with lazySection() (webui/shared/layout/lazy-section.tsx). The largest parts, in KB before compression:",
        ...largest.map(([part, of]) => `    ${(of / 1_000).toFixed(0).padStart(4)} ${part}`),
      ].join("\n"),
    ),
  ].join("\n");
}
