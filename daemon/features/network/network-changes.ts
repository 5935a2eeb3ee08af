// Changes an appliance's network settings by writing files that its systemd units apply. A new IP address
// must be confirmed by a request to that address. Otherwise it is rolled back, even if the box restarts in
// between, so that a mistake cannot make the box unreachable.
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import { isSameSecret } from "#runtime/crypto/same-secret.ts";
import { isLastingDamage } from "#runtime/faults.ts";
import { replaceFile } from "#runtime/files.ts";
import { readJsonFile } from "#runtime/formats/json-file.ts";
import {
  formatLinkFile,
  formatTimeFile,
  isSameAddress,
  linkFile,
  type NetworkPlan,
  parseNetworkPlan,
  timeFile,
  validateNetworkPlan,
} from "./networkd-files.ts";

/** Time to confirm a fixed address: enough to follow a link and for the browser to reach the new address. */
export const confirmFixedAddressMs = 90_000;
/** Time to confirm a DHCP address, which the administrator may have to look up first. */
export const confirmDhcpAddressMs = 5 * 60_000;

const pendingFile = "quoin-pending.json";

/** A change awaiting confirmation. `before` is the previous file content, for the rollback. */
const pendingChange = z.object({ token: z.string(), before: z.string().optional() });

/** The result of changing the network settings. */
export interface AppliedNetwork {
  /**
   * Present if the change of network settings must be confirmed by a request to the box's new address. Holds
   * that address (unknown with DHCP), the token to send in the request, and the time allowed.
   */
  readonly confirm?: { readonly address?: string; readonly token: string; readonly withinMs: number };
}

/** Network settings of this machine. */
export interface Network {
  /** Whether the box is allowed to change this machine's network settings. */
  readonly mayChange: boolean;
  /** Returns the confirmation token of the network change that is waiting to be confirmed, if any. */
  pending(): string | undefined;
  /** Returns the current settings, or undefined if the operating system manages them. */
  plan(): Promise<NetworkPlan | undefined>;
  apply(plan: NetworkPlan): Promise<AppliedNetwork | Refusal>;
  confirm(token: string): Promise<Refusal | undefined>;
  stop(): void;
}

interface NetworkParts extends Pick<Core, "clock" | "random" | "log"> {
  /** The directory for the network files. Undefined if the operating system manages the network. */
  readonly directory: string | undefined;
}

/**
 * Opens the network settings, and rolls back any change that was still unconfirmed when the box last stopped.
 */
export async function openNetwork({ directory, clock, random, log }: NetworkParts): Promise<Network> {
  if (directory === undefined) return fixedNetwork;
  const path = (name: string): string => join(directory, name);
  const readOptional = (name: string): Promise<string | undefined> =>
    readFile(path(name), "utf8").catch(() => undefined);
  // A damaged file still shows that a change was not confirmed.
  let pending = await readJsonFile(path(pendingFile), pendingChange).catch((error: unknown) =>
    isLastingDamage(error) ? { token: "", before: undefined } : undefined,
  );
  let cancel = (): void => {};

  const rollBack = async (): Promise<void> => {
    if (pending === undefined) return;
    log.warn("nobody confirmed the new address: the network is as it was");
    if (pending.before === undefined) await rm(path(linkFile), { force: true });
    else await replaceFile(path(linkFile), pending.before);
    await clearPending();
  };
  const clearPending = async (): Promise<void> => {
    pending = undefined;
    cancel();
    await rm(path(pendingFile), { force: true });
  };
  // Roll back at once after a restart: the remaining time is unknown, since the clock may have changed.
  await rollBack();

  return {
    mayChange: true,
    pending: () => pending?.token,
    plan: async () =>
      parseNetworkPlan((await readOptional(linkFile)) ?? "", (await readOptional(timeFile)) ?? ""),
    apply: async (plan) => {
      const refusal = validateNetworkPlan(plan);
      if (refusal) return refusal;
      const before = await readOptional(linkFile);
      await replaceFile(path(timeFile), formatTimeFile(plan));
      const after = formatLinkFile(plan);
      if (pending === undefined && isSameAddress(plan, parseNetworkPlan(before ?? "", ""))) {
        // Write only on a real change, because replacing the file restarts the machine's network.
        if (after !== (before ?? formatLinkFile(parseNetworkPlan("", ""))))
          await replaceFile(path(linkFile), after);
        return {};
      }
      const token = Buffer.from(random.bytes(18)).toString("base64url");
      // After several unconfirmed attempts, roll back to the settings from before the first.
      pending = { token, before: pending ? pending.before : before };
      await replaceFile(path(pendingFile), JSON.stringify(pending));
      await replaceFile(path(linkFile), after);
      cancel();
      const withinMs = plan.fixed ? confirmFixedAddressMs : confirmDhcpAddressMs;
      cancel = clock.after(
        withinMs,
        () => void rollBack().catch((error: unknown) => log.error("the network did not go back", { error })),
      );
      return { confirm: { ...defined({ address: plan.fixed?.address }), token, withinMs } };
    },
    confirm: async (token) => {
      if (pending === undefined || !isSameSecret(pending.token, token)) return refuse("network-not-pending");
      await clearPending();
      return undefined;
    },
    stop: () => cancel(),
  };
}

const fixedNetwork: Network = {
  mayChange: false,
  pending: () => undefined,
  plan: async () => undefined,
  apply: async () => refuse("network-fixed"),
  confirm: async () => refuse("network-not-pending"),
  stop: () => undefined,
};
