// Searches the answers of all GET routes of a box for a text, also inside archives, workbooks and PDFs.
import { spawnSync } from "node:child_process";
import { gunzipSync } from "node:zlib";
import { unzipSync } from "fflate";
import { z } from "zod";
import { contract } from "#contract.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";

export interface RouteSearch {
  readonly url: string;
  /** Without it, the routes that only the box's socket serves are asked like an operator's. */
  readonly socketPath?: string;
  readonly headers: Readonly<Record<"operator" | "person" | "kiosk", Readonly<Record<string, string>>>>;
  /** The values of the parameters that have no fixed choices. An optional one is sent if it is listed as `?name`. */
  readonly values: Readonly<Record<string, readonly string[]>>;
}

interface SearchResult {
  /** Each path that fails or whose answer matches, with the text around the match. */
  readonly found: string[];
  /** The routes that were not asked, or refused every request. */
  readonly unsearched: string[];
}

const prefix = "/api/v1/";

const shapeOf = (schema: unknown): Record<string, z.ZodType> =>
  schema instanceof z.ZodObject ? schema.shape : {};

function listChoices(schema: z.ZodType | undefined): readonly string[] | undefined {
  return schema && z.toJSONSchema(schema, { unrepresentable: "any" }).enum?.map(String);
}

/** Makes a path of each choice for the template's parameters. One without choices stays as it is. */
function fillGaps(template: string, choicesOf: (name: string) => readonly string[] | undefined): string[] {
  let paths = [template];
  for (const [gap, name = ""] of template.matchAll(/\{(\w+)\}/g)) {
    const choices = choicesOf(name)?.map(encodeURIComponent) ?? [gap];
    paths = paths.flatMap((path) => choices.map((value) => path.replace(gap, value)));
  }
  return paths;
}

/** Lists the GET routes. A fixed choice in a path, such as the kind of a report, makes a route of its own. */
const listRoutes = () =>
  Object.entries(contract).flatMap(([name, route]) => {
    if (!name.startsWith("GET ")) return [];
    const params = shapeOf("params" in route && route.params);
    const templates = fillGaps(name.slice("GET ".length).replace(prefix, ""), (gap) =>
      listChoices(params[gap]),
    );
    return templates.map((template) => ({ template, route }));
  });

function listPaths(template: string, route: object, values: RouteSearch["values"]): string[] {
  // These would reach beyond the test's own box.
  if (template.startsWith("discovery/")) return [];
  let paths = fillGaps(`${template}?`, (name) => values[name] ?? []);
  for (const [name, schema] of Object.entries(shapeOf("query" in route && route.query))) {
    const isStatementsUser = name === "user" && template.startsWith("reports/statement");
    const isNeeded =
      isStatementsUser || (schema.def.type !== "optional" && !schema.safeParse(undefined).success);
    const choices = name === "as" ? listChoices(schema) : (values[`?${name}`] ?? (isNeeded && values[name]));
    if (choices)
      paths = paths.flatMap((path) =>
        choices.map((value) => (value ? `${path}${name}=${encodeURIComponent(value)}&` : path)),
      );
  }
  return paths;
}

function readText(bytes: Buffer): string {
  const start = bytes.toString("latin1", 0, 4);
  if (start === "%PDF") return `${bytes}${spawnSync("pdftotext", ["-", "-"], { input: bytes }).stdout}`;
  if (start.startsWith("\x1f\x8b")) return gunzipSync(bytes).toString();
  if (!start.startsWith("PK")) return bytes.toString();
  return Object.values(unzipSync(bytes))
    .map((entry) => readText(Buffer.from(entry)))
    .join("\n");
}

async function readFirstLine({ body }: Response): Promise<string> {
  let text = "";
  for await (const piece of body ?? []) {
    text += Buffer.from(piece).toString();
    if (/\S\n/.test(text)) break;
  }
  return text;
}

/** The text includes a download's file name. Of a stream, it is the first line. */
async function ask(
  { url, socketPath, headers }: RouteSearch,
  who: string,
  path: string,
): Promise<{ status: number; text: string }> {
  if (who === "owner" && socketPath) return requestApi({ socketPath }, "GET", prefix + path);
  const answer = await fetch(new URL(path, new URL(prefix, url)), {
    headers: headers[who === "person" || who === "kiosk" ? who : "operator"],
  });
  const body = path.includes("/live?")
    ? await readFirstLine(answer)
    : readText(Buffer.from(await answer.arrayBuffer()));
  return { status: answer.status, text: `${answer.headers.get("content-disposition") ?? ""} ${body}` };
}

/** Routes are named without `/api/v1/`. `among` selects some. */
export async function searchRoutes(
  search: RouteSearch,
  pattern: RegExp,
  among?: readonly string[],
): Promise<SearchResult> {
  const result: SearchResult = { found: [], unsearched: [] };
  for (const { template, route } of listRoutes()) {
    if (among && !among.includes(template)) continue;
    let hasAnswered = false;
    for (const path of listPaths(template, route, search.values)) {
      const { status, text } = await ask(search, route.who, path);
      hasAnswered ||= status === 200;
      if (status >= 500 || status === 429) result.found.push(`${path} failed: ${text}`);
      const at = text.search(pattern);
      if (at >= 0) result.found.push(`${path}: ${text.slice(Math.max(0, at - 150), at + 60)}`);
    }
    if (!hasAnswered) result.unsearched.push(template);
  }
  return result;
}
