// Once the faults stop, an administrator can end every waiting job, order, balance, debt and till, and so close the
// site. Only the routes in `closingRoutes` are used, and a test checks that the console offers each of them.
import { minuteMs } from "#domain/time-units.ts";
import { staff } from "../callers.ts";
import type { Demand } from "../demand.ts";
import type { Site } from "../site.ts";
import { type Input, isDone, type Json, rowsOf } from "../steps.ts";

export const closingRoutes = [
  "PUT /approvals",
  "POST /approvals/{act}",
  "PUT /orders/{order}/quote",
  "PUT /orders/{order}/state",
  "POST /jobs/{job}/assignment",
  "POST /jobs/{job}/stop",
  "DELETE /jobs/{job}",
  "PUT /refund-requests/{reservation}",
  "DELETE /users/{login}",
  "POST /users/{login}/adjustments",
  "POST /debts/settlements",
  "POST /pay-outs",
  "POST /budgets/{kind}/{name}/allocations",
  "POST /tills/{till}/opening",
  "POST /tills/{till}/count",
  "DELETE /tills/{till}",
] as const;

const reason = "The site closes";
const openOrderStates = ["asked", "quoted", "accepted", "printed"];

class Closing {
  /** What the box said when it refused. */
  readonly refusals: string[] = [];
  readonly #site: Site;

  constructor(site: Site) {
    this.#site = site;
  }

  async list(route: string, query = {}): Promise<Json[]> {
    return rowsOf(await this.#site.read(route, { query }));
  }

  async send(route: (typeof closingRoutes)[number], input: Input, as = "administrator"): Promise<void> {
    // Only a main box holds a request for a second administrator.
    const callers = route.includes("/approvals") ? this.#site.mainCallers : this.#site.callers;
    const answer = await this.#site.insist({ as, route, ...input }, callers);
    const failed = isDone(answer) ? answer.json.failed?.[0]?.sentence : answer.json.detail;
    if (failed) this.refusals.push(`${route}: ${failed}`);
  }

  async endApprovals(): Promise<void> {
    await this.send("PUT /approvals", { body: { amount: 0, people: 0 } });
    for (const { id, state, kind, by } of await this.list("GET /approvals"))
      if (state === "waiting")
        await this.send(
          "POST /approvals/{act}",
          { params: { act: id }, body: { approved: kind === "rule" && by === "administrator" } },
          by === "deputy" ? "administrator" : "deputy",
        );
  }

  async endJobs(): Promise<void> {
    for (const { id: order, state } of await this.list("GET /orders")) {
      if (state === "printed")
        await this.send("PUT /orders/{order}/state", { params: { order }, body: { state: "collected" } });
      else if (openOrderStates.includes(state))
        await this.send("PUT /orders/{order}/quote", { params: { order }, body: { answer: reason } });
    }
    for (const { id: job } of await this.list("GET /jobs", { unclaimed: true }))
      await this.send(
        "POST /jobs/{job}/assignment",
        {
          params: { job },
          body: { login: "administrator", reason },
        },
        "deputy",
      );
    for (const { id: job, state } of await this.list("GET /jobs"))
      await this.send(state.startsWith("processing") ? "POST /jobs/{job}/stop" : "DELETE /jobs/{job}", {
        params: { job },
      });
    for (const { reservation, decision } of await this.list("GET /refund-requests"))
      if (!decision)
        await this.send("PUT /refund-requests/{reservation}", { params: { reservation }, body: { reason } });
  }

  async endBalances(): Promise<void> {
    const visitors = (await this.list("GET /visitors")).filter(({ ended }) => !ended);
    for (const { login, balance } of [...(await this.list("GET /users")), ...visitors])
      if (!(login in staff)) await this.send("DELETE /users/{login}", { params: { login } });
      else if (balance !== 0)
        await this.send("POST /users/{login}/adjustments", {
          params: { login },
          body: { amount: -balance, reason },
        });
    for (const { id, amount } of await this.list("GET /debts", { all: true }))
      await this.send("POST /debts/settlements", {
        body: { people: [{ id, amount }], how: "written-off", reason },
      });
    for (const { id, amount } of await this.list("GET /pay-outs"))
      await this.send("POST /pay-outs", { body: { people: [{ id, amount }], reference: reason } });
    for (const { kind, name, balance } of (await this.#site.read("GET /budgets")).budgets)
      if (balance !== 0)
        await this.send("POST /budgets/{kind}/{name}/allocations", {
          params: { kind, name },
          body: { amount: -balance, reason },
        });
  }

  async endTills(): Promise<void> {
    for (const { name: till, open, held, automatic } of await this.list("GET /tills")) {
      const params = { till };
      const holdsMoney = Object.values(held).some((amount) => amount !== 0);
      if (!open && holdsMoney && !automatic)
        await this.send("POST /tills/{till}/opening", { params, body: { float: held.cash } });
      if (open || holdsMoney)
        await this.send("POST /tills/{till}/count", { params, body: { ...held, left: 0 } });
      if (!automatic) await this.send("DELETE /tills/{till}", { params });
    }
  }

  /** Reads the state itself, because a dead end may be something that no list shows. */
  async listRemains(): Promise<Readonly<Record<string, Json[]>>> {
    const { box } = this.#site;
    const isMoney = ({ id }: Json): boolean => /^(user|budget)\./.test(id);
    return {
      "a job": box.scan("/q/job/"),
      "an order": box.scan("/q/order/").filter(({ state }) => openOrderStates.includes(state)),
      "a request for a refund": box.scan("/q/refund/").filter(({ decision }) => !decision),
      "a balance": box.scan("/q/account/").filter((account) => isMoney(account) && account.balance > 0),
      "a debt": box.scan("/q/account/").filter((account) => isMoney(account) && account.balance < 0),
      "a reservation": box.scan("/q/account/").filter(({ reserved }) => reserved !== 0),
      "a till": (await this.list("GET /tills")).filter(
        ({ automatic, held }) => !automatic || held.cash !== 0,
      ),
    };
  }
}

export const noDeadEnd: Demand = {
  async finish(site, complain) {
    for (const { name: printer } of await new Closing(site).list("GET /printers"))
      await site.insist({
        as: "kiosk",
        route: "PUT /kiosk/simulation/printers/{printer}",
        params: { printer },
      });
    // What one round ends may set something else free.
    for (let round = 1; ; round++) {
      const closing = new Closing(site);
      await closing.endApprovals();
      await closing.endJobs();
      await closing.endBalances();
      await closing.endTills();
      const remains = Object.entries(await closing.listRemains()).filter(([, left]) => left.length > 0);
      if (remains.length === 0) return;
      if (round === 3) {
        for (const [what, [first]] of remains)
          complain(`${what} cannot be ended`, { refusals: closing.refusals, first });
        return;
      }
      await site.perform({ passMs: 45 * minuteMs });
    }
  },
};
