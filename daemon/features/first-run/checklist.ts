// Works out which first steps are done, and which groups the first run creates.

import type { Core } from "#core.ts";
import { kindOf, vocabularyOf } from "#domain/boxes/establishment.ts";
import { type FirstStep, firstStepsOf } from "#domain/boxes/first-steps.ts";
import { isOnOwnDisk } from "#domain/boxes/nightly-backup.ts";
import { placeKinds } from "#domain/boxes/place-kind.ts";
import { isContractOffered } from "#domain/money/payment.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import { controlOf } from "#domain/printers/copier.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { listTerminalParts } from "#settings/terminal-boxes.ts";
import { type Language, languages, sayAt } from "#words/index.ts";
import { placeCharges } from "#words/place-usage.ts";
import type { FirstStepView, SchoolView } from "./routes/first-run.ts";
import type { FirstRunContext } from "./service.ts";

export async function listFirstSteps(context: FirstRunContext): Promise<FirstStepView[]> {
  const { accounting, books, mailer, config } = context;
  const { jobs } = await books.endedJobs({ limit: recentJobs });
  const untried = accounting
    .query({ name: "copiers" })
    .find((copier) => copier.interface === "counters" && controlOf(copier) === "none");
  const isDone: Readonly<Record<FirstStep, boolean>> = {
    place: accounting.query({ name: "establishment" })?.name !== undefined,
    printer: accounting.query({ name: "printers" }).length > 0,
    terminal: !untried && hasEquippedTerminal(context),
    prices: !placeCharges() || (accounting.query({ name: "prices" }).length > 0 && !lacksPayer(context)),
    // The first administrator is a user too.
    person: accounting.query({ name: "user-count" }) > 1,
    payment:
      accounting.query({ name: "tills" }).length + accounting.query({ name: "payment-contracts" }).length >
        0 || accounting.query({ name: "has-voucher-batches" }),
    patrons: config.library.url !== undefined,
    photocopy: await canVisitorsPhotocopy(context),
    mail: mailer.isSetUp,
    backup: hasCopiesElsewhere(context),
    ready: jobs.length === recentJobs || jobs.some(({ impressions }) => (impressions ?? 0) > 0),
  };
  const declined = accounting.query({ name: "declined-steps" });
  return firstStepsOf(kindOf(accounting.query({ name: "establishment" })), placeCharges()).map((step) => ({
    step,
    state: isDone[step] ? "done" : declined.includes(step) ? "declined" : "waiting",
    ...(step === "terminal" && untried && { copier: untried.title ?? untried.name }),
  }));
}

/** A backup by hand does not count, because the box cannot see where it is kept or whether another will follow. */
function hasCopiesElsewhere({ accounting }: Core): boolean {
  const plan = accounting.query({ name: "nightly-backup" });
  if (plan && !isOnOwnDisk(plan) && plan.files.length > 0) return true;
  return (
    accounting.query({ name: "boxes" }).filter(({ removed, awaited }) => !removed && !awaited).length > 1
  );
}

function hasEquippedTerminal(core: Core): boolean {
  const equipped = listTerminalParts(core).flatMap(({ kind, terminal }) =>
    kind === "devices" ? terminal : [],
  );
  return core.accounting
    .query({ name: "terminals" })
    .some(
      ({ name }) =>
        equipped.includes(name) || core.accounting.query({ name: "screens", terminal: name }).length > 0,
    );
}

/** Looks for a copier that locks, with a screen and a way to pay. Another box's devices are known by their till. */
async function canVisitorsPhotocopy(context: FirstRunContext): Promise<boolean> {
  const { accounting, config, box } = context;
  const copiers = accounting
    .query({ name: "copiers" })
    .filter((copier) => copier.interface === "coin-box" && controlOf(copier) === "locked")
    .filter(({ terminal }) => terminal && accounting.query({ name: "screens", terminal }).length > 0);
  if (!config.visits.open || copiers.length === 0) return false;
  if (accounting.query({ name: "payment-contracts" }).some(isContractOffered)) return true;
  const devices = (await context.status()).devices.filter(
    ({ kind }) => kind === "cash" || kind === "card-terminal",
  );
  return copiers.some((copier) =>
    copier.box === box
      ? devices.some(({ name }) => name.startsWith(`${copier.terminal}/`))
      : accounting.query({ name: "tills" }).some(({ till }) => till.automatic && till.box === copier.box),
  );
}

/** A site with this many finished jobs counts as in use, even if none of the latest ones printed. */
const recentJobs = 50;

/** Whether a group that was said to hold staff, or pupils, has people but no payer yet. */
function lacksPayer({ accounting }: Core): boolean {
  const paid = accounting.query({ name: "payers" }).map(({ owner }) => owner.name);
  return accounting
    .query({ name: "units", kind: "group" })
    .some(
      ({ unit: { name, audience = "others" }, members }) =>
        audience !== "others" && members > 0 && !includesGroup(paid, name),
    );
}

/**
 * Describes the groups of pupils, of staff and of classes without colour: those that the place has marked, and an
 * unmarked one with the name that the first run gives in any language and at any kind of place.
 * One that does not exist yet is named in the reader's language.
 */
export function describeSchool({ accounting }: Core, language: Language): SchoolView {
  const known = accounting.query({ name: "units", kind: "group" });
  const place = accounting.query({ name: "establishment" });
  const vocabulary = vocabularyOf(place);
  const vocabularies = place?.kind ? [vocabulary, ...placeKinds] : [vocabulary];
  const describe = (kind: keyof SchoolView) => {
    const names = vocabularies.flatMap((words) =>
      [language, ...languages].map((each) => sayAt(words, each, `first-run.group.${kind}`)),
    );
    const named = names.flatMap((name) =>
      known.filter(
        ({ unit }) => (unit.audience ?? kind) === kind && foldForSearch(unit.name) === foldForSearch(name),
      ),
    );
    const all = [...new Set([...named.slice(0, 1), ...known.filter(({ unit }) => unit.audience === kind)])];
    const groups = all.filter(({ members }) => members > 0).map(({ unit }) => unit.name);
    const departments = groups.flatMap((group) => accounting.query({ name: "departments-of-group", group }));
    return {
      group: groups[0] ?? all[0]?.unit.name ?? sayAt(vocabulary, language, `first-run.group.${kind}`),
      groups,
      departments: [...new Set(departments)],
    };
  };
  return { pupils: describe("pupils"), staff: describe("staff"), noColor: describe("noColor") };
}
