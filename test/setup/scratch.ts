// Lists the machine's scratch folder, which tests that run at the same time share.
import { readdirSync } from "node:fs";
import { scratchFolder } from "../../daemon/runtime/sandbox.ts";

/** Files of libfaketime, and the one that the test of the sandbox's limits writes for a moment. */
const ofOtherTests = /^(sem\.)?faketime_|^quoin-sandbox-/;

export const scratchFiles = (): string[] =>
  readdirSync(scratchFolder).filter((name) => !ofOtherTests.test(name));
