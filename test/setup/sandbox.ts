// Tells a test file, before it declares its tests, which means of confinement this machine has.
import { findSandbox, type Sandbox } from "../../daemon/runtime/sandbox.ts";

/**
 * A promise of the caller's own: `findSandbox` keeps one for the whole process, and node:test gives the tests that are declared after awaiting
 * it to the file that asked first.
 */
export const machineSandbox = (): Promise<Sandbox> =>
  new Promise((resolve, reject) => void findSandbox().then(resolve, reject));
