// Lists the machine's scratch folder, which concurrent tests share.
import { readdirSync } from "node:fs";
import { scratchFolder } from "#runtime/sandbox.ts";

/** Matches other tests' files: libfaketime's, and the one that the sandbox limits test writes briefly. */
const otherTestsFiles = /^(sem\.)?faketime_|^quoin-sandbox-/;

export const scratchFiles = (): string[] =>
  readdirSync(scratchFolder).filter((name) => !otherTestsFiles.test(name));
