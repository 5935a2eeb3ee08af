// A person cannot tell which box they are at. A connected ordinary box refuses only what the main box refuses too, and
// a cut-off one says why it refuses. While the boxes reach each other, their books agree.
import { isDeepStrictEqual } from "node:util";
import { mainBoxRoutes } from "#http/main-box-acts.ts";
import { systemClock } from "#runtime/clock.ts";
import type { Demand } from "../demand.ts";
import type { Site } from "../site.ts";
import { isDone, isRequest, type Json } from "../steps.ts";
import { readLedger } from "./totals.ts";

/** At the main box these would be another screen, visitor or machine, and so another request. */
const localCallers = ["kiosk", "visitor", "owner"];
/**
 * What these name stands at one box. So does a simulated printer, which may have stopped at one box only. And each box
 * knows only its own open pages, which decide who may claim a job.
 */
const localThings = /\/(terminals|tills|report-files|unclaimed)\/|\/rerouting$|\/copiers\/.*\/codes$/;
const maxLooks = 50;

async function readBooks(site: Site, callers: Site["callers"]): Promise<Json> {
  const { users } = await site.read("GET /users", {}, callers);
  return {
    rows: (await readLedger(site, callers)).map(({ id }) => id).sort(),
    balances: users.map(({ login, balance }: Json) => `${login} ${balance}`),
    isSound: (await site.read("GET /ledger/verification", {}, callers)).ok,
  };
}

export const anyBox: Demand = {
  watch(site, action, complain) {
    const hasOwnChanges = site.watchOwnChanges();
    return async (answer) => {
      if (site.place === "alone" || !isRequest(action) || isDone(answer)) return;
      const { as, route, params } = action;
      const { code, detail } = answer.json;
      if (site.isCut) {
        if (!detail || code === "store-ambiguous")
          complain(`${route} is refused without its reason while cut off`, answer.json);
        return;
      }
      const isListed = code === "box-observes" && route.replace(" ", " /api/v1") in mainBoxRoutes;
      // The main boxes limit the money that a box which may be stolen takes in a day.
      if (isListed || code === "box-takes-no-more") return;
      if (code === "bad-input" || localCallers.includes(as) || localThings.test(route)) return;
      // The request raced with an automatic print, which may have ended before the main box is asked.
      if (code === "job-not-possible" && hasOwnChanges()) return;
      // A job whose deletion can still be undone is refused everywhere, but not for the same reason first.
      // If it was deleted while this box was cut off, the main box does not know yet.
      const isLeaving = async (): Promise<boolean> =>
        (await site.read("GET /jobs/{job}", { params }))?.deleting;
      if (code === "job-not-found" && params?.job && (await isLeaving())) return;
      const atMain = await site.insist(action, site.mainCallers);
      const isAlike = (here: Json): boolean => here.code === atMain.json.code;
      // A refusal may leave a trace, as the wrong password does that locks an account. So this box is asked again.
      if (
        isDone(atMain) ||
        !(
          isAlike(answer.json) ||
          /^approval-/.test(atMain.json.code) ||
          isAlike((await site.insist(action)).json)
        )
      )
        complain(`${route} is refused as ${code} only at an ordinary box`, {
          detail,
          atMain: atMain.json.code ?? atMain.status,
        });
    };
  },
  async audit(site, complain) {
    if (site.place === "alone" || site.isCut) return;
    // A box copies the other's rows a moment later.
    for (let looks = 1; ; looks++) {
      const [here, there] = [await readBooks(site, site.callers), await readBooks(site, site.mainCallers)];
      if (here.isSound && isDeepStrictEqual(here, there)) return;
      if (looks === maxLooks)
        return complain(
          "the books of the two boxes differ",
          [here, there].map((books) => ({ ...books, rows: books.rows.length })),
        );
      await systemClock.sleep(100);
    }
  },
};
