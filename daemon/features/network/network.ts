// Changes the site's network: files in a directory that only an appliance has, whose own units put them into effect. A new address that
// is not confirmed from there goes back by itself, also after a restart: a mistake must not lose the box.
import { timingSafeEqual } from "node:crypto";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { defined } from "../../domain/defined.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import { replaceFile } from "../../runtime/files.ts";
import type { Log } from "../../runtime/log.ts";
import type { Random } from "../../runtime/random.ts";
import {
  isSameAddress,
  linkFile,
  linkText,
  type NetworkPlan,
  planIn,
  refusesPlan,
  timeFile,
  timeText,
} from "./plan.ts";

/** Time for a person to follow a link, and for a browser to find the new address. */
export const confirmMs = 90_000;
/** Time to confirm an address of DHCP, which a person may have to look up first. */
export const confirmAutomaticMs = 5 * 60_000;

const pendingFile = "quoin-pending.json";

/** A change that waits to be confirmed; `before`: the file it took the place of. */
interface PendingChange {
  readonly token: string;
  readonly before: string | undefined;
}

/** Result of a change. */
export interface AppliedNetwork {
  /** New address of the box, unless DHCP gives it, and the confirmation that it expects there; absent: nothing to confirm. */
  readonly confirm?: { readonly address?: string; readonly token: string; readonly withinMs: number };
}

/** Network settings of this machine. */
export interface Network {
  /** This machine lets the box change its network. */
  readonly mayChange: boolean;
  /** Token of the change that waits to be confirmed. */
  pending(): string | undefined;
  /** Settings in effect; undefined: the machine's own system has them. */
  plan(): Promise<NetworkPlan | undefined>;
  apply(plan: NetworkPlan): Promise<AppliedNetwork | Refusal>;
  confirm(token: string): Promise<Refusal | undefined>;
  stop(): void;
}

interface Parts {
  /** Absent: the machine's own system sets its network. */
  readonly directory: string | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

/** Opens the settings, and undoes a change that the last run left unconfirmed. */
export async function openNetwork({ directory, clock, random, log }: Parts): Promise<Network> {
  if (directory === undefined) return fixedNetwork;
  const path = (name: string): string => join(directory, name);
  const textOf = (name: string): Promise<string | undefined> =>
    readFile(path(name), "utf8").catch(() => undefined);
  let pending = await readPending(path(pendingFile));
  let cancel = (): void => {};

  const goBack = async (): Promise<void> => {
    if (pending === undefined) return;
    log.warn("nobody confirmed the new address: the network is as it was");
    if (pending.before === undefined) await rm(path(linkFile), { force: true });
    else await replaceFile(path(linkFile), pending.before);
    await settle();
  };
  const settle = async (): Promise<void> => {
    pending = undefined;
    cancel();
    await rm(path(pendingFile), { force: true });
  };
  // After a restart the rest of the time is not known for sure, since the clock may have been set: the change goes back at once.
  await goBack();

  return {
    mayChange: true,
    pending: () => pending?.token,
    plan: async () => planIn((await textOf(linkFile)) ?? "", (await textOf(timeFile)) ?? ""),
    apply: async (plan) => {
      const wrong = refusesPlan(plan);
      if (wrong) return wrong;
      const before = await textOf(linkFile);
      await replaceFile(path(timeFile), timeText(plan));
      const after = linkText(plan);
      if (pending === undefined && isSameAddress(plan, planIn(before ?? "", ""))) {
        // A new file restarts the machine's network.
        if (after !== (before ?? linkText(planIn("", "")))) await replaceFile(path(linkFile), after);
        return {};
      }
      const token = Buffer.from(random.bytes(18)).toString("base64url");
      // After several tries the settings from before the first one come back.
      pending = { token, before: pending ? pending.before : before };
      await replaceFile(path(pendingFile), JSON.stringify(pending));
      await replaceFile(path(linkFile), after);
      cancel();
      const withinMs = plan.fixed ? confirmMs : confirmAutomaticMs;
      cancel = clock.after(
        withinMs,
        () => void goBack().catch((error: unknown) => log.error("the network did not go back", { error })),
      );
      return { confirm: { ...defined({ address: plan.fixed?.address }), token, withinMs } };
    },
    confirm: async (token) => {
      const given = Buffer.from(token);
      const wanted = Buffer.from(pending?.token ?? "");
      if (pending === undefined || given.length !== wanted.length || !timingSafeEqual(given, wanted))
        return refuse("network-not-pending");
      await settle();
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

async function readPending(path: string): Promise<PendingChange | undefined> {
  const text = await readFile(path, "utf8").catch(() => undefined);
  if (text === undefined) return undefined;
  try {
    const { token, before } = JSON.parse(text) as Partial<PendingChange>;
    return { token: String(token), before: typeof before === "string" ? before : undefined };
  } catch {
    return { token: "", before: undefined };
  }
}
