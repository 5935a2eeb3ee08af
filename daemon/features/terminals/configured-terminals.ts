// Copies the terminals defined in the settings file into the replicated state.
import type { Config } from "#config/index.ts";
import type { Core } from "#core.ts";
import type { PrinterName, TerminalName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { isRefusal } from "#domain/refusal.ts";

interface SetTerminalsParts extends Pick<Core, "accounting" | "box" | "log"> {
  readonly config: Pick<Config, "terminals">;
}

/**
 * Adds each terminal that the settings file defines to the replicated state, as soon as that terminal's
 * printers exist. Terminals created through the API are left unchanged.
 */
export async function applyConfiguredTerminals({
  accounting,
  config,
  box,
  log,
}: SetTerminalsParts): Promise<void> {
  const waiting = new Set(
    config.terminals.map(({ name, printers }) => ({
      name: name as TerminalName,
      printers: printers as PrinterName[],
    })),
  );
  const by: Actor = { kind: "box", name: box };
  const tryAll = async (): Promise<void> => {
    for (const terminal of waiting) {
      const outcome = await accounting.execute({ name: "set-terminal", by, terminal });
      if (!isRefusal(outcome)) waiting.delete(terminal);
    }
  };
  // This fails on a box that is cut off from the cluster, which then keeps the terminals that it already has.
  await tryAll().catch((error: unknown) => log.warn("terminals not set up yet", { error }));
  for (const { name } of waiting) log.warn("terminal waits for its printers to be added", { terminal: name });
  let queue = Promise.resolve();
  const unfollow = accounting.follow((fact) => {
    if (fact.kind !== "config") return;
    if (waiting.size === 0) unfollow();
    else queue = queue.then(tryAll).catch((error: unknown) => log.warn("terminal not set up yet", { error }));
  });
}
