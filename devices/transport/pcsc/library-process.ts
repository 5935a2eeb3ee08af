// Runs `pcsc-child.ts` as a helper process and sends it calls, each with a timeout. A helper that hangs is
// killed.
import { type ChildProcess, fork } from "node:child_process";
import { getCompileCacheDir } from "node:module";
import { fileURLToPath } from "node:url";
import type { Timers } from "#devices/driver-interface.ts";
import { DeviceFault } from "#devices/faults.ts";
import { type CallResponse, type PcscCalls, pcscCodes } from "./messages.ts";

const program = fileURLToPath(new URL("./pcsc-child.ts", import.meta.url));

/**
 * Timeout for a PC/SC call: long enough for the helper process, pcscd and polkit to start on a small, busy
 * computer.
 */
export const pcscCallTimeoutMs = 20_000;

/**
 * The result of a PC/SC call, or the PC/SC error code if the call failed for a reason specific to one reader
 * or card.
 */
export type CallResult<C extends keyof PcscCalls> =
  { readonly value: ReturnType<PcscCalls[C]> } | { readonly code: number };

const serviceLostCodes: readonly number[] = [
  pcscCodes.noService,
  pcscCodes.serviceStopped,
  pcscCodes.communicationError,
  pcscCodes.invalidHandle,
];

export class LibraryProcess {
  readonly #child: ChildProcess;
  readonly #socket: string;
  readonly #timers: Timers;
  /** The pending calls, in the order in which the helper will answer them. */
  readonly #waiting: ((response: CallResponse | DeviceFault) => void)[] = [];
  #ended: DeviceFault | undefined;

  constructor(socket: string, timers: Timers) {
    this.#socket = socket;
    this.#timers = timers;
    const cache = getCompileCacheDir();
    this.#child = fork(program, [], {
      env: { PCSCLITE_CSOCK_NAME: socket, ...(cache === undefined ? {} : { NODE_COMPILE_CACHE: cache }) },
      execArgv: [],
      stdio: ["ignore", "ignore", "ignore", "ipc"],
    });
    this.#child.on("message", (response: CallResponse) => this.#waiting.shift()?.(response));
    this.#child.on("error", (cause) => this.#end(new DeviceFault("broken", cause.message, { cause })));
    this.#child.on("exit", (code, signal) =>
      this.#end(new DeviceFault("broken", `libpcsclite: ${signal ?? `exit ${code}`}`)),
    );
  }

  get hasEnded(): boolean {
    return this.#ended !== undefined;
  }

  /** Throws DeviceFault where the helper, a library or pcscd fails. */
  async call<C extends keyof PcscCalls>(call: C, ...args: Parameters<PcscCalls[C]>): Promise<CallResult<C>> {
    if (this.#ended) throw this.#ended;
    const cancel = this.#timers.after(pcscCallTimeoutMs, () =>
      this.#end(new DeviceFault("reader-silent", "pcscd")),
    );
    const response = await new Promise<CallResponse | DeviceFault>((resolve) => {
      this.#waiting.push(resolve);
      this.#child.send({ call, args });
    });
    cancel();
    if (response instanceof DeviceFault) throw response;
    if ("missing" in response)
      throw new DeviceFault(
        "library-missing",
        response.missing,
        response.missing === "koffi" ? {} : { debianPackage: "pcscd libccid" },
      );
    if ("code" in response && serviceLostCodes.includes(response.code))
      throw new DeviceFault("pcscd-stopped", this.#socket);
    if ("code" in response && response.code === pcscCodes.securityViolation)
      throw new DeviceFault("pcscd-refuses", this.#socket);
    return response as CallResult<C>;
  }

  close(): void {
    this.#end(new DeviceFault("gone", "pcscd"));
  }

  #end(fault: DeviceFault): void {
    this.#ended ??= fault;
    this.#child.kill("SIGKILL");
    for (const resolve of this.#waiting.splice(0)) resolve(this.#ended);
  }
}
