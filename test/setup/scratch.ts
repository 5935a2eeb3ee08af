// Lists the machine's scratch folder, which concurrent tests share.
import { readdirSync } from "node:fs";
import { scratchFolder } from "#runtime/sandbox.ts";

/** Matches other tests' files: libfaketime's, and all that begin with `quoin-` but the product's own pipes. */
const otherTestsFiles = /^(sem\.)?faketime_|^quoin-(?!pipe-)/;

export const scratchFiles = (): string[] =>
  readdirSync(scratchFolder).filter((name) => !otherTestsFiles.test(name));
