// A new box: its first administrator, the wizard, and the checklist of first steps.
import type { StartupCore } from "#core.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { openFirstRun } from "./first-run.ts";
import type { FirstRunService } from "./service.ts";
import { openSetup } from "./setup-code.ts";
import { openTestRefunds } from "./test-refunds.ts";

export { handlers } from "./handlers.ts";
export type { FirstRunService } from "./service.ts";
export { buildSetupNotice } from "./setup-notice.ts";

type FirstRunNeeds = Omit<FirstRunService, "setup" | "firstRun" | "testDocument" | "refundTest">;

export async function start(core: StartupCore, needs: FirstRunNeeds): Promise<FirstRunService> {
  return {
    ...needs,
    setup: await openSetup(core),
    firstRun: await openFirstRun(core.data, core.log),
    refundTest: await openTestRefunds(core),
    async *testDocument() {
      yield buildCalibrationPdf("Quoin");
      // With this comment, a second test is not taken for a document that was sent twice.
      yield Buffer.from(`% ${core.clock.now()}\n`);
    },
  };
}
