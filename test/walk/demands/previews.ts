// What a preview showed is what happens, and the preview itself changes nothing.
import { isDeepStrictEqual } from "node:util";
import { toConsequencesView } from "#http/consequences-view.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import { parseStored } from "#state/storage/long-records.ts";
import type { Demand } from "../demand.ts";
import { fieldsOf, findRoute } from "../routes.ts";
import type { Site } from "../site.ts";
import { isDone, isRequest, type Json, type Request } from "../steps.ts";
import { listDifferences } from "../views.ts";

/**
 * Refusals that a request may get although its preview passes: it needs a password, a second administrator or a main
 * box, or the box is cut off.
 */
const safeguard = /^(proof-needed|approval-|not-authenticated|box-observes|box-cut-off)/;
/** Records that any request may touch, or that the box writes by itself. */
const incidental =
  /^\/q\/(session|lock|api-keys|allowance|account|box|taken|settings-report|incident|table|page|alert|noticed|message|mail|printer|webhooks|job|\w+-backup|count)/;

const listChangedKeys = (before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): string[] =>
  [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key));

/** The line on documents comes from an index, which cannot be asked about the past. PINs and passwords are stored later. */
const summarize = ({ lines }: Json): string[] =>
  lines
    .filter(({ record, field }: Json) => record !== "document" && field !== "pin" && field !== "password")
    .map(({ record, way, field = "", count }: Json) => `${count} ${record} ${way} ${field}`.trim())
    .sort();

/** Says what has changed since `before`, in the lines that a preview would have had. */
async function describeChanges(
  { box: { core, records } }: Site,
  before: ReadonlyMap<string, string>,
): Promise<string[]> {
  const read = (key: string) =>
    before.has(key) ? { value: before.get(key) as string, revision: 0 } : undefined;
  const parse = (key: string): unknown =>
    before.has(key) ? parseStored(key, before.get(key) as string, read) : undefined;
  const earlier = new Map(listChangedKeys(before, records).map((key) => [key, parse(key)]));
  const found = await finishInTurns(core.accounting.query({ name: "consequences", earlier }));
  return summarize(toConsequencesView(core, found, "en"));
}

function findPreview(request: Request): Request | undefined {
  const { route, body } = request;
  if (findRoute(route)?.rehearsable) return { ...request, route: route.replace(" /", " /previews/") };
  const preview = `${route}/preview`;
  if (!findRoute(preview) || !findRoute(route)?.document !== !findRoute(preview)?.document) return undefined;
  const known = Object.entries(body ?? {}).filter(([field]) => field in fieldsOf(preview, "body"));
  return { ...request, route: preview, body: Object.fromEntries(known) };
}

export const previews: Demand = {
  async watch(site, action, complain) {
    const request = isRequest(action) && findPreview(action);
    if (!request) return undefined;
    const { route } = action;
    const before = new Map(site.box.records);
    const listCommands = site.watchCommands();
    const hasOwnChanges = site.watchOwnChanges();
    const preview = await site.perform(request);
    const written = listChangedKeys(before, site.box.records).filter((key) => !incidental.test(key));
    if (preview.status === 500) complain(`${request.route} answers 500`, site.box.takeLog().at(-1));
    const sent = listCommands().filter(({ isOwn }) => !isOwn);
    if (written.length > 0 && sent.length > 0)
      complain(`${request.route} changes the state`, { written, sent });
    return async (answer) => {
      const codes = [preview, answer].map((each) => (isDone(each) ? "done" : each.json.code));
      if (codes.some((code) => safeguard.test(code)) || hasOwnChanges()) return;
      const isDerived = findRoute(route)?.rehearsable;
      // A run is only begun by its request, and finds later that it cannot read its source.
      if (isDerived && codes[0] !== codes[1] && codes.join() !== "source-unread,done")
        complain(`${route} is previewed as ${codes.join(" and ends as ")}`, [
          preview.json,
          answer.json.detail,
        ]);
      if (!isDone(preview) || !isDone(answer)) return;
      const figures = Object.keys(preview.json).filter(
        (key) => typeof preview.json[key] === "number" && typeof answer.json[key] === "number",
      );
      for (const [field, ...values] of listDifferences(preview.json, answer.json, figures))
        complain(`${route} previews another ${field}`, values);
      const consequences = isDerived ? preview.json : preview.json.consequences;
      // What a cut-off box decides is in its journal, and not in the records that are compared here.
      if (!consequences || site.isCut) return;
      const all = [summarize(consequences), await describeChanges(site, before)];
      // A unit that exists only by its members gets its first record. Afterwards that looks like a new unit.
      const added = all[1]?.flatMap(
        (line) => / (group|department|activity|site) added/.exec(line)?.[0].slice(0, -5) ?? [],
      );
      const [shown, happened] = all.map((lines) =>
        lines.filter((line) => !added?.some((unit) => line.includes(unit))),
      );
      if (!isDeepStrictEqual(shown, happened))
        complain(`${route} previews other changes than it makes`, {
          shown,
          happened,
          commands: listCommands().map(({ name }) => name),
        });
    };
  },
};
