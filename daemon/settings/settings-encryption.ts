// Encrypts the secrets that an old release left readable in a box's settings file and in its other own files.

import type { BoxBasics } from "#runtime/box-basics.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import type { BoxSettings } from "./layered-settings.ts";

const checkEveryMs = 10_000;

interface EncryptionCore extends Pick<BoxBasics, "clock" | "log" | "shutdown"> {
  readonly isDataOlder: boolean;
  readonly settings: BoxSettings;
}

/**
 * Encrypts the settings' secrets, and tries again after a failure. A feature whose files hold secrets passes
 * `encryptOwnFiles`, which runs once the box has the key for them.
 */
export async function encryptStoredSecrets(
  core: EncryptionCore,
  encryptOwnFiles?: () => Promise<unknown>,
): Promise<void> {
  if (core.isDataOlder) return;
  let isSealed = false;
  const encryptIfDue = async (): Promise<void> => {
    if (isSealed) return;
    await core.settings.encryptSecrets();
    isSealed = true;
    // A damaged file is logged once and tried again at the next start.
    await encryptOwnFiles?.();
  };
  const check = runEvery(checkEveryMs, "sealing settings", encryptIfDue, core);
  core.shutdown.add("sealing settings", check.stop);
  await check.runNow();
  if (isSealed) await check.stop();
}
