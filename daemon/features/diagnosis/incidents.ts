// Records this box's urgent problems as incidents. The notifications feature then reports them by mail.
import { type Incident, type IncidentTexts, isIncidentMailDue } from "../../domain/reports/mail-queue.ts";
import { runEvery } from "../../runtime/periodic-tasks.ts";
import { languages, say } from "../../words/index.ts";
import { listUrgentFindings } from "./findings.ts";
import type { DiagnosisContext } from "./service.ts";

const checkIntervalMs = 30_000;
const settleMs = 4_000;

/**
 * Checks whether a problem that the box reports (a finding) is only an unfinished setup step. Such steps are
 * shown on the console's home page and do not count as incidents.
 */
const isSetupStep = (code: string): boolean =>
  /^(no-|price-missing|queue-|printer-(never-asked|uncalibrated)|codes-|settings-)/.test(code);

/** Watches this box's findings, and reports each incident when it starts and when it is resolved. */
export function watchIncidents(context: DiagnosisContext): { stop(): Promise<void> } {
  const pendingSince = new Map<string, number>();
  const task = runEvery(
    checkIntervalMs,
    "incidents",
    async () => void ((await reportIncidents(context, pendingSince)) && scheduleRecheck()),
    context,
  );
  let cancel = (): void => undefined;
  const scheduleRecheck = (): void => {
    cancel();
    cancel = context.clock.after(settleMs, () => void task.runNow());
  };
  const unfollow = context.printers.follow(scheduleRecheck);
  return {
    stop: async () => {
      unfollow();
      cancel();
      await task.stop();
    },
  };
}

/**
 * Reports incidents that started or ended, once the change has lasted `settleMs`. `pendingSince` holds when
 * each change was first noticed. Returns whether any change is still pending.
 */
export async function reportIncidents(
  context: DiagnosisContext,
  pendingSince: Map<string, number>,
): Promise<boolean> {
  const { accounting, box, clock } = context;
  // Without a mail server or another box, nobody would receive the reports.
  if (!context.mailer.isSetUp && accounting.query({ name: "boxes" }).length < 2) return false;
  const current = await collectIncidents(context);
  const recorded = accounting.query({ name: "incidents" });
  const isMine = (incident: Incident | undefined): boolean => incident?.boxes?.includes(box) ?? false;
  const changed = [
    ...[...current]
      .filter(([id]) => !isMine(recorded[id]) || isIncidentMailDue(recorded[id] as Incident, clock.now()))
      .map(([id, texts]) => ({ id, texts })),
    ...Object.keys(recorded).flatMap((id) => (isMine(recorded[id]) && !current.has(id) ? [{ id }] : [])),
  ];
  for (const id of pendingSince.keys()) if (!changed.some((each) => each.id === id)) pendingSince.delete(id);
  for (const { id, ...texts } of changed) {
    const since = pendingSince.get(id) ?? clock.monotonic();
    pendingSince.set(id, since);
    if (clock.monotonic() - since < settleMs) continue;
    await accounting.execute({
      name: "report-incident",
      by: { kind: "box", name: box },
      box,
      incident: id,
      ...texts,
    });
    pendingSince.delete(id);
  }
  return pendingSince.size > 0;
}

async function collectIncidents(context: DiagnosisContext): Promise<ReadonlyMap<string, IncidentTexts>> {
  const status = await context.status();
  const found = new Map<string, Record<string, { sentence: string; remedy: string }>>();
  for (const language of languages) {
    for (const { level, code, subject = "", sentence, remedy } of await listUrgentFindings(
      context,
      status,
      language,
    )) {
      if (level !== "needs" || isSetupStep(code)) continue;
      const id = `${code} ${subject}`.trim();
      found.set(id, { ...found.get(id), [language]: { sentence, remedy } });
    }
    for (const { name, state } of (await context.cluster.view(language)).boxes) {
      if (state !== "silent") continue;
      const id = `box-silent ${name}`;
      const texts = {
        sentence: say(language, "mail.incident.silent", { name }),
        remedy: say(language, "mail.incident.silent.remedy"),
      };
      found.set(id, { ...found.get(id), [language]: texts });
    }
  }
  return found;
}
