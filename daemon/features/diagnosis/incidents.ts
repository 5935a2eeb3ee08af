// Records this box's urgent findings as incidents. The notifications feature then reports them by mail.
import { type IncidentTexts, isIncidentMailDue } from "#domain/reports/mail-queue.ts";
import { inTurns } from "#runtime/event-loop.ts";
import { runEvery } from "#runtime/periodic-tasks.ts";
import { type FindingSet, type FindingTopic, isAmong, topicOf } from "#words/finding-codes.ts";
import { type Language, languages, say } from "#words/index.ts";
import { checkBox, checkSite } from "./checks.ts";
import { explainFinding } from "./explanation.ts";
import { nameBoxes } from "./findings/cluster.ts";
import { identifyFinding, parseFindingId } from "./findings/finding.ts";
import { hasOtherCause, isCutOffByUpdate, listLostTogether } from "./incident-causes.ts";
import { isIncident, judgeEnding } from "./incident-ending.ts";
import { dropUnsentOutageMail, mailEndOfOutage, mailOutage, readMailedOutage } from "./outage-mail.ts";
import type { FindingView } from "./routes/status.ts";
import type { DiagnosisContext } from "./service.ts";

const checkIntervalMs = 30_000;
/** A longer pause between two checks means that the box was suspended. */
const maxPauseMs = checkIntervalMs + 2_000;
/** How long a change must last before it is reported. */
const settleMs = 4_000;
/** The same for the links between boxes, which a restart or an election breaks for a moment. */
const linkSettleMs = 15_000;
const linkTopics: ReadonlySet<FindingTopic> = new Set(["box", "cluster", "voters", "terminal"]);
/** How long the effects of a cause may outlast it, until printers and servers have been asked again. */
const afterEffectMs = 120_000;
/** What any short outage of the network causes, such as the restart of a switch. */
const effectsOfOutage: FindingSet = ["printer-unreachable", "device-absent", "copier-silent"];
/** A finding that begins this long after its possible cause is news, or has another. */
const causeWindowMs = 600_000;

/** Watches this box's findings, and reports each incident when it starts and when it ends. */
export function watchIncidents(context: DiagnosisContext): { stop(): Promise<void> } {
  const reporter = new IncidentReporter(context);
  const task = runEvery(
    checkIntervalMs,
    "incidents",
    async () => void ((await reporter.report()) && scheduleRecheck()),
    context,
  );
  let cancel = (): void => undefined;
  const scheduleRecheck = (): void => {
    cancel();
    cancel = context.clock.after(settleMs, () => void task.runNow());
  };
  const unfollow = [context.printers.follow(scheduleRecheck), context.cutOff.follow(scheduleRecheck)];
  return {
    stop: async () => {
      for (const each of unfollow) each();
      await task.stop();
      cancel();
    },
  };
}

/** What there is to report, by the incident's id and the kind of change. */
type Changes = Map<string, () => Promise<unknown>>;

export class IncidentReporter {
  readonly #context: DiagnosisContext;
  readonly #startedAt: number;
  /** When each change was first noticed, by the monotonic clock. */
  readonly #pendingSince = new Map<string, number>();
  #reportedAt = Number.NEGATIVE_INFINITY;
  /** The open incidents whose finding this box has had since it started. */
  readonly #seen = new Set<string>();
  /** By the monotonic clock: when each finding began, when it last had another cause, and the last cut. */
  #beganAt = new Map<string, number>();
  readonly #explainedAt = new Map<string, number>();
  #cutOffAt = Number.NEGATIVE_INFINITY;

  constructor(context: DiagnosisContext) {
    this.#context = context;
    this.#startedAt = context.clock.monotonic();
  }

  /** Reports the changes that have lasted. Returns whether others are still pending. */
  async report(): Promise<boolean> {
    const { accounting, clock, mailer } = this.#context;
    // Without a mail server or another box, nobody would receive the reports.
    if (!mailer.isSetUp && accounting.query({ name: "boxes" }).length < 2) return false;
    // After a suspension, such as a paused virtual machine, a problem may have gone and come back unseen.
    // So the wait before it is mailed starts again.
    if (clock.monotonic() - this.#reportedAt > maxPauseMs) this.#pendingSince.clear();
    return this.#reportLasting().finally(() => (this.#reportedAt = clock.monotonic()));
  }

  async #reportLasting(): Promise<boolean> {
    const { clock } = this.#context;
    const changes = await this.#listChanges();
    for (const key of this.#pendingSince.keys()) if (!changes.has(key)) this.#pendingSince.delete(key);
    let isPending = false;
    for (const [key, report] of changes) {
      const since = this.#pendingSince.get(key) ?? clock.monotonic();
      this.#pendingSince.set(key, since);
      if (clock.monotonic() - since < (linkTopics.has(topicOf(key)) ? linkSettleMs : settleMs))
        isPending = true;
      else await report();
    }
    return isPending;
  }

  async #listChanges(): Promise<Changes> {
    const context = this.#context;
    const { cutOffSince } = context.cluster.contact();
    if (cutOffSince === undefined) await dropUnsentOutageMail(context);
    else this.#cutOffAt = context.clock.monotonic();
    const mailed = await readMailedOutage(context);
    const changes: Changes = cutOffSince === undefined ? await this.#compareWithRecords() : new Map();
    if (cutOffSince !== undefined && mailed === undefined && !isCutOffByUpdate(context))
      changes.set("box-cut-off began", () => mailOutage(context, cutOffSince));
    if (cutOffSince === undefined && mailed !== undefined)
      changes.set("box-cut-off solved", () => mailEndOfOutage(context, mailed));
    return changes;
  }

  async #compareWithRecords(): Promise<Changes> {
    const context = this.#context;
    const { accounting, box, clock } = context;
    const status = await context.status();
    const { findings, urgent } = await collectFindings(context);
    this.#noteCauses(findings);
    const recorded = Object.entries(accounting.query({ name: "incidents" }));
    const mine = new Map(recorded.filter(([, { boxes }]) => boxes?.includes(box)));
    const command = { name: "report-incident", by: { kind: "box", name: box }, box } as const;
    const changes: Changes = new Map();
    for (const id of this.#seen) if (!mine.has(id)) this.#seen.delete(id);
    for (const [incident, texts] of urgent) {
      this.#seen.add(incident);
      if (this.#explainedAt.has(incident)) continue;
      const record = mine.get(incident);
      if (!record || isIncidentMailDue(record, clock.now()))
        changes.set(`${incident} began`, () => accounting.execute({ ...command, incident, texts }));
    }
    const evidence = { context, status, findings, uptimeMs: clock.monotonic() - this.#startedAt };
    for await (const [incident, { since }] of inTurns(mine)) {
      if (urgent.has(incident)) continue;
      const ending = judgeEnding(incident, { ...evidence, since, wasSeen: this.#seen.has(incident) });
      if (ending === "open") continue;
      const hasSuccessor = [...mine].some(
        ([other, later]) => later.isMailed && later.since > since && isSameProblem(other, incident),
      );
      if (ending === "unsolved" || hasSuccessor)
        changes.set(`${incident} unsolved`, () =>
          accounting.execute({ ...command, incident, isUnsolved: true }),
        );
      else changes.set(`${incident} solved`, () => accounting.execute({ ...command, incident }));
    }
    return changes;
  }

  #noteCauses(findings: readonly FindingView[]): void {
    const now = this.#context.clock.monotonic();
    const before = this.#beganAt;
    const beganAt = (finding: FindingView): number => before.get(identifyFinding(finding)) ?? now;
    this.#beganAt = new Map(findings.map((finding) => [identifyFinding(finding), beganAt(finding)]));
    for (const finding of findings.filter(isIncident)) {
      const id = identifyFinding(finding);
      const canCause = (other: FindingView): boolean => beganAt(finding) - beganAt(other) < causeWindowMs;
      if (hasOtherCause(this.#context, finding, findings, canCause)) this.#explainedAt.set(id, now);
      // The box cannot see such an outage, so it waits as long as the effects of one would last.
      else if (!before.has(id) && isAmong(finding.code, effectsOfOutage)) this.#explainedAt.set(id, now);
      // A cut explains only what is new after it, or a link that keeps failing would hold back every mail.
      // Clocks that differ are new after every cut, since only a link shows them.
      else if (!before.has(id) && finding.code !== "clocks-differ")
        this.#explainedAt.set(id, Math.max(this.#cutOffAt, this.#explainedAt.get(id) ?? this.#cutOffAt));
    }
    for (const [id, at] of this.#explainedAt) if (now - at >= afterEffectMs) this.#explainedAt.delete(id);
  }
}

/** Whether two incidents are stages of one problem, of which only the last is announced as solved. */
function isSameProblem(id: string, otherId: string): boolean {
  const [one, other] = [parseFindingId(id), parseFindingId(otherId)];
  const topic = topicOf(one.code);
  const isOneThing = one.subject !== undefined || topic === "certificate" || topic === "backup";
  return isOneThing && topic === topicOf(other.code) && one.subject === other.subject;
}

/** Returns what this box finds, and the texts of its incidents in all languages. */
async function collectFindings(context: DiagnosisContext) {
  const urgent = new Map<string, IncidentTexts>();
  // In a cluster, the update for all boxes reports the one at which it failed.
  const isAlone = context.accounting.query({ name: "boxes" }).filter(({ removed }) => !removed).length < 2;
  let findings: readonly FindingView[] = [];
  for (const language of languages) {
    const own = (await checkBox(context, language)).map((each) => nameThisBox(context, each, language));
    findings = [...(await checkSite(context, language)), ...own];
    for (const finding of findings) {
      const { code, subject, sentence } = finding;
      if (!isIncident(finding) && !(isAlone && code === "update-failed")) continue;
      const lost = code === "box-silent" ? listLostTogether(context, subject) : [];
      const all =
        lost.length > 1 && say(language, "findings.outage.silent", { names: nameBoxes(context, lost) });
      const remedy = [all, explainFinding(language, finding)].filter(Boolean).join(" ");
      const id = identifyFinding(finding);
      urgent.set(id, { ...urgent.get(id), [language]: { sentence, remedy } });
    }
    if (urgent.size === 0) break;
  }
  return { findings, urgent };
}

/** Another box may send the mail, so it names this one, unless it is about a printer or names boxes. */
function nameThisBox(context: DiagnosisContext, finding: FindingView, language: Language): FindingView {
  const { code, sentence } = finding;
  if (
    isAmong(code, ["printer-*", "box-*", "clocks-*"]) ||
    context.accounting.query({ name: "boxes" }).length < 2
  )
    return finding;
  return {
    ...finding,
    sentence: say(language, "findings.at", { names: nameBoxes(context, [context.box]), sentence }),
  };
}
