// Lets a lesser role send a seeded sequence of requests, and has the oracle judge each together with what the
// box does for it afterwards.
import { createHash } from "node:crypto";
import { rm } from "node:fs/promises";
import { yieldToEventLoop } from "#runtime/event-loop.ts";
import { until } from "#test/e2e/support/box-process.ts";
import type { FakeBox } from "#test/fakes/api/api-box.ts";
import { listFolder } from "#test/fakes/api/api-directories.ts";
import { carryOutApprovedActs } from "#test/fakes/api/api-parts.ts";
import { requestApi, startTestApi } from "../api-fixture.ts";
import type { LesserCaller } from "./callers.ts";
import { judgeLaterPowers } from "./later-powers.ts";
import { judgeStep } from "./oracle.ts";
import { type Dice, generateRequest, isPersonalRoute, listOpenRoutes } from "./requests.ts";
import { furnishSchool } from "./school.ts";

export interface SequenceOptions {
  readonly seed: number;
  /** How often each route of operators that changes something is tried. The other routes are tried less. */
  readonly rounds: number;
  /** Limits the sequence to some routes. */
  readonly only?: RegExp;
  /** Goes on until this rule of the oracle has a finding. By default any finding ends the sequence. */
  readonly rule?: string;
  /** Plants a fault once the school is furnished. */
  readonly plant?: (box: FakeBox) => void;
}

export interface SequenceResult {
  /** The findings of the first request that had any, with the requests that led there. */
  readonly findings: readonly string[];
  /** The route of each request that succeeded. */
  readonly succeeded: readonly string[];
  /** How many people with a credential from the caller were given powers afterwards. */
  readonly promoted: number;
}

function createDice(seed: string): Dice {
  let throws = 0;
  return (below) => createHash("sha256").update(`${seed} ${throws++}`).digest().readUInt32BE() % below;
}

/** Plans the routes in a random order. Routes that close or erase are rare, so that people last. */
function planRoutes(caller: LesserCaller, { rounds, only }: SequenceOptions, dice: Dice): string[] {
  const timesOf = (route: string): number => {
    if (only) return only.test(route) ? rounds : 0;
    if (isPersonalRoute(route)) return dice(caller.roles?.length === 0 ? 1 : 40) < rounds ? 1 : 0;
    return route.startsWith("GET") || /^DELETE \S+\{login\}(\/data)?$/.test(route)
      ? Math.ceil(rounds / 4)
      : rounds;
  };
  return listOpenRoutes(caller)
    .flatMap((route) => Array.from({ length: timesOf(route) }, () => ({ route, place: dice(1_000_000) })))
    .sort((a, b) => a.place - b.place)
    .map(({ route }) => route);
}

/** Lets the box finish what it does after its answer: prints, runs of lists and approved requests. */
async function finishLaterWork({ deps, proposals, world }: FakeBox): Promise<void> {
  const isRunning = (): boolean => [...world.scan("/q/run/")].some(({ endedAt }) => endedAt === undefined);
  if (isRunning()) await until("the end of a list's run", async () => (isRunning() ? undefined : true));
  if (deps.accounting.query({ name: "large-acts" }).length > 0) await carryOutApprovedActs(deps);
  for (let seen = -1; seen < proposals.length; await yieldToEventLoop()) seen = proposals.length;
}

export async function runSequence(caller: LesserCaller, options: SequenceOptions): Promise<SequenceResult> {
  await using served = await startTestApi();
  await using _lists = { [Symbol.asyncDispose]: () => rm(listFolder, { recursive: true, force: true }) };
  const school = await furnishSchool(served, caller);
  const { box } = served;
  const furnished = new Map(box.world.records);
  options.plant?.(box);
  const dice = createDice(`${options.seed} ${caller.name}`);
  const succeeded: string[] = [];
  const history: string[] = [];
  for (const [n, route] of planRoutes(caller, options, dice).entries()) {
    const { method, path, ...content } = generateRequest(school, route, dice);
    const isPersonal = isPersonalRoute(route);
    const sender = isPersonal && (caller.key || dice(2) === 0) ? school.ally : school.caller;
    const headers = {
      "idempotency-key": `sequence-${n}`,
      ...(content.raw ? { "content-type": "text/csv" } : {}),
    };
    const before = new Map(box.world.records);
    const { status, text } = await requestApi(sender, method, path, { ...content, headers });
    await finishLaterWork(box);
    const request = `${method} ${path} ${content.raw ?? JSON.stringify(content.body) ?? ""}`;
    if (status === 200) succeeded.push(route);
    if (status === 200 && method !== "GET") history.push(request);
    const step = { before, after: box.world.records, isPersonal, request, answer: text };
    const findings = judgeStep(caller, school, step).filter((each) => each.startsWith(options.rule ?? ""));
    if (findings.length > 0)
      return {
        succeeded,
        promoted: 0,
        findings: [
          ...findings,
          `at ${request} (${status})`,
          ...history.slice(-8).map((each) => `after ${each}`),
        ],
      };
  }
  const { findings, tried } = await judgeLaterPowers(caller, school, furnished);
  return { succeeded, findings, promoted: tried };
}
