// Sends a request to each route that changes something, and repeats it as a browser or a proxy would: with the same
// headers, once while the first is under way and once after its answer. The box must act once.
import { isDeepStrictEqual } from "node:util";
import { Chance } from "#test/sim/random.ts";
import type { Life } from "./life.ts";
import { furnish } from "./recipes.ts";
import { findRoute, isReading } from "./routes.ts";
import { type Conditions, live } from "./runs.ts";
import { type Answer, isDone, isRequest, type Request } from "./steps.ts";
import { Walker, walkedRoutes } from "./walker.ts";

/** Drawn input is often refused. */
const maxTries = 3;

/** A download hands out a new copy each time. */
const isChanging = (name: string): boolean =>
  !isReading(name) && !findRoute(name)?.onlyReads && !findRoute(name)?.file && !name.endsWith("/preview");

/** Removals come last, because the other routes need what they remove. */
const changingRoutes = walkedRoutes
  .filter(isChanging)
  .toSorted((a, b) => Number(a.startsWith("DELETE")) - Number(b.startsWith("DELETE")));

export const repeatEachRoute = (conditions: Conditions, seed: number): Promise<Life> =>
  live(conditions, async (life) => {
    const walker = new Walker(life, seed);
    const repeated = repeatSteps(life);
    await furnish(walker);
    for (const [n, route] of changingRoutes.entries())
      for (let tries = 0; tries < maxTries && !repeated.has(route); tries++) {
        walker.chance = new Chance(seed * 100_003 + n * maxTries + tries);
        await walker.request(route);
      }
    await life.audit();
  });

/** Has the site repeat its steps, until one has succeeded on their route. Returns those routes. */
function repeatSteps(life: Life): ReadonlySet<string> {
  const { site } = life;
  const repeated = new Set<string>();
  const complain = ({ route }: Request, what: string, evidence: unknown): void =>
    void life.faults.push({
      kind: `repeats: ${route} ${what}`,
      evidence: JSON.stringify(evidence).slice(0, 600),
      after: life.steps.length,
    });
  const perform = site.perform.bind(site);
  site.perform = async (action, callers, key) => {
    if (key === undefined || !isRequest(action) || !isChanging(action.route) || repeated.has(action.route))
      return perform(action, callers, key);
    const send = (): Promise<Answer> => perform(action, callers, key);
    const listCommands = site.watchCommands();
    const answers = await Promise.all([send(), send()]);
    const first = answers.find(isDone);
    if (!first) return answers[0];
    repeated.add(action.route);
    // The store recognises a command with an id by itself.
    const sent = listCommands().flatMap(({ isOwn, input }) =>
      isOwn || input.id ? [] : JSON.stringify(input),
    );
    const isDoubled = (command: string): boolean => sent.indexOf(command) !== sent.lastIndexOf(command);
    if (sent.length > 0 && sent.every(isDoubled))
      complain(action, "acts twice when sent twice at once", sent);
    const before = new Map(site.box.records);
    const listLater = site.watchCommands();
    answers.push(await send());
    const later = listLater();
    const written = [...site.box.records].filter(([name, value]) => before.get(name) !== value);
    // If the box did something by itself meanwhile, the records do not tell who wrote them.
    if (written.length > 0 && later.length > 0 && later.every(({ isOwn }) => !isOwn))
      complain(action, "acts again when repeated", written);
    // A request may end the session that it came with.
    const other = answers.find((answer) => answer.status !== 401 && !isDeepStrictEqual(answer, first));
    if (other) complain(action, "answers its repeat differently", [first, other]);
    return first;
  };
  return repeated;
}
