// Looks up the names by which people are shown.

import type { Core } from "#core.ts";
import { type Actor, bareLoginOf, isPerson } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { addFacts, isRefusedAs } from "#domain/refusal.ts";
import { nameActor } from "#words/actors.ts";
import { type Reader, staffObstacleSentences, staffSentence } from "#words/problems/staff-sentence.ts";
import { type Language, say } from "#words/say.ts";
import { type Problem, refusalProblem, type WholeRefusal } from "./error-responses.ts";
import { refuseNamingMainBoxes } from "./main-box-acts.ts";
import type { Route } from "./route.ts";
import { toObstaclesField } from "./schemas/obstacle-views.ts";

/**
 * Returns the current name of the person in a ledger row. It returns no name if the row's login was erased or
 * has expired, or if the person is outside the operator's scope.
 */
export function userNameOf(
  { accounting }: Pick<Core, "accounting">,
  { user, login }: { readonly user?: UserId | undefined; readonly login?: string | undefined },
): { userName?: string } {
  const person = user && login ? accounting.query({ name: "user", id: user }) : undefined;
  return person?.name && person.erasedAt === undefined ? { userName: person.name } : {};
}

/** Returns the id of the person in a ledger row, if the row's login no longer leads to them. */
export function userIdOf(
  { accounting }: Pick<Core, "accounting">,
  { user, login }: { readonly user?: UserId | undefined; readonly login?: string | undefined },
): { userId?: UserId } {
  if (!user || !login) return {};
  return accounting.query({ name: "user-by-login", login })?.id === user ? {} : { userId: user };
}

/**
 * Finds the current name of the person who had a login at the given time, for records that hold only the
 * login. Nobody is named who was erased or is outside the operator's scope.
 */
export function findNameByLogin(
  { accounting }: Pick<Core, "accounting">,
  login: string | undefined,
  at: number,
): string | undefined {
  return nameUnlessErased(login ? accounting.query({ name: "login-holder", login, at }) : undefined);
}

const nameUnlessErased = (person: User | undefined): string | undefined =>
  (person?.erasedAt === undefined && person?.name) || undefined;

/** Finds the person who acted at that time. Whoever was deleted from a record is not found by their id either. */
export function findAuthor(
  { accounting }: Pick<Core, "accounting">,
  by: Actor,
  at: number,
): User | undefined {
  if (by.user && by.name) return accounting.query({ name: "user", id: by.user });
  const login = bareLoginOf(by);
  return login === undefined ? undefined : accounting.query({ name: "login-holder", login, at });
}

/** Returns the name of the person who acted. Boxes, API keys and programs have none. */
export const byNameOf = (core: Pick<Core, "accounting">, by: Actor, at: number): { byName?: string } =>
  defined({ byName: nameUnlessErased(findAuthor(core, by, at)) });

/** Names who did something, as the beginning of a sentence. */
export function nameAuthor(
  core: Pick<Core, "accounting">,
  by: Actor,
  at: number,
  language: Language,
): string {
  if (by.kind === "box" || !by.name)
    return say(language, by.kind === "box" ? "audit.by.box" : "audit.by.erased");
  return byNameOf(core, by, at).byName ?? (isPerson(by) ? by.name : nameActor(language, { by: by.name }));
}

/** Says who reads a route's refusals: staff if it prints somebody else's document, otherwise the owner. */
export const readerOf = (route: Route): Reader =>
  "permission" in route && (route.permission === "jobs.release" || route.permission === "orders.handle")
    ? "staff"
    : "owner";

/** Refusals whose usual message speaks to the payer, and so must be reworded for staff. */
const ownersRefusals = [
  "account-closed",
  "account-suspended",
  "account-limit-reached",
  "budget-reached",
  "quota-reached",
] as const;

/**
 * Builds the problem document of a refusal. If it tells of an actor, such as a till's cashier, pages get their name.
 * If it sends the caller to a main box, it names them. Staff read about the owner of a print in the third person.
 */
export function toNamedProblem(
  core: Core,
  refusal: WholeRefusal,
  language: Language,
  reader: Reader,
): Problem {
  if (isRefusedAs(refusal, "box-observes"))
    return refusalProblem(language, refuseNamingMainBoxes(core), core);
  const problem = refusalProblem(language, refusal, core);
  if (reader === "staff" && (refusal.obstacles || isRefusedAs(refusal, ...ownersRefusals)))
    return {
      ...problem,
      sentence: staffSentence(language, refusal, core.currency, core.zone),
      ...toObstaclesField(core, refusal.obstacles, language, staffObstacleSentences),
    };
  if (!isRefusedAs(refusal, "till-open", "settings-changed") || !refusal.with.by) return problem;
  const by = nameAuthor(core, { kind: "operator", name: refusal.with.by }, core.clock.now(), language);
  return {
    ...problem,
    sentence: refusalProblem(language, addFacts(refusal, { by }), core).detail,
  };
}
