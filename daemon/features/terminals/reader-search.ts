// Finds out which plugged-in device is a card reader, by listening to the candidates until one reads a card.
import { type DevicesParts, type Plan, planDevices, startDevices } from "#devices/index.ts";
import { defined } from "#domain/defined.ts";
import type { PluggedInDevice } from "./terminal-access.ts";

export interface FoundReader {
  readonly device: PluggedInDevice;
  readonly number: string;
}

/** Each candidate is named by its position. */
export const planCandidates = (candidates: readonly PluggedInDevice[]): Plan =>
  planDevices(
    candidates.map(({ driver, vendorId, productId, serialNumber, port }, index) => ({
      name: String(index),
      settings: {
        driver,
        options: {},
        vendorId: Number.parseInt(vendorId, 16),
        productId: Number.parseInt(productId, 16),
        ...defined({ serialNumber, port }),
      },
    })),
    { simulated: false },
  );

/** Resolves once all candidates are closed again, so that a terminal can open the one that was found. */
export async function listenForCard(
  candidates: readonly PluggedInDevice[],
  parts: Omit<DevicesParts, "plan" | "events">,
  signal: AbortSignal,
): Promise<FoundReader | undefined> {
  if (signal.aborted) return undefined;
  const { promise, resolve } = Promise.withResolvers<FoundReader | undefined>();
  signal.addEventListener("abort", () => resolve(undefined), { once: true });
  const devices = startDevices({
    ...parts,
    plan: planCandidates(candidates),
    events: {
      card: async (name, number) => {
        const device = candidates[Number(name)];
        if (device) resolve({ device, number });
      },
      key: async () => undefined,
      dropped: () => undefined,
      changed: () => undefined,
    },
  });
  const found = await promise;
  await devices.close();
  return found;
}
