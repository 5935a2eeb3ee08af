// Runs one part of a copier's trial (a test of its counters with real copies) on the box that is connected to
// it, and saves the result.

import type { Actor } from "#domain/money/ledger.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { toOwnHost } from "#domain/printers/metered-device.ts";
import { deviceOf } from "#domain/printers/printing.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { checkOwn } from "#http/operator-scope.ts";
import { mergeTrialPart, runCopierTrial, type TrialRequest } from "./copier-calibration.ts";
import type { CopierPoint } from "./copier-controller.ts";
import type { CopiersContext } from "./service.ts";

interface TrialOptions extends Omit<TrialRequest, "clock"> {
  readonly by: Actor;
}

/**
 * Runs one part of a copier's trial (a test of its counters with real copies), and saves the result in the
 * copier's record.
 */
export async function runTrial(
  core: CopiersContext,
  copier: Copier,
  point: CopierPoint,
  { part, made, signal, by }: TrialOptions,
): Promise<Copier | Refusal> {
  const shared = checkOwn(core, { kind: "copier", name: copier.name });
  if (shared) return shared;
  const title = copier.title ?? copier.name;
  if (part !== "counted" && part !== "stopped" && !copier.trial) return refuse("copier-trial-first");
  const printer = copier.printer && core.accounting.query({ name: "printer", printer: copier.printer });
  const device = printer ? deviceOf(printer) : copier.address.toLowerCase();
  const running = point
    .trial(async (meter) => {
      // The operator is already on the way to the copier, so the trial does not wait for this reading.
      const host = copier.interface === "counters" ? toOwnHost(copier.address) : "";
      const watched = core.trialLog?.begin(copier.address, { host });
      const onCount = (copies: number): void => {
        point.countedInTrial = copies;
      };
      const found = await runCopierTrial(meter, { part, made, clock: core.clock, signal, onCount }).catch(
        (error: unknown) => {
          watched?.end({ part, made, failure: signal.aborted ? "given-up" : "counters-unread" });
          throw error;
        },
      );
      watched?.end({
        part,
        made,
        ...(isRefusal(found) ? { failure: found.refused } : { counted: found?.counted ?? 0 }),
      });
      return found;
    })
    .catch(() => refuse("copier-silent", { name: title }));
  // The copies are reported even if the trial fails, because they may have been made.
  const copies = { sides: made, sheets: made, large: part === "a3" ? made : 0, duplex: false };
  if (part !== "scan")
    await core.pages?.duringOwn(device, async () =>
      running.finally(() => core.pages?.reportOwn(device, copies)),
    );
  const trial = await running;
  if (trial === undefined) return refuse("copier-not-counted", { name: title });
  if (isRefusal(trial)) return trial;
  const mergedTrial = mergeTrialPart(copier.trial, part, trial);
  return core.accounting.execute({
    name: "set-copier",
    by,
    copier: { name: copier.name, trial: mergedTrial },
  });
}
