// Chooses a life's steps from a seed. It takes the routes from the contract, so a new route joins by itself.
import { dayMs, hourMs, minuteMs } from "#domain/time-units.ts";
import { Chance } from "#test/sim/random.ts";
import { listOperators } from "./callers.ts";
import type { Life } from "./life.ts";
import { drawName, type Kind } from "./names.ts";
import { furnish, recipes, sendDocument } from "./recipes.ts";
import {
  fieldsOf,
  findListRoute,
  findRoute,
  isReading,
  type Part,
  pathOf,
  routeNames,
  schemaOf,
} from "./routes.ts";
import { type Answer, type Json, type Request, rowsOf } from "./steps.ts";
import { leftOut } from "./unwalked.ts";
import { type Drawing, drawValue, findKind } from "./values.ts";
import { readView } from "./views.ts";

export const walkedRoutes: readonly string[] = routeNames.filter((name) => !(name in leftOut));

const folderOf = (route: string): string =>
  pathOf(route)
    .replace(/^\/me\//, "/")
    .split("/")[1] ?? "";
const folders = [...new Set(walkedRoutes.filter((route) => !isReading(route)).map(folderOf))];
/** Every life has these among its favourites, because most else depends on them. */
const everydayFolders = ["users", "jobs", "budgets"];
const leaps = [5 * minuteMs, 3 * hourMs, dayMs, 3 * dayMs, 32 * dayMs, 32 * dayMs, 100 * dayMs, 370 * dayMs];
/** A box renews its certificate after eight months, and TLS would then find it not yet valid. */
const maxClusterAgeMs = 200 * dayMs;

/** Each of these starts a thread or derives a key, which takes as long as a hundred other steps. */
const isCostly = (route: string): boolean =>
  Boolean(findRoute(route)?.file || findRoute(route)?.document) ||
  /backup|slips$|report-files|report-mails|sources.*(runs|preview)/.test(route);
const costlyShare = 0.3;
const firstCutMove = 15;
const movesBetweenCuts = 60;

export class Walker {
  readonly life: Life;
  /** Each move has its own, so that a small difference in one move does not change all later ones. */
  chance: Chance;
  readonly #seed: number;
  readonly #favourites: readonly string[];
  /** The routes that this life has yet to try. */
  #deck: string[] = [];

  constructor(life: Life, seed: number) {
    this.life = life;
    this.#seed = seed;
    this.chance = new Chance(seed);
    const liked = [...everydayFolders, ...Array.from({ length: 8 }, () => this.chance.pick(folders))];
    this.#favourites = walkedRoutes.filter((route) => !isReading(route) && liked.includes(folderOf(route)));
  }

  /** Stops at the first fault, unless it `goesOn`. */
  async walk(steps: number, goesOn: boolean): Promise<void> {
    const { life } = this;
    await furnish(this);
    for (let move = 1; life.steps.length < steps && (goesOn || life.faults.length === 0); move++) {
      this.chance = new Chance(this.#seed * 100_003 + move);
      const isTurn = life.site.place === "cut-off" && move % movesBetweenCuts === firstCutMove;
      await (isTurn ? life.take({ link: life.site.isCut ? "healed" : "cut" }) : this.#move());
    }
  }

  async #move(): Promise<unknown> {
    const { chance, life } = this;
    const { site } = life;
    const roll = chance.below(100);
    if (roll < 1) {
      const passMs = chance.pick(leaps);
      const mayPass = site.place === "alone" || site.now + passMs - site.startedAt < maxClusterAgeMs;
      return mayPass && life.take({ passMs });
    }

    if (roll < 4) return sendDocument(this);
    if (roll < 9)
      return this.request(chance.pick(["POST /me/jobs/{job}/release", "POST /jobs/{job}/release"]));
    if (this.#deck.length === 0) this.#deck = [...walkedRoutes];
    const [route = ""] =
      roll < 40 ? [chance.pick(this.#favourites)] : this.#deck.splice(chance.below(this.#deck.length), 1);
    return (!isCostly(route) || chance.is(costlyShare)) && this.request(route);
  }

  readonly name = (kind: Kind, existing?: number): string => {
    return drawName(this.life.site, this.chance, kind, existing);
  };

  /** Takes a step with exactly this input, as the administrator unless it says otherwise. */
  readonly send = (route: string, input: Partial<Request> = {}): Promise<Answer> => {
    return this.life.take({ as: "administrator", route, ...input });
  };

  /** Reads a list, and returns one of its rows. */
  async pickRow(route: string, input: Partial<Request> = {}, fits = (_: Json) => true): Promise<Json> {
    const rows = rowsOf((await this.send(route, input)).json, route).filter(fits);
    return rows.length > 0 ? this.chance.pick(rows) : undefined;
  }

  /** Takes a step on a route, and first those that it needs. What `given` and the route's recipe leave open is drawn. */
  async request(route: string, given: Partial<Request> = {}): Promise<Answer> {
    const { chance } = this;
    const caller = given.as ?? this.#drawCaller(route);
    const { row: chosen, ...prepared } = (await recipes[route]?.(this, caller)) ?? {};
    const { as = caller, document } = { ...prepared, ...given };
    const { params, row = chosen } = await this.#drawParams(route, as, {
      ...prepared.params,
      ...given.params,
    });
    const drawing = { site: this.life.site, chance, route, row };
    const form = route.startsWith("PUT") && chance.is(0.4) ? await this.#fillForm({ as, route, params }) : {};
    const draw = (part: "query" | "body", start = {}) =>
      findRoute(route)?.[part] && {
        [part]: drawPart(drawing, part, start, { ...prepared[part], ...given[part] }),
      };
    return this.life.take({
      as,
      route,
      ...(findRoute(route)?.params && { params }),
      ...draw("query"),
      ...draw("body", form),
      ...(findRoute(route)?.document && {
        document: document ?? { pages: 1 + chance.below(3), color: chance.is(0.3) },
      }),
    });
  }

  #drawCaller(route: string): string {
    const { chance } = this;
    const { who, permission } = findRoute(route) ?? {};
    if (who === "anyone") return "stranger";
    if (who === "kiosk" || who === "owner") return who;
    if (who === "person") return permission && chance.is(0.15) ? "visitor" : this.name("user", 1);
    const operators = listOperators(route);
    return chance.is(0.5) || operators.length === 0 ? "administrator" : chance.pick(operators);
  }

  /** A parameter names a kind of thing, or else a row of the list above it in the path. */
  async #drawParams(route: string, as: string, given: Json): Promise<{ params: Json; row?: Json }> {
    const params: Json = {};
    let row: Json;
    for (const [name, schema] of Object.entries(fieldsOf(route, "params"))) {
      const kind = findKind(route, name, params);
      const list = findListRoute(route, name);
      const mayAdd = route.startsWith("PUT") && route.endsWith(`{${name}}`);
      if (name in given) params[name] = given[name];
      else if (kind) params[name] = this.name(kind, mayAdd ? 0.55 : 0.9);
      else {
        if (list && !schema.enum) row = await this.pickRow(list, { as, params });
        const drawing = { site: this.life.site, chance: this.chance, route };
        params[name] = row?.[name] ?? row?.id ?? row?.name ?? (drawValue(drawing, schema, name) || "none");
      }
    }
    return { params, row };
  }

  /** Returns the thing's present values, as a page's form sends them back. */
  async #fillForm(request: Request): Promise<Json> {
    const view = (await readView(this.life.site, request)) ?? {};
    const fields = Object.entries(findRoute(request.route)?.body?.shape ?? {});
    return Object.fromEntries(
      fields.flatMap(([name, shape]) =>
        name !== "version" && name in view && shape.safeParse(view[name]).success ? [[name, view[name]]] : [],
      ),
    );
  }
}

const maxDraws = 6;

/** Draws until the route's schema accepts the value. If it never does, the box gets bad input. */
function drawPart(drawing: Drawing, part: Part, start: Json, given: Json): Json {
  for (let draws = 1; ; draws++) {
    const drawn = Object.entries({
      ...start,
      ...drawValue(drawing, schemaOf(drawing.route, part)),
      ...given,
    });
    const value = Object.fromEntries(
      drawn.flatMap(([name, each]) =>
        each === undefined ? [] : [[name, part === "query" ? String(each) : each]],
      ),
    );
    if (draws === maxDraws || findRoute(drawing.route)?.[part]?.safeParse(value).success) return value;
  }
}
