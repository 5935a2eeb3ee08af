// Declares that a test needs the private CUPS server of `test/fakes/cupsd.ts`.
import { noCupsd } from "#test/fakes/cupsd.ts";
import { leaveForRest } from "#test/runner/quick.ts";

/** Returns a reason for node:test's `skip`, or false. */
export const needsCupsd = (): string | false => leaveForRest() || noCupsd();
