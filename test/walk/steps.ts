// What a walk consists of. Steps are plain JSON, so that they can be printed, left out and replayed.

// biome-ignore lint/suspicious/noExplicitAny: the shape depends on a route that is chosen at random
export type Json = any;

export interface Input {
  readonly params?: Json;
  readonly query?: Json;
  readonly body?: Json;
  /** The text of a list, or the description of a PDF. */
  readonly document?: string | Pdf;
}

export interface Pdf {
  readonly pages: number;
  readonly color?: boolean;
}

export interface Request extends Input {
  /** A login, or one of the other callers in `callers.ts`. */
  readonly as: string;
  readonly route: string;
}

export type Action =
  | Request
  /** A document arrives over IPP under a user's name. */
  | { readonly sender: string; readonly pdf: Pdf }
  | { readonly passMs: number }
  | { readonly link: "cut" | "healed" };

/** `n` stays with a step when others are left out, because later steps refer to its answer by it. */
export type Step = Action & { readonly n: number };

export interface Answer {
  readonly status: number;
  readonly json: Json;
}

export const isRequest = (action: Action): action is Request => "route" in action;
export const isDone = ({ status }: Answer): boolean => status < 400;

/** Returns the rows of a list's answer: the array that is named after the route, or else its first array of objects. */
export const rowsOf = (json: Json, route = ""): Json[] =>
  json?.[route.split("/").at(-1) ?? ""] ??
  (Object.values(json ?? {}).find(
    (value) => Array.isArray(value) && typeof value[0] === "object",
  ) as Json[]) ??
  [];

export const toUrl = ({ route, params = {}, query = {} }: Omit<Request, "as">): string => {
  const path = route
    .replace(/^\w+ /, "/api/v1")
    .replaceAll(/\{(\w+)\}/g, (_, name: string) => encodeURIComponent(params[name]));
  const search = new URLSearchParams(query).toString();
  return search === "" ? path : `${path}?${search}`;
};

export function describeAction(action: Action): string {
  if ("passMs" in action) return `${+(action.passMs / 3_600_000).toFixed(2)} hours pass`;
  if ("link" in action) return `the link between the boxes is ${action.link}`;
  if ("sender" in action) return `${action.sender} sends ${JSON.stringify(action.pdf)} over IPP`;
  const content = JSON.stringify(action.document ?? action.body) ?? "";
  return `${action.as}: ${action.route.split(" ")[0]} ${decodeURIComponent(toUrl(action))} ${content}`.trim();
}

const mapStrings = (value: Json, change: (text: string) => Json): Json =>
  typeof value === "string"
    ? change(value)
    : Array.isArray(value)
      ? value.map((each) => mapStrings(each, change))
      : typeof value === "object" && value !== null
        ? Object.fromEntries(Object.entries(value).map(([key, each]) => [key, mapStrings(each, change)]))
        : value;

const secretFields = /^(codes?|token|link|ticket)$/;
const isDrawnByBox = (text: string, field: string): boolean =>
  /^(?=.*\d)[\w.:-]{16,}$/.test(text) || (secretFields.test(field) && /^[A-Z\d -]{6,}$/.test(text));

/**
 * Ids and codes differ from run to run. A recorded step therefore names them by the answer that first showed them:
 * `<12.jobs.0.id>` is the id of the first job in the answer to step 12. `<folder>` is the walk's own folder.
 */
export class Labels {
  readonly #folder: string;
  readonly #labels = new Map<string, string>();
  readonly #answers = new Map<number, Json>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  learn(n: number, json: Json): void {
    this.#answers.set(n, json);
    const visit = (value: Json, path: string, field: string): void => {
      if (typeof value === "object" && value !== null)
        for (const key of Object.keys(value))
          visit(value[key], `${path}.${key}`, Array.isArray(value) ? field : key);
      else if (typeof value === "string" && !this.#labels.has(value) && isDrawnByBox(value, field))
        this.#labels.set(value, `<${path}>`);
    };
    visit(json, String(n), "");
  }

  label(step: Step): Step {
    return mapStrings(step, (text) => this.#labels.get(text) ?? text.replace(this.#folder, "<folder>"));
  }

  /** A list may have become shorter since steps were left out. Its last row then stands in. */
  resolve(step: Step): Step {
    return mapStrings(step, (text) => {
      const [n, ...path] = /^<(\d+\..+)>$/.exec(text)?.[1]?.split(".") ?? [];
      if (n === undefined) return text.replace("<folder>", this.#folder);
      const follow = (value: Json, key: string): Json =>
        value?.[key] ?? (Array.isArray(value) ? value.at(-1) : undefined);
      return path.reduce(follow, this.#answers.get(Number(n))) ?? text;
    });
  }
}
