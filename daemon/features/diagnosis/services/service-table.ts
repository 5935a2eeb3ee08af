// The table of all services, and the test results that still hold for them.
import type { ServiceName } from "../routes/services.ts";
import type { DiagnosisContext } from "../service.ts";
import { backup, network, updates } from "./box-services.ts";
import { copiers, mail, mailToPrint, printRoom, scans } from "./document-services.ts";
import { directory, guests, payment, signIn, vouchers } from "./people-services.ts";
import type { ServiceEntry } from "./service-entry.ts";
import type { TestResult } from "./test-results.ts";

const entries: Readonly<Record<Exclude<ServiceName, "library">, ServiceEntry<DiagnosisContext>>> = {
  mail,
  directory,
  "sign-in": signIn,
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

const neverOn: ServiceEntry<DiagnosisContext> = {
  isOn: () => false,
  listFacts: () => [],
  planTest: () => undefined,
};

export const entryOf = (context: DiagnosisContext, name: ServiceName): ServiceEntry<DiagnosisContext> =>
  name === "library" ? (context.libraryService ?? neverOn) : entries[name];

export const hashSetup = ({ secrets }: DiagnosisContext, setup: unknown): string =>
  secrets.mac(`service test ${JSON.stringify(setup)}`);

/** Returns a service's last test, unless its settings have changed since. */
export async function findCurrentTest(
  context: DiagnosisContext,
  name: ServiceName,
): Promise<TestResult | undefined> {
  const stored = await context.testResults.find(name);
  const entry = entryOf(context, name);
  const plan = stored && entry.isOn(context) ? entry.planTest(context) : undefined;
  return plan && stored?.setup === hashSetup(context, plan.setup) ? stored : undefined;
}
