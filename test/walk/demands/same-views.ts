// All views of one thing agree: a list's row and the thing's own page, and what a person and an operator see.
import type { Complain, Demand } from "../demand.ts";
import { findListRoute, findRoute, routeNames } from "../routes.ts";
import type { Site } from "../site.ts";
import { type Action, type Answer, isDone, isRequest, type Json, rowsOf } from "../steps.ts";
import { listDifferences } from "../views.ts";

const rowsCompared = 3;

/** Each route that shows one thing, with its parameter and its list. */
const pages = routeNames.flatMap((route) => {
  const parameter = /^GET \/[\w-]+\/\{(\w+)\}$/.exec(route)?.[1];
  const list = parameter && !findRoute(route)?.file && findListRoute(route, parameter);
  return list ? [{ route, parameter, list, query: {} }] : [];
});
pages.push({ route: "GET /jobs/{job}", parameter: "job", list: "GET /jobs", query: { ended: "true" } });

/** A person's own routes, each with the operator's route for one of its rows. */
const jobFields = [
  "number",
  "state",
  "impressions",
  "impressionsColor",
  "sheets",
  "charged",
  "printer",
  "purse",
  "activity",
  "queue",
  "endedAt",
  "givenBack",
];

function compare(what: string, a: Json, b: Json, complain: Complain, fields = Object.keys(a)): void {
  for (const [field, ...values] of listDifferences(
    a,
    b,
    fields.filter((field) => field in a && field in b),
  ))
    complain(`${what} disagree on ${field}`, values);
}

async function compareWithConsole(
  site: Site,
  action: Action,
  answer: Answer,
  complain: Complain,
): Promise<void> {
  if (!isRequest(action) || !isDone(answer) || action.as === "visitor") return;
  const { route, as } = action;
  if (route === "GET /me")
    compare(
      "GET /me and the person's page",
      answer.json,
      (await site.read("GET /users/{login}", { params: { login: as } })) ?? {},
      complain,
    );
  if (route === "GET /me/jobs" || route === "GET /me/history")
    for (const job of rowsOf(answer.json).slice(0, rowsCompared))
      compare(
        `${route} and the job's page`,
        job,
        (await site.read("GET /jobs/{job}", { params: { job: job.id } })) ?? {},
        complain,
        jobFields,
      );
}

export const sameViews: Demand = {
  watch(site, action, complain) {
    // Both views are only read, so any command is other work, such as a deletion whose time for an undo is over.
    const listCommands = site.watchCommands();
    return (answer) =>
      compareWithConsole(site, action, answer, (...complaint) => {
        if (listCommands().length === 0) complain(...complaint);
      });
  },
  async audit(site, complain) {
    for (const { route, parameter, list, query } of pages)
      for (const row of rowsOf(await site.read(list, { query }), list).slice(-rowsCompared)) {
        const name = row[parameter] ?? row.id ?? row.name;
        const page = await site.read(route, { params: { [parameter]: name } });
        if (page) compare(`${list} and ${route}`, row, page.source?.name ? page.source : page, complain);
        else complain(`${list} lists what ${route} does not find`, row);
      }
  },
};
