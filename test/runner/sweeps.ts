// Sweeps are exhaustive tests, such as every page in every language or every crash point. `npm run sweeps`
// runs them in full; other runs take a small sample. It also runs the files of `sweep-files.ts`.
const variable = "QUOIN_TEST_SWEEPS";

export const isSweep = process.env[variable] !== undefined;

/** Environment for the processes of `npm run sweeps`. */
export const sweepEnv: Readonly<Record<string, string>> = { [variable]: "whole" };
