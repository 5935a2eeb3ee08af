// Lists the services with their state, and runs their tests.

import type { Actor } from "#domain/access/actor.ts";
import { classifyConnectionError } from "#domain/boxes/connection-failure.ts";
import { defined } from "#domain/defined.ts";
import { errorMessage } from "#domain/error-message.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { isAmong } from "#words/finding-codes.ts";
import { toFullLanguage } from "#words/index.ts";
import { describeConnectionFailure } from "#words/problems/connection-failure.ts";
import { type Language, say } from "#words/say.ts";
import { listHeadlineFindings } from "../findings.ts";
import { type ServiceName, type ServiceView, serviceNames } from "../routes/services.ts";
import type { FindingView } from "../routes/status.ts";
import type { DiagnosisContext } from "../service.ts";
import { fail, type ServiceFact, type TrialCard } from "./service-entry.ts";
import { entryOf, findCurrentTest, hashSetup } from "./service-table.ts";

export const listUnusedServices = (context: DiagnosisContext): ServiceName[] =>
  serviceNames.filter((name) => !entryOf(context, name).isOn(context));

/** Leaves out updates where the host system installs them, since nobody can turn them on in the console. */
export async function listServices(context: DiagnosisContext, language: Language): Promise<ServiceView[]> {
  const findings = await listHeadlineFindings(context, language, "fresh");
  const isAppliance = (await context.updates.running()) !== undefined;
  return Promise.all(
    serviceNames
      .filter((name) => name !== "updates" || isAppliance)
      .map((name) => buildServiceView(context, name, findings, language)),
  );
}

export async function testService(
  context: DiagnosisContext,
  name: ServiceName,
  by: Actor,
  language: Language,
  card?: TrialCard,
): Promise<ServiceView | Refusal> {
  const entry = entryOf(context, name);
  const plan = entry.isOn(context) ? entry.planTest(context) : undefined;
  if (!plan) return badInput("name", "nothing-to-test");
  const setup = hashSetup(context, plan.setup);
  let read: ServiceFact[] | undefined;
  await context.testResults.record(
    name,
    async () => {
      const { passed, describe, listRead } = await plan.run(by, card).catch((error: unknown) => {
        const failure = classifyConnectionError(error);
        if (failure) return fail((each) => describeConnectionFailure(each, failure));
        context.log.warn("the test of a service broke off", { service: name, error: errorMessage(error) });
        return fail((each) => say(each, "service.test.broke-off"));
      });
      read = listRead?.(language);
      return {
        at: context.clock.now(),
        passed,
        setup,
        sentences: { fr: describe("fr"), en: describe("en") },
      };
    },
    card !== undefined,
  );
  const findings = await listHeadlineFindings(context, language, "fresh");
  const view = await buildServiceView(context, name, findings, language);
  return read ? { ...view, read: toLabelled(read, language) } : view;
}

const toLabelled = (facts: readonly ServiceFact[], language: Language): ServiceView["facts"] =>
  facts.map(([label, text]) => ({ label: say(language, label), text }));

async function buildServiceView(
  context: DiagnosisContext,
  name: ServiceName,
  findings: readonly FindingView[],
  language: Language,
): Promise<ServiceView> {
  const entry = entryOf(context, name);
  if (!entry.isOn(context)) {
    const lack = entry.findLack?.(context);
    return { name, state: "off", facts: [], canTest: false, ...(lack && { lacks: say(language, lack) }) };
  }
  const plan = entry.planTest(context);
  const test = await findCurrentTest(context, name);
  const own = findings.filter(({ code }) => isAmong(code, entry.findings));
  const finding = own.find(({ level }) => level === "needs") ?? own[0];
  const facts = await entry.listFacts(context, language);
  return {
    name,
    state: test?.passed === false ? "needs" : (finding?.level ?? "ready"),
    facts: toLabelled(facts, language),
    canTest: plan !== undefined,
    ...defined({
      finding: finding && {
        code: finding.code,
        sentence: finding.sentence,
      },
      test: test && { at: test.at, passed: test.passed, sentence: test.sentences[toFullLanguage(language)] },
    }),
  };
}
