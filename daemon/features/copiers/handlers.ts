// Copiers beside terminals.
import type { CodedPerson } from "./codes/contract.ts";
import { type CounterFile, readCounterFile } from "./codes/counters.ts";
import { copierCodeOf, giveCopierCodes } from "../../printing/printers/copier-codes.ts";
import { codeMakerNamed } from "./codes/registry.ts";
import type { CopierPoint } from "./copier-point.ts";
import { featuresOf } from "./counts.ts";
import { wirings } from "./meters/coin-box.ts";
import { copierProfiles, findProfile, supportOf } from "./profiles.ts";
import { tryCopier, withPart } from "./trial.ts";
import { controlOf, type Copier } from "../../domain/copier.ts";
import { defined } from "../../domain/defined.ts";
import type { CopierName, UserId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import { readSheetApart } from "../../runtime/sheets/sheet-reader.ts";
import { csvCell } from "../../runtime/sheets/csv-cell.ts";
import { fullCopierTrialFrom } from "../../state/levels.ts";
import { say } from "../../words/index.ts";
import type { CopierView, routes } from "./routes.ts";
import type { Handlers } from "../../http/handler.ts";
import type { CopiersContext } from "./service.ts";

/** Time limit for a machine to say who made it, and which counters it has. */
const answerMs = 15_000;
/** Codes that a refusal names. */
const maxNamedCodes = 5;
const learntAtOnce = 1_000;

export const handlers: Handlers<typeof routes, CopiersContext> = {
  "GET /api/v1/copiers": (deps, { language }) => ({
    copiers: deps.accounting.ask({ name: "copiers" }).map((copier) => copierView(deps, copier)),
    profiles: copierProfiles.map(({ title, ...profile }) => {
      const wiring = wirings.find(({ name }) => name === profile.name);
      return {
        ...profile,
        title: wiring ? say(language, `copier.wiring.${wiring.name}`) : (title ?? profile.name),
      };
    }),
    boxes: deps.accounting
      .ask({ name: "boxes" })
      .flatMap(({ id, name, removed }) => (removed ? [] : [{ id, name, here: id === deps.box }])),
  }),

  "PUT /api/v1/copiers/{copier}": async (deps, { params, body: { version, ...change }, by }) => {
    const profile = chosenProfile(deps, params.copier, change);
    if (typeof profile === "object") return profile;
    const copier = { name: params.copier, ...change, ...defined({ profile }) } as Copier;
    const set = await deps.accounting.propose({ name: "set-copier", by, copier, ...defined({ version }) });
    return isRefusal(set) ? set : copierView(deps, set);
  },

  "DELETE /api/v1/copiers/{copier}": ({ accounting }, { params: { copier }, by }) =>
    accounting.propose({ name: "remove-copier", by, copier }),

  "POST /api/v1/copiers/proposal": async ({ copiers, clock }, { body }) => {
    try {
      const { name, title } = await copiers.propose(body.address, clock.timeout(answerMs));
      return { profile: name, title };
    } catch {
      return refuse("copier-silent", { name: body.address });
    }
  },

  "POST /api/v1/copiers/{copier}/trial": (deps, { params, body, by, signal }) =>
    withPoint(deps, params.copier, async (copier, point) => {
      const { part, made } = body;
      const title = copier.title ?? copier.name;
      if (part !== "counted" && part !== "stopped") {
        if (deps.accounting.ask({ name: "level" }) < fullCopierTrialFrom) return refuse("upgrade-under-way");
        if (!copier.trial) return refuse("copier-trial-first");
      }
      const trial = await point
        .trial((meter) => tryCopier(meter, { part, made, clock: deps.clock, signal }))
        .catch(() => refuse("copier-silent", { name: title }));
      if (trial === undefined) return refuse("copier-not-counted", { name: title });
      if (isRefusal(trial)) return trial;
      const kept = withPart(copier.trial, part, trial);
      const set = await deps.accounting.propose({
        name: "set-copier",
        by,
        copier: { name: copier.name, trial: kept },
      });
      return isRefusal(set) ? set : copierView(deps, set);
    }),

  "GET /api/v1/copiers/{copier}/codes": (deps, { params, by }) =>
    withPoint(deps, params.copier, async (copier, point) => {
      const people: CodedUser[] = [];
      for await (const users of everyUser(deps)) {
        const listed = users.filter((user) => mayCopy(deps, copier, user));
        const lacking = listed.flatMap(({ id }) => (copierCodeOf(deps, id) ? [] : [id]));
        const refusal = await giveCopierCodes(deps, lacking, by);
        if (refusal) return refusal;
        people.push(...withCodes(deps, listed));
      }
      await point.listCodes(people.map(({ user }) => user));
      const lines = codeMakerNamed(copier.profile)
        .list(people)
        .map((cells) => `${cells.map(csvCell).join(",")}\r\n`);
      return {
        name: `${copier.name}-codes.csv`,
        type: "text/csv; charset=utf-8",
        body: Buffer.from(lines.join("")),
      };
    }),

  "POST /api/v1/copiers/{copier}/codes": (deps, { params, query, document, by }) =>
    withPoint(deps, params.copier, async (copier, point) => {
      const rows = await readSheetApart(document, deps.clock);
      if (typeof rows === "string") return refuse("bad-input", { field: "file", detail: `list-${rows}` });
      const maker = codeMakerNamed(copier.profile);
      const file = readCounterFile(
        rows.map(({ cells }) => cells),
        maker,
      );
      if (!file || file.rows.length === 0)
        return refuse("bad-input", { field: "file", detail: "no-counters" });
      // Also of people who have left or may copy no longer: their pages were made.
      const owners = new Map<string, UserId>();
      for await (const users of everyUser(deps))
        for (const person of withCodes(deps, users)) owners.set(maker.keyOf(person), person.user);
      const owned = file.rows.map((row) => ({ ...row, ...defined({ user: owners.get(row.code) }) }));
      const unknown = owned.flatMap(({ code, user }) => (user === undefined ? [code] : []));
      const people = owned.length - unknown.length;
      if (people === 0)
        return refuse("copier-codes-unknown", { codes: unknown.slice(0, maxNamedCodes).join(", ") });
      const outcome = await point.readCodes({ rows: owned, ...defined({ reset: query.reset }) });
      if (outcome === "backwards") return refuse("copier-codes-lower");
      if (outcome === "other") return refuse("copier-codes-other");
      if (outcome === "repeat") return { people, pages: 0, unknown, repeat: true as const };
      await learnFromFile(deps, copier, file, by);
      return { people, pages: outcome, unknown, ...unreadParts(file) };
    }),

  "GET /api/v1/me/copier-code": (deps, { me }) => {
    const own = copierCodeOf(deps, me.id);
    if (!own) return {};
    const { code, id, pin } = own;
    const there = deps.accounting
      .ask({ name: "copiers" })
      .flatMap((copier) => (copier.interface === "codes" ? [codeMakerNamed(copier.profile)] : []));
    return defined({
      code: there.some(({ asksPin }) => !asksPin) ? code : undefined,
      department: there.some(({ asksPin }) => asksPin) ? { id, pin } : undefined,
    });
  },

  "POST /api/v1/kiosk/copies": ({ copiers }, { terminal, body }) => {
    const panel = copiers.panel(terminal);
    if (!panel) return refuse("no-such-thing", { kind: "copier", name: terminal });
    return panel.press(body.function, body.pages) ?? { done: true };
  },
};

/** Name of the profile that a change chooses, also by a brand that shares it. undefined: the change leaves it as it is given. */
function chosenProfile(
  { accounting }: CopiersContext,
  name: CopierName,
  change: Partial<Pick<Copier, "interface" | "profile">>,
): string | Refusal | undefined {
  const before = accounting.ask({ name: "copiers" }).find((each) => each.name === name);
  const way = change.interface ?? before?.interface ?? "none";
  if (!change.profile || change.profile === before?.profile || way === "none") return undefined;
  const names = copierProfiles.flatMap((profile) => (profile.interface === way ? [profile.name] : []));
  return (
    findProfile(way, change.profile)?.name ?? refuse("copier-profile-unknown", { profiles: names.join(", ") })
  );
}

/** Counters by people's codes show that the copier asks for them, so no trial copies are needed. Their columns show what it counts. */
async function learnFromFile(
  { accounting, clock, box, log }: CopiersContext,
  copier: Copier,
  { rows }: CounterFile,
  by: Actor,
): Promise<void> {
  const { name } = copier;
  const trial = { at: clock.now(), made: 0, counted: 0 };
  const saved = copier.trial
    ? copier
    : await accounting.propose({ name: "set-copier", by, copier: { name, trial } });
  const found = { features: featuresOf(rows[0]?.counts ?? {}) };
  if (isRefusal(saved) || JSON.stringify(found) === JSON.stringify(saved.found)) return;
  // The file's pages are booked whether this succeeds or not. The next file reports the counters again.
  await accounting
    .propose({
      name: "report-copier",
      by: { kind: "box", name: box },
      copier: name,
      version: saved.version ?? 1,
      found,
    })
    .catch((error: unknown) => log.warn("a copier's counters were not recorded", { copier: name, error }));
}

const unreadParts = ({ unreadColumns, unreadCodes }: CounterFile): Partial<Omit<CounterFile, "rows">> =>
  Object.fromEntries(Object.entries({ unreadColumns, unreadCodes }).filter(([, list]) => list.length > 0));

function copierView({ copiers }: Pick<CopiersContext, "copiers">, record: Copier): CopierView {
  const { version = 1, movedAt: _own, found, ...copier } = record;
  const point = copiers.point(copier.name);
  return {
    ...copier,
    ...supportOf(record),
    countersFound: found !== undefined,
    control: controlOf(copier),
    ...defined({
      betterProfile: found?.betterProfile,
      silentSince: point?.silentSince,
      alarm: point?.record.alarm,
    }),
    version,
  };
}

/** Only the box beside a copier has its counters. */
async function withPoint<T>(
  { accounting, copiers }: CopiersContext,
  name: CopierName,
  act: (copier: Copier, point: CopierPoint) => Promise<T | Refusal>,
): Promise<T | Refusal> {
  const copier = accounting.ask({ name: "copiers" }).find((each) => each.name === name);
  if (!copier) return refuse("no-such-thing", { kind: "copier", name });
  const point = await copiers.running(name);
  if (point) return act(copier, point);
  const box = copier.box && accounting.ask({ name: "box", id: copier.box });
  return refuse("copier-elsewhere", { name: copier.title ?? name, box: box ? box.name : "" });
}

/** All users, some at a time, whatever the caller's scope. */
async function* everyUser({ accounting, clock }: CopiersContext): AsyncIterable<readonly User[]> {
  for (let after: UserId | undefined; ; await clock.sleep(0)) {
    const users = accounting.ask({ name: "users-after", limit: learntAtOnce, ...defined({ after }) });
    yield users;
    after = users.at(-1)?.id;
    if (users.length < learntAtOnce) return;
  }
}

/** Says whether a user may copy there, and the caller may see them. */
const mayCopy = ({ accounting }: CopiersContext, copier: Copier, { id }: User): boolean =>
  accounting.ask({ name: "user", id }) !== undefined &&
  accounting.ask({ name: "copier-terms", copier: copier.name, user: id })?.functions.includes("copy") ===
    true;

type CodedUser = CodedPerson & { readonly user: UserId };

const withCodes = (deps: CopiersContext, users: readonly User[]): readonly CodedUser[] =>
  users.flatMap(({ id: user, login, name }) => {
    const code = copierCodeOf(deps, user);
    return code ? [{ ...code, user, login, name }] : [];
  });
