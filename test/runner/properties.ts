// The seed of random tests, and fast-check set to it. `npm test` always tries the same cases, so that a
// failure follows from a change. Sweeps try new ones, and QUOIN_SEED repeats a run.
import { randomInt } from "node:crypto";
// biome-ignore lint/style/noRestrictedImports: this file seeds it for all others
import * as fc from "fast-check";
import { isSweep } from "./sweeps.ts";

export const testSeed: number = Number(process.env["QUOIN_SEED"] ?? (isSweep ? randomInt(2 ** 30) : 1));

// Without the second option, arrays and strings stay below eleven items whatever their `maxLength` is.
fc.configureGlobal({ seed: testSeed, defaultSizeToMaxWhenMaxSpecified: isSweep });

export { fc };
