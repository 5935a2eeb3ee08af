// Records the urgent findings of this box as incidents, which the notifications then mail.
import { type Incident, type IncidentTexts, isDue } from "../../domain/mail-order.ts";
import { every } from "../../runtime/schedule.ts";
import { languages, say } from "../../words/index.ts";
import { urgentFindings } from "./findings.ts";
import type { SystemContext } from "./service.ts";

const lookEveryMs = 30_000;
const settleMs = 4_000;

/** Says whether a finding is a step of setting up a box: the administrator reads those on the first page. */
const isSetUp = (code: string): boolean =>
  /^(no-|price-missing|queue-|printer-(never-asked|uncalibrated)|codes-|settings-)/.test(code);

/** Reports what this box finds wrong, and what is right again. */
export function watchIncidents(deps: SystemContext): { stop(): Promise<void> } {
  const seen = new Map<string, number>();
  const task = every(
    lookEveryMs,
    "incidents",
    async () => void ((await reportIncidents(deps, seen)) && again()),
    deps,
  );
  let cancel = (): void => undefined;
  const again = (): void => {
    cancel();
    cancel = deps.clock.after(settleMs, () => void task.runNow());
  };
  const unfollow = deps.printers.follow(again);
  return {
    stop: async () => {
      unfollow();
      cancel();
      await task.stop();
    },
  };
}

/** `seen`: changes that were seen before, and when; one that lasts is reported. Answers whether there are some to look at again. */
export async function reportIncidents(deps: SystemContext, seen: Map<string, number>): Promise<boolean> {
  const { accounting, box, clock } = deps;
  // Without a mail server and without other boxes the reports would reach no reader.
  if (!deps.mailer.isSetUp && accounting.query({ name: "boxes" }).length < 2) return false;
  const now = await incidentsOf(deps);
  const known = accounting.query({ name: "incidents" });
  const isMine = (incident: Incident | undefined): boolean => incident?.boxes?.includes(box) ?? false;
  const changed = [
    ...[...now]
      .filter(([id]) => !isMine(known[id]) || isDue(known[id] as Incident, clock.now()))
      .map(([id, texts]) => ({ id, texts })),
    ...Object.keys(known).flatMap((id) => (isMine(known[id]) && !now.has(id) ? [{ id }] : [])),
  ];
  for (const id of seen.keys()) if (!changed.some((each) => each.id === id)) seen.delete(id);
  for (const { id, ...texts } of changed) {
    const since = seen.get(id) ?? clock.monotonic();
    seen.set(id, since);
    if (clock.monotonic() - since < settleMs) continue;
    await accounting.execute({
      name: "report-incident",
      by: { kind: "box", name: box },
      box,
      incident: id,
      ...texts,
    });
    seen.delete(id);
  }
  return seen.size > 0;
}

async function incidentsOf(deps: SystemContext): Promise<ReadonlyMap<string, IncidentTexts>> {
  const status = await deps.status();
  const found = new Map<string, Record<string, { sentence: string; remedy: string }>>();
  for (const language of languages) {
    for (const { level, code, subject = "", sentence, remedy } of urgentFindings(deps, status, language)) {
      if (level !== "needs" || isSetUp(code)) continue;
      const id = `${code} ${subject}`.trim();
      found.set(id, { ...found.get(id), [language]: { sentence, remedy } });
    }
    for (const { name, state } of (await deps.cluster.view(language)).boxes) {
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
