// Runs the terminals of this box. Each terminal has one session, which gets input from card readers and
// keypads. Sessions are started and ended as the operator adds, changes and removes terminals.
import type { Core } from "#core.ts";
import type { PrinterName, TerminalName } from "#domain/ids.ts";
import { displayName, type Queue, type Terminal } from "#domain/printers/printing.ts";
import type { PrinterMonitor } from "#printing/printers/printer-monitor.ts";
import { createTerminal, type TerminalHandle } from "#terminals/terminal.ts";
import type { TerminalService } from "#terminals/terminal-service-interface.ts";
import type { TerminalSessionLog } from "#terminals/terminal-session-log.ts";
import { drawTextScreen } from "#terminals/text/text-screen.ts";
import { currentPage, drawTwoLinePages } from "#terminals/text/two-line-display.ts";
import { withHiddenTitles, withoutConfidentialTitles } from "#terminals/untitled-screen.ts";
import type { Terminals } from "./terminal-access.ts";

export interface RunningTerminalsParts
  extends Pick<Core, "accounting" | "cutOff" | "clock" | "log" | "currency"> {
  readonly service: TerminalService;
  readonly monitor: Pick<PrinterMonitor, "follow">;
  /** The site's time zone, for displaying times. */
  readonly zone: string;
  readonly origin: () => string;
  readonly visits: Pick<TerminalSessionLog, "begin">;
}

export class RunningTerminals implements Pick<Terminals, "screen" | "view" | "follow"> {
  readonly #parts: RunningTerminalsParts;
  readonly #running = new Map<
    TerminalName,
    { readonly set: string; readonly beside: readonly PrinterName[]; readonly handle: TerminalHandle }
  >();
  /** Each function subscribes one screen to the session that its terminal has now. */
  readonly #followers = new Set<() => void>();
  readonly #unfollow: () => void;

  constructor(parts: RunningTerminalsParts) {
    this.#parts = parts;
    this.#sync();
    this.#unfollow = parts.accounting.follow((fact) => {
      if (fact.kind === "config") this.#sync();
    });
  }

  /**
   * Returns the handle through which a terminal's card readers and keypads send input to its session.
   * Undefined if the terminal is not running.
   */
  handle(name: TerminalName): TerminalHandle | undefined {
    return this.#running.get(name)?.handle;
  }

  screen(
    name: TerminalName,
    language: Parameters<Terminals["screen"]>[1],
    hiddenTitles?: Parameters<Terminals["screen"]>[2],
  ): ReturnType<Terminals["screen"]> {
    const handle = this.handle(name);
    if (!handle) return undefined;
    const { accounting, currency, zone, origin } = this.#parts;
    const printerName = (printer: string): string => {
      const record = accounting.query({ name: "printer", printer: printer as PrinterName });
      return record ? displayName(record) : printer;
    };
    const reader = { language, currency, zone, origin: origin(), printerName };
    let screen = handle.screen();
    if (hiddenTitles === "all") screen = withHiddenTitles(screen);
    else if (hiddenTitles) {
      const ended = accounting.query({ name: "ended-jobs" }).map(({ job }) => job);
      screen = withoutConfidentialTitles(screen, [...accounting.query({ name: "jobs" }), ...ended]);
    }
    return {
      state: screen.state,
      lines: drawTextScreen(screen, reader),
      twoLines: currentPage(drawTwoLinePages(screen, reader), handle.page()),
    };
  }

  view(name: TerminalName): ReturnType<Terminals["view"]> {
    return this.handle(name)?.screen();
  }

  /** Follows the terminal and not one of its sessions, so the terminal may start later, or restart. */
  follow(name: TerminalName, changed: () => void): () => void {
    let unfollowSession = this.handle(name)?.follow(changed);
    const followAgain = (): void => {
      unfollowSession?.();
      unfollowSession = this.handle(name)?.follow(changed);
      changed();
    };
    this.#followers.add(followAgain);
    const unfollowPrinters = this.#parts.monitor.follow(changed);
    return () => {
      this.#followers.delete(followAgain);
      unfollowSession?.();
      unfollowPrinters();
    };
  }

  /** Shows a print queue's name on every terminal that stands beside one of the queue's printers. */
  identify({ name, printers }: Queue): void {
    for (const { beside, handle } of this.#running.values())
      if (beside.some((printer) => printers.includes(printer))) handle.identify(name);
  }

  async close(): Promise<void> {
    this.#unfollow();
    const closing = [...this.#running.values()].map(({ handle }) => handle.close());
    this.#running.clear();
    await Promise.all(closing);
  }

  /**
   * Starts and stops terminal sessions to match the configured terminals. A terminal whose configuration has
   * changed is restarted, so that no user stays signed in while the terminal's printers change.
   */
  #sync(): void {
    const configured = new Map(
      this.#parts.accounting.query({ name: "terminals" }).map((terminal) => [terminal.name, terminal]),
    );
    for (const [name, { set, handle }] of this.#running) {
      if (JSON.stringify(configured.get(name)) === set) continue;
      void handle.close();
      this.#running.delete(name);
    }
    for (const terminal of configured.values()) if (!this.#running.has(terminal.name)) this.#start(terminal);
    for (const followAgain of this.#followers) followAgain();
  }

  #start(terminal: Terminal): void {
    const { service: sharedService, visits, cutOff, clock, log } = this.#parts;
    // A terminal session subscribes to a user's jobs for exactly as long as that user is signed in. So the
    // subscription is used to record who is at the terminal.
    const service: TerminalService = {
      ...sharedService,
      follow: (user, changed) => {
        const unsubscribers = [visits.begin(terminal.name, user), sharedService.follow(user, changed)];
        return () => unsubscribers.forEach((end) => void end());
      },
    };
    this.#running.set(terminal.name, {
      set: JSON.stringify(terminal),
      beside: terminal.printers,
      handle: createTerminal({ terminal, service, cutOff, clock, log }),
    });
  }
}
