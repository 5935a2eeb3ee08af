// Fixture with a box's real API, state and copier service, on a clock that the test advances.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { CopierName, PrinterName, TerminalName, UserId } from "#domain/ids.ts";
import type { JobRow } from "#domain/money/ledger.ts";
import type { Copier } from "#domain/printers/copier.ts";
import type { CopierRecord } from "#features/copiers/copier-state-file.ts";
import { Copiers } from "#features/copiers/copiers.ts";
import { systemClock } from "#runtime/clock.ts";
import { Guard } from "#runtime/outgoing/address-guard.ts";
import { systemRandom } from "#runtime/random.ts";
import type { OpenCopier } from "#terminals/terminal-service-interface.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { startCopier } from "#test/fakes/copiers/copier.ts";
import type { layouts } from "#test/fakes/copiers/copier-layouts.ts";
import { DeadlineError } from "#test/runner/deadline.ts";

/** Name of the copier in these tests. */
export const library = "library" as CopierName;
/** Result of a copier's setup test (its "trial") in which all copies were counted correctly. */
export const goodTrial = { at: 0, made: 3, counted: 3 } as const;
const maxWaitMs = 60_000;

/**
 * A manual clock whose timeouts never fire, because test time passes faster than a real SNMP agent answers.
 */
class NoTimeoutClock extends ManualClock {
  override timeout(): AbortSignal {
    return new AbortController().signal;
  }
}

/**
 * Starts a box with the usual test data and a copier at its terminal, and stops the box when the test ends.
 * `snmpPort` is the port of the simulated copier.
 */
export async function startCopierBox(t: TestContext, copier: Partial<Copier>, snmpPort = 0) {
  const it = await startFurnishedApi();
  const { deps, world } = it.box;
  const clock = new NoTimeoutClock(deps.clock.now());
  const { execute: propose } = deps.accounting;
  const telling: Accounting["execute"] = async (command) => {
    const outcome = await propose(command);
    if (command.name === "set-copier") it.box.emit({ kind: "config", revision: world.revision });
    return outcome;
  };
  Object.assign(deps.accounting, { execute: telling });
  let number = 0;
  const stoppedPrinters = new Set<string>();
  const copiers = new Copiers({
    isPrinterStopped: (printer) => stoppedPrinters.has(printer),
    data: it.data,
    accounting: deps.accounting,
    box: deps.box,
    clock,
    random: systemRandom,
    log: deps.log,
    guard: new Guard(),
    simulated: true,
    titleOf: (service) => service,
    nextNumber: async () => ++number,
    snmp: { clock: systemClock, random: systemRandom, access: { community: "public", port: snmpPort } },
  });
  Object.assign(deps, { copiers, clock });
  t.after(async () => {
    await during(copiers.close());
    await it[Symbol.asyncDispose]();
  });

  /** Advances the clock until the condition holds. */
  async function passUntil(what: string, isSo: () => boolean, stepMs = 250): Promise<void> {
    for (const deadline = systemClock.timeout(maxWaitMs); !isSo(); await systemClock.sleep(1)) {
      if (deadline.aborted) throw new DeadlineError(`waited for ${what}`);
      clock.advance(stepMs);
    }
  }
  /** Like `passUntil`, but fails as an assertion if `read` still returns another value at the deadline. */
  const passUntilEqual = <T>(what: string, read: () => T, expected: NoInfer<T>): Promise<void> =>
    passUntil(what, () => Object.is(read(), expected)).catch((error: unknown) => {
      if (!(error instanceof DeadlineError)) throw error;
      assert.equal(read(), expected);
    });
  /** Advances the clock until the promise settles. */
  async function during<T>(act: Promise<T>): Promise<T> {
    let isOver = false;
    void Promise.allSettled([act]).then(() => (isOver = true));
    await passUntil("an answer", () => isOver);
    return act;
  }
  const record = (): CopierRecord | undefined => copiers.point(library)?.record;
  const jobs = (): readonly JobRow[] => world.rows.filter((row) => row.kind === "job");

  const by = { kind: "operator", name: "cli" } as const;
  await telling({
    name: "set-copier",
    by,
    copier: { name: library, address: "127.0.0.1", terminal: "hall" as TerminalName, ...copier },
  });
  await passUntil("the first look", () => record()?.look !== undefined);
  const ann = deps.accounting.query({ name: "user-by-login", login: "ann" })?.id as UserId;
  return {
    it,
    world,
    by,
    clock,
    copiers,
    stoppedPrinters,
    ann,
    passUntil,
    passUntilEqual,
    during,
    record,
    jobs,
    /** Sends an API request; `path` is relative to `/api/v1/`. */
    call: (method: string, path: string, body?: unknown) =>
      requestApi(it.web, method, `/api/v1/${path}`, { body }),
    /** Signs Ann in at the copier. */
    async signIn(
      how: { readonly scansOnly?: true; readonly canBeAsked?: true } = {},
    ): Promise<OpenCopier | undefined> {
      let isBegun = false;
      const copied = (): void =>
        void (isBegun ||= record()?.visits.some(({ to }) => to === undefined) === true);
      const visit = copiers.visit("hall" as TerminalName, { user: ann, copied, ...how });
      await passUntil("the visit", () => isBegun);
      return visit;
    },
    /**
     * Waits until the ledger has `rows` job rows and every page counted at the copier has been recorded.
     * Returns, for each of those rows, the title, the pages, the user's login, the charge, and the reason why
     * it needs review, if any.
     */
    async booked(rows: number): Promise<readonly unknown[]> {
      await passUntil(`${rows} rows`, () => jobs().length >= rows);
      await passUntilEqual("the unbooked pages", () => record()?.unbooked.length, 0);
      return jobs().map(({ title, impressions, login, charged, review }) => [
        title,
        impressions,
        login,
        charged,
        review,
      ]);
    },
  };
}

/**
 * Starts a box whose printer "hall" is a copier simulated with `snmpd`. The copier uses one vendor's layout
 * of SNMP counters, and the box reads it with the copier profile of the same name.
 */
export async function startSnmpCopierBox(
  t: TestContext,
  layout: keyof typeof layouts,
  more: Partial<Copier> = {},
  options: Parameters<typeof startCopier>[1] = {},
) {
  const machine = await startCopier(layout, options);
  const copier = {
    interface: "counters",
    profile: layout,
    printer: "hall" as PrinterName,
    trial: goodTrial,
    ...more,
  } as const;
  const place = await startCopierBox(t, copier, machine.port).finally(() => t.after(() => machine.close()));
  const status = async () => (await place.call("GET", "copiers")).json.copiers[0];
  return { ...place, machine, status };
}
