// A printer on loopback that misbehaves as real ones are known to, and keeps the paper that it printed. It shares
// no code with Quoin's driver and was written without reading it, so that the two cannot agree on a mistake.
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../free-port.ts";
import { Engine, type Job, type Pace, type PrinterClock, type Side } from "./engine.ts";
import { durations, type HabitName, habits, keepCompatible } from "./habits.ts";
import { IppOperations } from "./ipp-operations.ts";
import { IppConnection, type IppPort, type SeenRequest } from "./ipp-port.ts";
import { RawConnection } from "./raw-port.ts";

export interface MisbehavingPrinterOptions {
  /** Without any, it is a well-behaved IPP Everywhere printer. They also fix the scheme of its address. */
  readonly habits?: readonly HabitName[];
  /** The machine's by default. */
  readonly clock?: PrinterClock;
  /** A real printer's by default. */
  readonly pace?: Pace;
}

export interface MisbehavingPrinter {
  /** `ipp://`, `ipps://` or `socket://`, on 127.0.0.1. */
  readonly uri: string;
  readonly paper: readonly Side[];
  readonly jobs: readonly Readonly<Job>[];
  readonly requests: readonly Readonly<SeenRequest>[];
  /** Replaces its habits. An episode starts now, unless the printer already has that habit. */
  setHabits(names: readonly HabitName[]): void;
  dropConnections(): void;
  /** Loses the jobs that have not ended, and forgets the others. */
  switchOff(): void;
  /** `renumbers`: the next job is number 1 again. */
  switchOn(options?: { readonly renumbers?: boolean }): Promise<void>;
  jam(): void;
  clearJam(): void;
  /** Releases the held jobs at the panel. */
  releaseHeld(): void;
  close(): Promise<void>;
}

const machineClock: PrinterClock = {
  monotonic: () => performance.now(),
  sleep: (ms, signal) => sleep(ms, undefined, { signal }),
};

function chooseUri(names: readonly HabitName[], port: number): string {
  if (names.some((name) => habits[name].port === "9100")) return `socket://127.0.0.1:${port}`;
  const isSecure = names.includes("speaks-only-tls-1.0") || names.includes("changes-certificate");
  return `${isSecure ? "ipps" : "ipp"}://127.0.0.1:${port}/ipp/print`;
}

export async function startMisbehavingPrinter(
  options: MisbehavingPrinterOptions = {},
): Promise<MisbehavingPrinter> {
  const { clock = machineClock, habits: firstHabits = [] } = options;
  const engine = new Engine(clock, options.pace);
  const port = await freePort();
  const uri = chooseUri(firstHabits, port);
  const requests: SeenRequest[] = [];
  const sockets = new Set<Socket>();
  const closing = new AbortController();
  let [isOn, certificate] = [true, 0];

  const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
    sockets.add(socket);
    socket.on("error", () => socket.destroy()).on("close", () => sockets.delete(socket));
    const isRaw = uri.startsWith("socket:");
    void (isRaw ? new RawConnection(engine, requests, socket) : new IppConnection(ippPort, socket)).serve();
  });
  const dropConnections = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  let listening: Promise<unknown> = Promise.resolve();
  let isOpen = false;
  /** Opens or closes the port, as the printer's power and habits now have it. */
  const updatePort = (): Promise<unknown> => {
    const shouldBeOpen = isOn && !engine.isWithin("refuses-connections", durations.refusing);
    if (!shouldBeOpen) dropConnections();
    if (shouldBeOpen === isOpen) return listening;
    isOpen = shouldBeOpen;
    listening = listening.then(() =>
      shouldBeOpen ? once(server.listen(port, "127.0.0.1"), "listening") : void server.close(),
    );
    return listening;
  };
  const later = (ms: number, act: () => unknown): void =>
    void clock.sleep(ms, closing.signal).then(act, () => undefined);

  const setHabits = (names: readonly HabitName[]): void => {
    const excluded = names.filter((name) => !keepCompatible(names).includes(name));
    if (excluded.length > 0) throw new Error(`the printer's other habits exclude ${excluded.join(", ")}`);
    engine.setHabits(names);
    void updatePort();
    // A timer of the machine may fire a millisecond early.
    if (names.includes("refuses-connections")) later(durations.refusing + 5, updatePort);
  };
  const switchOff = (): void => {
    isOn = false;
    engine.switchOff();
    void updatePort();
  };
  const switchOn: MisbehavingPrinter["switchOn"] = async ({ renumbers = false } = {}) => {
    if (isOn || closing.signal.aborted) return;
    isOn = true;
    if (engine.has("changes-certificate")) certificate += 1;
    engine.switchOn(renumbers);
    await updatePort();
  };
  const ippPort: IppPort = {
    engine,
    requests,
    operations: new IppOperations(engine, uri),
    certificate: () => certificate,
    crash: () => {
      switchOff();
      later(durations.rebooting, switchOn);
    },
  };

  setHabits(firstHabits);
  await listening;
  return {
    uri,
    paper: engine.paper,
    jobs: engine.jobs,
    requests,
    setHabits,
    dropConnections,
    switchOff,
    switchOn,
    jam: () => engine.setJammed(true),
    clearJam: () => engine.setJammed(false),
    releaseHeld: () => {
      for (const job of engine.remembered)
        if (job.state === "held") engine.setState(job, "pending", "job-queued");
    },
    close: async () => {
      closing.abort();
      switchOff();
      await listening;
    },
  };
}
