// Lets a test file find out which sandboxing this machine supports before it declares its tests.
import { findSandbox, type Sandbox } from "#runtime/sandbox.ts";

/**
 * Wraps the cached promise of `findSandbox` in a new one. Otherwise node:test would attribute the tests
 * declared after the await to whichever test file called `findSandbox` first.
 */
export const machineSandbox = (): Promise<Sandbox> =>
  new Promise((resolve, reject) => void findSandbox().then(resolve, reject));
