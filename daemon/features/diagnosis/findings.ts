// The one list of findings: those of the site, of this box and of every other box. The console, the command line
// and the metrics all read it. The checks are listed in `checks.ts`.
import type { BoxRecord } from "#domain/boxes/box.ts";
import { defined } from "#domain/defined.ts";
import { minuteMs } from "#domain/time-units.ts";
import { toFullLanguage } from "#words/index.ts";
import { type Language, say } from "#words/say.ts";
import { checkBox, checkSite, searchForAdvice, toFindingViews } from "./checks.ts";
import { nameBoxes } from "./findings/cluster.ts";
import { identifyFinding, parseFindingId } from "./findings/finding.ts";
import { sortByGravity } from "./gravity.ts";
import { listBoxesToAsk } from "./other-boxes.ts";
import type { FindingView } from "./routes/status.ts";
import type { DiagnosisContext } from "./service.ts";

/** A site with more of any of these is large. */
const smallSite = { people: 2_000, printers: 50, otherBoxes: 10 };
/** On a large site, pages and monitors that poll get results of up to this age. */
export const largeSiteCacheMs = minuteMs;

export const isLargeSite = ({ accounting, printers, cluster }: DiagnosisContext): boolean =>
  accounting.query({ name: "user-count" }) > smallSite.people ||
  printers.conditions().length > smallSite.printers ||
  cluster.contact().answering.length > smallSite.otherBoxes;

type Age = "fresh" | "recent";

/** Lists everything that needs an administrator's attention, the gravest first, in the reader's language. */
export async function listFindings(
  context: DiagnosisContext,
  language: Language,
  age: Age = "fresh",
): Promise<FindingView[]> {
  const parts = [readPart(context, language, age, "checks"), readPart(context, language, age, "advice")];
  return sortByGravity((await Promise.all(parts)).flat());
}

/** Like {@link listFindings}, but spares the search for advice where its result cannot change a headline. */
export async function listHeadlineFindings(
  context: DiagnosisContext,
  language: Language,
  age: Age = "recent",
): Promise<readonly FindingView[]> {
  const found = await readPart(context, language, age, "checks");
  return found.length > 0 ? found : readPart(context, language, age, "advice");
}

function readPart(
  context: DiagnosisContext,
  language: Language,
  age: Age,
  part: "checks" | "advice",
): Promise<readonly FindingView[]> {
  const { recentFindings, cluster, clock } = context;
  const read = () => (part === "checks" ? checkAllBoxes : searchForAdvice)(context, language);
  if (!isLargeSite(context)) return read();
  // The key makes a box that goes silent show at once.
  const { answering, mayFail, cutOffSince } = cluster.contact();
  const key = [part, language, answering.length, mayFail, cutOffSince === undefined].join();
  return recentFindings.get(clock, key, age === "recent" ? largeSiteCacheMs : 0, read);
}

async function checkAllBoxes(context: DiagnosisContext, language: Language): Promise<FindingView[]> {
  const [site, own, ...others] = await Promise.all([
    checkSite(context, language),
    checkBox(context, language),
    ...listBoxesToAsk(context).map((box) => askBox(context, box, language)),
  ]);
  const isAlone = context.accounting.query({ name: "boxes" }).length < 2;
  if (isAlone) return [...site, ...own];
  const all = [...site, ...own.map((each) => ({ ...each, boxes: [context.box] })), ...others.flat()];
  return [...Map.groupBy(all, identifyFinding).values()].flatMap((alike) =>
    mergeAlike(context, alike, language),
  );
}

/** Says once what several boxes found, in the words of the first that found it urgent. */
function mergeAlike(
  context: DiagnosisContext,
  alike: readonly FindingView[],
  language: Language,
): FindingView[] {
  const urgent = alike.filter(({ level }) => level === "needs");
  const worst = urgent.length > 0 ? urgent : alike;
  const speaker = worst[0]?.boxes?.[0];
  const said = worst.filter(({ boxes }) => boxes?.[0] === speaker);
  if (speaker === undefined) return said;
  const boxes = [...new Set(worst.flatMap((each) => each.boxes ?? []))].sort();
  return said.map((finding) => ({
    ...finding,
    boxes,
    sentence:
      speaker === context.box
        ? finding.sentence
        : say(language, "findings.at", { names: nameBoxes(context, boxes), sentence: finding.sentence }),
  }));
}

/** For a box that gives no findings, lists the incidents that it has open. */
async function askBox(
  context: DiagnosisContext,
  { id, name }: BoxRecord,
  language: Language,
): Promise<FindingView[]> {
  const report = await context.otherBoxes.fetchReport(id, toFullLanguage(language));
  if (report) return report.findings.map((each) => ({ ...each, boxes: [id] }));
  const open = Object.entries(context.accounting.query({ name: "incidents" })).flatMap(
    ([incident, { boxes, texts }]): FindingView[] => {
      const { code, subject } = parseFindingId(incident);
      const text = boxes.includes(id) ? texts[toFullLanguage(language)] : undefined;
      return text ? [{ level: "needs", code, ...defined({ subject }), ...text, boxes: [id] }] : [];
    },
  );
  const unchecked = { level: "advice", code: "box-unchecked", subject: name, facts: { name } } as const;
  return [...open, ...toFindingViews(context, [unchecked], language)];
}
