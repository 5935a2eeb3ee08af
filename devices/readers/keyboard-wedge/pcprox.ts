// Polls an rf IDEAS reader that is in SDK mode. Its configuration is read, never written.
import { pollCards, type ReaderContext } from "../../card-polling.ts";
import type { Closable, HidDevice, Timers } from "../../contract.ts";
import { DeviceFault } from "../../faults.ts";
import {
  commands,
  decodeCard,
  decodeTimes,
  encodeCommand,
  isBlank,
  isSdkMode,
  reportBytes,
} from "./pcprox-codec.ts";

/** Time that the reader gets between a command and the request for its response. */
const responseMs = 2;

const silent = (cause?: unknown): DeviceFault => new DeviceFault("reader-silent", "rf IDEAS", { cause });

async function request(device: HidDevice, timers: Timers, code: number): Promise<Uint8Array> {
  const fail = (cause: unknown): Promise<never> => Promise.reject(silent(cause));
  await device.sendFeature(encodeCommand(code)).catch(fail);
  await new Promise<void>((resolve) => timers.after(responseMs, resolve));
  const response = await device.getFeature(reportBytes).catch(fail);
  if (response.length !== reportBytes) throw silent();
  return response;
}

/** Asks the reader whether it is in SDK mode. Throws DeviceFault reader-silent. */
async function detectSdkMode(device: HidDevice, timers: Timers): Promise<boolean> {
  const flags = await request(device, timers, commands.flags);
  if (isBlank(flags)) throw silent();
  return isSdkMode(flags);
}

/** Paths of the readers that were last seen in SDK mode. */
const polledPaths = new Set<string>();

/**
 * `unknown`: the reader does not tell its mode, and is taken for one that types. A reader that was polled before cannot be that: it throws
 * DeviceFault reader-silent.
 */
export async function detectMode(
  device: HidDevice,
  timers: Timers,
  path: string,
): Promise<"sdk" | "keys" | "unknown"> {
  try {
    const isSdk = await detectSdkMode(device, timers);
    if (isSdk) polledPaths.add(path);
    else polledPaths.delete(path);
    return isSdk ? "sdk" : "keys";
  } catch (error) {
    if (polledPaths.has(path)) throw error;
    return "unknown";
  }
}

const askAgainMs = 10_000;

/** Asks a reader of unknown mode again and again. One that turns out to be in SDK mode is given up, so that it is opened anew and polled. */
export function watchForSdkMode(
  keyboard: Closable,
  device: HidDevice,
  { report, timers }: Omit<ReaderContext, "rules">,
): Closable {
  let isClosed = false;
  const ask = async (): Promise<void> => {
    const isSdk = await detectSdkMode(device, timers).catch(() => undefined);
    if (isClosed) return;
    if (isSdk === undefined) cancel = timers.after(askAgainMs, () => void ask());
    else if (isSdk) report.lost(silent());
  };
  let cancel = timers.after(askAgainMs, () => void ask());
  return {
    close: () => {
      isClosed = true;
      cancel();
      return keyboard.close();
    },
  };
}

export async function pollPcProx(device: HidDevice, context: ReaderContext): Promise<Closable> {
  const { timers } = context;
  const look = async () => {
    const data = await request(device, timers, commands.cardData);
    const card = isBlank(data)
      ? undefined
      : decodeCard(data, await request(device, timers, commands.cardBits));
    return card ? [card] : [];
  };
  return pollCards({ device, look, ...decodeTimes(await request(device, timers, commands.times)) }, context);
}
