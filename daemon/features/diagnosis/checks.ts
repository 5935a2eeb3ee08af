// Runs this box's checks. A new finding gets its check in one of the lists here, and is then a task and a gauge; at
// the level `needs` also a mail and a failing `quoin doctor`.

import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import { printerTitles } from "#http/printer-titles.ts";
import { inTurns } from "#runtime/event-loop.ts";
import type { Key } from "#words/en.ts";
import { type FindingCode, topicOf } from "#words/finding-codes.ts";
import { fill, isKey, type Language } from "#words/say.ts";
import { checkMistakes } from "./findings/book-mistakes.ts";
import { checkAbsentBoxes, checkReturnedBoxes } from "./findings/boxes.ts";
import {
  checkFaultTolerance,
  checkOtherClocks,
  checkPrecautions,
  checkSplitTerminals,
  checkTerminals,
} from "./findings/cluster.ts";
import {
  checkAssertions,
  checkBackups,
  checkConsistency,
  checkDamagedFiles,
  checkDiskEncryption,
  checkHaltedBoxes,
  checkRestore,
  checkStoreSize,
  checkUsbStart,
} from "./findings/data.ts";
import { checkFailingPrinters } from "./findings/failing-printers.ts";
import type { FindingFacts } from "./findings/finding.ts";
import { checkInterruptions } from "./findings/interruptions.ts";
import {
  checkCertificate,
  checkClock,
  checkConstraints,
  checkLinks,
  checkMachine,
  checkOfficePackages,
  checkPlainDevices,
  checkPlainScreens,
  checkReverseProxies,
  checkSettings,
} from "./findings/machine.ts";
import { checkAlertRecipients, checkMail } from "./findings/mail.ts";
import {
  checkCoins,
  checkDebts,
  checkOpenBudgets,
  checkPayments,
  checkSuspense,
  checkTakings,
} from "./findings/money.ts";
import {
  checkApiKeys,
  checkApprovals,
  checkClaimedCards,
  checkCredentials,
  checkFailingServices,
  checkLeavers,
  checkRecoveryCode,
  checkRefusedPins,
  checkSecondFactors,
  checkSharedLogins,
  checkShortCodes,
  checkSignInServices,
  checkUnaskedActivities,
  checkUserSources,
  checkWaysIn,
} from "./findings/people.ts";
import {
  checkBasicSetup,
  checkCopiers,
  checkDevices,
  checkOverruns,
  checkPrinters,
  checkQueues,
  checkReviews,
  checkSilentCopiers,
  checkSnmpSecrets,
  checkUnconfirmed,
  checkUnexplainedPages,
} from "./findings/printing.ts";
import { checkReferences } from "./findings/references.ts";
import { checkServiceTests, checkUnclaimedScans } from "./findings/services.ts";
import { checkExposedSecrets, checkSharedSettings, checkZone } from "./findings/settings.ts";
import { checkLostSecrets, checkTakeovers } from "./findings/takeover.ts";
import { checkLastUpdate, checkRollout } from "./findings/updates.ts";
import type { FindingView } from "./routes/status.ts";
import type { DiagnosisContext } from "./service.ts";

type Check = () => Iterable<FindingFacts> | Promise<Iterable<FindingFacts>>;

/** Finds what every box finds alike, because it follows from the state, the ledger or the boxes' health. */
export const checkSite = (context: DiagnosisContext, language: Language): Promise<FindingView[]> =>
  runChecks(context, language, [
    () => checkBasicSetup(context),
    () => checkWaysIn(context),
    () => checkFaultTolerance(context),
    () => checkPrecautions(context),
    () => checkTerminals(context),
    () => checkSharedSettings(context, language),
    () => checkQueues(context),
    () => checkFailingPrinters(context, language),
    () => checkUnconfirmed(context),
    () => checkOverruns(context),
    () => checkShortCodes(context),
    () => checkUserSources(context, language),
    () => checkUnaskedActivities(context),
    () => checkOpenBudgets(context),
    () => checkApprovals(context),
    () => checkRecoveryCode(context),
    () => checkAlertRecipients(context),
    () => checkSecondFactors(context),
    () => checkApiKeys(context),
    () => checkLeavers(context),
    () => checkReferences(context, language),
    () => checkCredentials(context),
    () => checkSignInServices(context, language),
    () => checkSharedLogins(context),
    () => checkBackups(context, language),
    () => checkCoins(context),
    () => checkTakings(context, language),
    () => checkStoreSize(context),
    () => checkRollout(context, language),
    () => checkReturnedBoxes(context, language),
    () => checkTakeovers(context),
    () => checkMistakes(context, language),
  ]);

/** Finds what may differ from box to box. The other boxes ask for these findings, and show them too. */
export async function checkBox(context: DiagnosisContext, language: Language): Promise<FindingView[]> {
  const status = await context.status();
  return runChecks(context, language, [
    () => checkHaltedBoxes(context, status),
    () => checkAbsentBoxes(context, language),
    () => checkPrinters(context, status, language),
    () => checkClaimedCards(context),
    () => checkRefusedPins(context),
    () => checkInterruptions(context, language),
    () => checkFailingServices(context, language),
    () => checkMail(context, language),
    () => checkSnmpSecrets(context),
    () => checkExposedSecrets(context),
    () => checkPayments(context),
    () => context.libraryService?.check?.(language) ?? [],
    () => checkUnclaimedScans(context),
    () => checkCopiers(context),
    () => checkSilentCopiers(context, status, language),
    () => checkSplitTerminals(context, language),
    () => checkDevices(status, language),
    () => checkConsistency(status, language),
    () => checkAssertions(context),
    () => checkClock(status),
    () => checkOtherClocks(context, language),
    () => checkSettings(context),
    () => checkZone(context),
    () => checkReverseProxies(context),
    () => checkLinks(context),
    () => checkRestore(context),
    () => checkLostSecrets(context, language),
    () => checkLastUpdate(context, language),
    () => checkDamagedFiles(status),
    () => context.checkDataDirectory(),
    () => checkMachine(context, status),
    checkOfficePackages,
    () => checkCertificate(context, language),
    () => checkPlainDevices(context),
    () => checkPlainScreens(context),
    () => checkConstraints(context, status, language),
    () => checkDiskEncryption(context),
    () => checkUsbStart(context),
    () => checkServiceTests(context, language),
  ]);
}

/** Searches the ledger and the accounts, which is costly. So these checks give only advice, which is not mailed. */
export const searchForAdvice = (context: DiagnosisContext, language: Language): Promise<FindingView[]> =>
  runChecks(context, language, [
    () => checkReviews(context),
    () => checkSuspense(context, language),
    () => checkDebts(context, language),
    () => checkUnexplainedPages(context, language),
  ]);

/** A check that throws is a finding itself, and hides no other. */
async function runChecks(core: Core, language: Language, checks: readonly Check[]): Promise<FindingView[]> {
  const found: FindingFacts[] = [];
  let hasFailed = false;
  for await (const check of inTurns(checks)) {
    try {
      for (const finding of await check()) found.push(finding);
    } catch (error) {
      core.log.error("a check for findings failed", { error });
      hasFailed = true;
    }
  }
  if (hasFailed) found.push({ level: "needs", code: "check-failed" });
  return toFindingViews(core, found, language);
}

export function toFindingViews(
  core: Core,
  found: readonly FindingFacts[],
  language: Language,
): FindingView[] {
  const titles = printerTitles(core);
  const members = core.accounting.query({ name: "boxes" }).filter(({ removed }) => !removed);
  const box = members.find(({ id }) => id === core.box)?.name ?? "";
  // Restoring a backup repairs a box that works alone, but would take all the others back in time.
  const remedyKeyOf = (code: FindingCode): Key => {
    const key = `doctor.${code}.remedy.cluster`;
    return members.length > 1 && isKey(key) ? key : (`doctor.${code}.remedy` as Key);
  };
  return found.map(({ level, code, subject, facts = {}, command, remedy }) => ({
    level,
    code,
    ...defined({ subject }),
    // The problem's description shows the printer's display title. The suggested remedy uses the printer's
    // name, because commands need the name.
    sentence: fill(language, `doctor.${code}`, {
      ...facts,
      ...(topicOf(code) === "printer" && subject !== undefined && titles[subject] !== undefined
        ? { name: titles[subject] }
        : {}),
    }),
    remedy: remedy ?? fill(language, remedyKeyOf(code), { box, ...facts }),
    ...defined({ command }),
  }));
}
