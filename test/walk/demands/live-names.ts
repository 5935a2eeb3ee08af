// Every stored name leads to a live thing, or is history. The table of references says which fields are history.
import { finishInTurns } from "#runtime/event-loop.ts";
import type { Demand } from "../demand.ts";
import { isReading } from "../routes.ts";
import type { Site } from "../site.ts";
import { isDone, isRequest } from "../steps.ts";

const listDangling = async ({ box }: Site) =>
  finishInTurns(box.core.accounting.query({ name: "dangling-names" }));

export const liveNames: Demand = {
  async watch(site, action, complain) {
    if (!isRequest(action) || isReading(action.route)) return undefined;
    const before = new Set((await listDangling(site)).map(({ kind, name }) => `${kind} ${name}`));
    // An operator may name a thing before it exists. The inbox then has a task, as for somebody who has left.
    const typed = action.route.startsWith("DELETE") ? "" : JSON.stringify(action);
    return async (answer) => {
      for (const each of isDone(answer) ? await listDangling(site) : [])
        if (each.kind !== "user" && !before.has(`${each.kind} ${each.name}`) && !typed.includes(each.name))
          complain(`a ${each.thing || "record"} names a ${each.kind} that does not exist`, each);
    };
  },
};
