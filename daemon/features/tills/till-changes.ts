// Sets up and closes tills, filling in what a request leaves out.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import { defined } from "#domain/defined.ts";
import type { CommandId, TillName } from "#domain/ids.ts";
import { noAmounts, type Till } from "#domain/money/till.ts";
import { badInput } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import type { Outcome } from "#state/commands.ts";
import { correctCount } from "./recount.ts";
import type { routes } from "./routes.ts";

type TillChange = Call<(typeof routes)["PUT /api/v1/tills/{till}"]>["body"];
type TillCount = Call<(typeof routes)["POST /api/v1/tills/{till}/count"]>["body"];

/** Adds or changes a till. A new till belongs to this box and has the usual daily limit. */
export function saveTill(
  core: Core,
  name: TillName,
  { version, here, ...change }: TillChange,
  by: Actor,
): Promise<Outcome<"set-till">> {
  const before = core.accounting.query({ name: "till", till: name })?.till;
  const defaults: Till = { name, box: core.box, mostADay: dailyTakingsLimit, zone: core.zone };
  const till = { ...(before ?? defaults), ...(here ? { box: core.box } : {}), ...change };
  return core.accounting.execute({ name: "set-till", by, till, ...defined({ version }) });
}

/**
 * Closes a till with the amounts that were counted, or corrects an earlier count. By default all the counted cash stays
 * in the drawer.
 */
export async function closeTill(
  core: Core,
  till: TillName,
  { left, topped, corrects, reason, ...amounts }: TillCount,
  { by, id }: { readonly by: Actor; readonly id: CommandId },
): Promise<Outcome<"close-till">> {
  const counted = { ...noAmounts, ...amounts };
  if (corrects !== undefined) {
    if (topped !== undefined) return badInput("topped", "alone", { name: "corrects" });
    if (reason === undefined) return badInput("reason", "too-short", { n: 1 });
    return correctCount(core, till, { corrects, counted, left, reason }, by);
  }
  const count = { counted, left: left ?? counted.cash, ...defined({ topped }) };
  return core.accounting.execute({ name: "close-till", by, id, till, ...count });
}
