// Tests that a confirmed selection is reserved whole, printed in turn, and never left waiting without a word.
import assert from "node:assert/strict";
import { test } from "node:test";
import { neverCutOff } from "#domain/boxes/offline-status.ts";
import type { JobId, PrinterName, UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { Fault } from "#runtime/faults.ts";
import type { SettlementAnswer } from "#state/decide/jobs/settle.ts";
import type { ConfirmedJob } from "#terminals/confirmed-job.ts";
import { ReservedJobs } from "#terminals/reserved-jobs.ts";
import { stopGiveUpMs } from "#terminals/states-and-timeouts.ts";
import { createTerminal, toTerminalKey } from "#terminals/terminal.ts";
import type { TerminalRelease } from "#terminals/terminal-service-interface.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { MemoryService } from "./memory-service.ts";
import { terminalName } from "./service-entries.ts";

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

interface Circumstances {
  readonly findRefusal?: (title: string | undefined, request: Request) => Refusal | undefined;
  readonly endOfFirst?: Pick<SettlementAnswer, "rest">;
  /** The card alone prints them, at a reader without screen or keypad. */
  readonly atLoneReader?: true;
}
type Request = Pick<ConfirmedJob, "jobAnswer" | "shown">;

/** Hugo confirms the documents a, b and c, at 0.05 each. `findRefusal` decides which the box refuses. */
async function confirmThree({ findRefusal, endOfFirst, atLoneReader }: Circumstances = {}) {
  const clock = new ManualClock();
  const service = new MemoryService();
  service.price("hall", 500, 2_000);
  Object.assign(service, { codes: ["2401", "2402"], isLoneReader: () => atLoneReader });
  const { id } = service.user({
    login: "hugo",
    card: "H1",
    release: atLoneReader ? "automatic" : "manual",
    credit: money(1_500),
  });
  const titles = new Map(
    ["a", "b", "c"].map((title) => [service.job({ owner: "hugo", title, pages: "a" }).id, title]),
  );
  const release = service.release.bind(service);
  const releases = new Map<string | undefined, TerminalRelease>();
  service.release = async (request) => {
    const title = titles.get(request.job);
    const released = findRefusal?.(title, request) ?? (await release(request));
    if (isRefusal(released)) return released;
    releases.set(title, released);
    if (title !== "a" || !endOfFirst) return released;
    return { ...released, done: released.done.then((settled) => ({ ...settled, ...endOfFirst })) };
  };
  const terminal = createTerminal({
    terminal: { name: terminalName("hall"), printers: ["hall" as PrinterName] },
    service,
    cutOff: neverCutOff,
    clock,
    log: { warn: () => undefined, error: () => undefined },
  });
  const wait = async (ms = 0): Promise<void> => {
    clock.advance(ms);
    await nextTurn();
  };
  const keys = async (typed: string): Promise<void> => {
    for (const name of typed) {
      await terminal.key(toTerminalKey(name) ?? assert.fail(name));
      await wait();
      await wait(1_000);
    }
  };
  await terminal.card("H1");
  await (atLoneReader ? wait() : keys("0##"));
  const end = (sides: number): Promise<void> => {
    service.printing[0]?.end(sides);
    return wait();
  };
  const look = () => ({
    printing: service.printing.map(({ request }) => titles.get(request.job)),
    reserved: service.userCredit(id)?.reserved,
    told: service.told.map((told) => told.join(" ")),
  });
  const jam = (): void => service.printing[0]?.reportProgress({ state: "stopped", mayStop: true });
  return { service, releases, terminal, keys, wait, end, jam, look };
}

const late = (...titles: string[]): string[] => titles.map((title) => `${title} job-waited-too-long`);

test("all confirmed documents are reserved at once, and print in turn at the price that was shown", async () => {
  const { service, keys, end, look } = await confirmThree();
  await keys("*");
  service.price("hall", 900, 2_000);
  assert.deepEqual(look(), { printing: ["a"], reserved: 1_500, told: [] });
  await end(1);
  assert.deepEqual(look(), { printing: ["b"], reserved: 1_000, told: [] });
  await end(1);
  assert.deepEqual(look(), { printing: ["c"], reserved: 500, told: [] });
});

test("stopping the first document frees the others, and its owner needs no message", async () => {
  const { service, keys, wait, end, jam, look } = await confirmThree();
  jam();
  await keys("2");
  await end(1);
  await wait(60_000);
  assert.deepEqual([look(), service.held.size], [{ printing: [], reserved: 0, told: [] }, 2]);
});

test("a jam that nobody attends frees the documents and tells of each", async () => {
  const { wait, end, jam, look } = await confirmThree();
  jam();
  await wait(stopGiveUpMs);
  await end(0);
  assert.deepEqual(look(), { printing: [], reserved: 0, told: late("b", "c", "a") });
});

test("a terminal that is closed frees the documents that have not begun, and tells of them", async () => {
  const { service, terminal, look } = await confirmThree();
  const tellOwner = service.tellOwner.bind(service);
  service.tellOwner = (...message) => nextTurn().then(() => tellOwner(...message));
  await terminal.close();
  assert.deepEqual(look(), { printing: ["a"], reserved: 500, told: late("b", "c") });
});

for (const leavesFirst of [true, false])
  test(`a document that prints nothing ${leavesFirst ? "after" : "before"} its owner leaves is told of`, async () => {
    const { keys, end, look } = await confirmThree();
    if (leavesFirst) await keys("*");
    await end(0);
    if (!leavesFirst) await keys("*");
    assert.deepEqual(look(), { printing: ["b"], reserved: 1_000, told: late("a") });
  });

for (const leaves of [true, false])
  test(`a document that is stopped from elsewhere is left out ${leaves ? "without a message" : "of the result"}`, async () => {
    const { releases, terminal, keys, end, look } = await confirmThree();
    if (leaves) await keys("*");
    releases.get("b")?.stop();
    await end(1);
    assert.deepEqual(look(), { printing: ["c"], reserved: 500, told: [] });
    await end(1);
    const screen = terminal.screen();
    const shown = screen.state === "result" ? screen.ended.map(({ title }) => title) : [];
    assert.deepEqual(shown, leaves ? [] : ["a", "c"]);
  });

test("a document that is stopped from elsewhere is not reported as waiting when the others are freed", async () => {
  const { releases, terminal, look } = await confirmThree();
  releases.get("b")?.stop();
  await nextTurn();
  assert.partialDeepStrictEqual(terminal.screen(), { state: "releasing", of: 2 });
  await terminal.close();
  assert.deepEqual(look(), { printing: ["a"], reserved: 500, told: late("c") });
});

test("the owner is told why a reserved document is refused at its turn", async () => {
  const { service, keys, end, look } = await confirmThree();
  await keys("*");
  service.refuseNext.push({ refused: "printer-closed" }, { refused: "printer-closed" });
  await end(1);
  assert.deepEqual(look(), { printing: [], reserved: 0, told: ["b printer-closed", "c printer-closed"] });
});

const ofB =
  (find: (request: Request) => Refusal | undefined): NonNullable<Circumstances["findRefusal"]> =>
  (title, request) =>
    title === "b" ? find(request) : undefined;

const needsActivity = ({ jobAnswer }: Request): Refusal | undefined =>
  jobAnswer?.activity ? undefined : refuse("activity-needed");

const listAnswers = ({ asked }: MemoryService): unknown[] =>
  asked.map((request) => (request as Request).jobAnswer?.activity);

test("a document that cannot be reserved is named while the others print, and its owner is told", async () => {
  const findRefusal = ofB(() => {
    throw new Fault("store-unavailable", "no answer", { retry: "later" });
  });
  const { terminal, keys, end, look } = await confirmThree({ findRefusal });
  assert.partialDeepStrictEqual(terminal.screen(), { place: 1, of: 2, refused: { title: "b" } });
  await keys("*");
  await end(1);
  assert.deepEqual(look(), { printing: ["c"], reserved: 500, told: late("b") });
});

test("a digit at the question about the last price does not skip the refusals of the other documents", async () => {
  const findRefusal = (title: string | undefined): Refusal =>
    title === "c" ? refuse("price-changed", { total: money(400) }) : refuse("job-not-possible");
  const { terminal, keys } = await confirmThree({ findRefusal });
  await keys("1");
  assert.equal(terminal.screen().state, "price-changed");
  await keys("*");
  assert.partialDeepStrictEqual(terminal.screen(), {
    state: "result",
    ended: [{ title: "a" }, { title: "b" }],
  });
});

const questions: readonly [string, string, (request: Request) => Refusal | undefined][] = [
  ["activity-needed", "1", needsActivity],
  [
    "job-field-needed",
    "1",
    ({ jobAnswer }) =>
      jobAnswer?.fields ? undefined : refuse("job-field-needed", { name: "Lot", field: "lot" }),
  ],
  [
    "rule-asks",
    "#",
    ({ jobAnswer }) => (jobAnswer?.agreed ? undefined : refuse("rule-asks", { total: money(500) })),
  ],
  [
    "price-changed",
    "#",
    ({ shown }) => (shown === 500 ? refuse("price-changed", { total: money(400) }) : undefined),
  ],
];

for (const [code, answer, find] of questions) {
  test(`${code} about the second document is asked before the first prints, and all then print in order`, async () => {
    const { service, terminal, keys, end, look } = await confirmThree({ findRefusal: ofB(find) });
    assert.partialDeepStrictEqual([terminal.screen(), look().printing.length], [{ title: "b" }, 0]);
    if (code === "price-changed") service.price("hall", 400, 2_000, false);
    await keys(code === "price-changed" ? `${answer}#*` : `${answer}*`);
    for (const title of ["a", "b", "c"]) {
      assert.deepEqual([look().printing, look().told], [[title], []]);
      await end(1);
    }
  });

  for (const declines of [true, false])
    test(`${code} that is ${declines ? "declined needs no message" : "not answered is the reason in the message"}`, async () => {
      const { keys, wait, end, look } = await confirmThree({ findRefusal: ofB(find) });
      await keys(declines ? "*" : "");
      await wait(30_000);
      await wait(10_000);
      await end(1);
      assert.deepEqual(look(), { printing: ["c"], reserved: 500, told: declines ? [] : [`b ${code}`] });
    });
}

test("one key gives the first document's activity to all that follow", async () => {
  const { service, terminal, keys, look } = await confirmThree({
    findRefusal: (_, request) => needsActivity(request),
  });
  await keys("2");
  assert.partialDeepStrictEqual(terminal.screen(), { state: "question", title: "b", same: "2402" });
  await keys("#");
  assert.deepEqual([listAnswers(service), look().printing], [["2402", "2402", "2402"], ["a"]]);
});

test("a document that came with a code of its own is asked about, whatever the others were given", async () => {
  const { terminal, keys } = await confirmThree({
    findRefusal: (title, request) =>
      needsActivity(request) &&
      refuse("activity-needed", title === "c" ? { account: "2499", unknown: 1 } : {}),
  });
  await keys("2#");
  assert.partialDeepStrictEqual(terminal.screen(), { title: "c", doubt: { account: "2499" } });
});

test("the further digits of a typed number do not answer for the next document", async () => {
  const { service, terminal, wait } = await confirmThree({
    findRefusal: (_, request) => needsActivity(request),
  });
  for (const digit of ["2", "4", "0", "0", "2"] as const) {
    await terminal.key(digit);
    await wait();
    await wait(400);
  }
  assert.deepEqual(listAnswers(service), ["2402"]);
});

test("a lone reader prints the others at once, and a message has the question", async () => {
  const { wait, end, look } = await confirmThree({ findRefusal: ofB(needsActivity), atLoneReader: true });
  assert.deepEqual(look().printing, ["a"]);
  await end(1);
  await end(1);
  await wait(40_000);
  assert.deepEqual(look().told, ["b activity-needed"]);
});

test("a terminal that is closed during a question frees the documents, and tells what was asked", async () => {
  const { terminal, look } = await confirmThree({ findRefusal: ofB(needsActivity) });
  await terminal.close();
  assert.deepEqual(look(), { printing: [], reserved: 0, told: ["b activity-needed", ...late("a", "c")] });
});

test("a result that nobody reads is sent as a message", async () => {
  const { wait, end, look } = await confirmThree();
  for (const sides of [1, 1, 0]) await end(sides);
  assert.deepEqual(look().told, []);
  await wait(40_000);
  assert.deepEqual(look().told, late("c"));
});

for (const [key, who, told] of [
  ["*", "its owner signs out", []],
  ["7", "the next person begins a code", late("c")],
] as const)
  test(`a result is ${told.length > 0 ? "" : "not "}sent as a message if ${who}`, async () => {
    const { keys, end, look } = await confirmThree();
    for (const sides of [1, 1, 0]) await end(sides);
    await keys(key);
    assert.deepEqual(look().told, told);
  });

test("a terminal that is closed tells of a document that has failed", async () => {
  const { terminal, end, look } = await confirmThree();
  await end(0);
  await terminal.close();
  assert.deepEqual(look().told, late("a", "c"));
});

test("documents that wait behind a rest are told of if nobody reads the result", async () => {
  const { wait, end, look } = await confirmThree({
    endOfFirst: { rest: { printer: "hall" as PrinterName, page: 2 } },
  });
  await end(1);
  await wait(40_000);
  assert.deepEqual(look().told, late("b", "c"));
});

test("a document counts as reserved while it begins, so that change does not keep its price twice", async () => {
  const [reserved, job] = [new ReservedJobs(), "b" as JobId];
  const done = Promise.withResolvers().promise;
  const release = { done, stop: () => assert.fail("it is freed") } as unknown as TerminalRelease;
  reserved.keepOnly(new Set([job]));
  await reserved.add("hugo" as UserId, [{ job }], async () => release);
  assert.equal(await reserved.take(job), release);
  reserved.keepOnly(new Set());
  assert.deepEqual([reserved.has(job), reserved.whenFreed("hugo" as UserId)], [true, undefined]);
  reserved.forget(job);
  assert.equal(reserved.has(job), false);
});
