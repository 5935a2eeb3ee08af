// The table of all services, and the test results that still hold for them.
import type { ServiceName } from "../routes/services.ts";
import type { DiagnosisContext } from "../service.ts";
import { backup, network, updates } from "./box-services.ts";
import { copiers, mail, mailToPrint, printRoom, scans } from "./document-services.ts";
import { library } from "./library-service.ts";
import { directory, guests, payment, signIn, vouchers } from "./people-services.ts";
import type { ServiceEntry } from "./service-entry.ts";
import type { TestResult } from "./test-results.ts";

export const entries: Readonly<Record<ServiceName, ServiceEntry>> = {
  mail,
  directory,
  "sign-in": signIn,
  library,
  payment,
  backup,
  network,
  "mail-to-print": mailToPrint,
  guests,
  vouchers,
  copiers,
  scans,
  "print-room": printRoom,
  updates,
};

export const hashSetup = ({ secrets }: DiagnosisContext, setup: unknown): string =>
  secrets.mac(`service test ${JSON.stringify(setup)}`);

/** Returns a service's last test, unless its settings have changed since. */
export async function findCurrentTest(
  context: DiagnosisContext,
  name: ServiceName,
): Promise<TestResult | undefined> {
  const stored = await context.testResults.find(name);
  const plan = stored && entries[name].isOn(context) ? entries[name].planTest(context) : undefined;
  return plan && stored?.setup === hashSetup(context, plan.setup) ? stored : undefined;
}
