// Guards the creation of the first administrator with a setup code that only someone at the box can read. The
// code works once. Its use is recorded in the replicated state, so the box still counts as set up after a
// backup is restored.

import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { type AttemptParts, SignInAttempts } from "#access/sign-in-rate-limit.ts";
import type { Core } from "#core.ts";
import { normalizeCode } from "#domain/access/recovery-code.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { isSameSecret } from "#runtime/crypto/same-secret.ts";
import { replaceFile } from "#runtime/files.ts";
import { addressGroupOf } from "#runtime/network/address-group.ts";
import { drawReadableCode } from "#runtime/random.ts";

export interface Setup {
  /** Says whether the box has no administrator yet. */
  isOpen(): boolean;
  /** The setup code formatted for display (`ABCDE-23467`), or undefined once the box is claimed. */
  code(): string | undefined;
  /**
   * Checks a code and returns undefined if it is right. Wrong attempts are rate-limited, overall and per
   * client address.
   */
  check(code: string, address: string): Promise<Refusal | undefined>;
  /** Deletes the code, once the box has an administrator. */
  done(): Promise<void>;
}

export interface SetupParts extends AttemptParts, Pick<Core, "data" | "random"> {}

/**
 * A setup code has ten characters from an alphabet of 25, which gives 46 bits. That is too many to guess,
 * since only a hundred attempts are allowed in an hour.
 */
const codeLength = 10;

export async function openSetup(parts: SetupParts): Promise<Setup> {
  const { data, accounting, random } = parts;
  const directory = join(data, "secrets");
  const file = join(directory, "setup-code");
  const isOpen = (): boolean => accounting.query({ name: "claimed" }) === undefined;
  let code: string | undefined;
  if (isOpen()) {
    await mkdir(directory, { recursive: true, mode: 0o700 });
    const found = (await readFile(file, "utf8").catch(() => "")).trim();
    code = found.length === codeLength ? found : drawReadableCode(random, codeLength);
    if (code !== found) await replaceFile(file, `${code}\n`);
  } else await rm(file, { force: true });
  const tries = new SignInAttempts(parts);
  return {
    isOpen,
    code: () => (isOpen() ? code?.replace(/^(.{5})/, "$1-") : undefined),
    check: async (input, address) => {
      const counts = [countOf("setup-code", addressGroupOf(address)), countOf("web-codes", parts.box)];
      const right = await tries.attempt(counts, { way: "web", proof: "setup-code", address }, () =>
        isOpen() && code !== undefined && isSameSecret(code, normalizeCode(input)) ? true : undefined,
      );
      if (isRefusal(right)) return right.refused === "sign-in-failed" ? refuse("setup-code-wrong") : right;
      return undefined;
    },
    done: async () => {
      code = undefined;
      await rm(file, { force: true });
    },
  };
}
