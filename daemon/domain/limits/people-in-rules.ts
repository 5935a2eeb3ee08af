// Reads and replaces the people whom a print rule names: those of its condition `logins`, and its approver.
import { defined } from "../defined.ts";
import type { UserId } from "../ids.ts";
import type { Rule } from "./print-rule.ts";

/** The id says who is meant. Without one, the login means whoever has it. */
export interface NamedPerson {
  readonly login: string;
  readonly user?: UserId | undefined;
}

export const listConditionPeople = ({ when, users }: Rule): NamedPerson[] =>
  (when.logins ?? []).map((login, n) => ({ login, user: users?.[n] ?? undefined }));

export function withConditionPeople({ users: _before, ...rule }: Rule, people: readonly NamedPerson[]): Rule {
  if (!rule.when.logins) return rule;
  const users = people.some(({ user }) => user) ? people.map(({ user }) => user ?? null) : undefined;
  return { ...rule, when: { ...rule.when, logins: people.map(({ login }) => login) }, ...defined({ users }) };
}

export const approverOf = ({ action }: Rule): NamedPerson | undefined =>
  action.do === "approve" && action.approver.kind === "person"
    ? { login: action.approver.name, user: action.approver.user }
    : undefined;

type Replace = (person: NamedPerson) => NamedPerson;

export function mapPeople(rule: Rule, inCondition: Replace, asApprover: Replace = inCondition): Rule {
  const mapped = withConditionPeople(rule, listConditionPeople(rule).map(inCondition));
  const approver = approverOf(rule);
  if (!approver) return mapped;
  const { login: name, user } = asApprover(approver);
  return { ...mapped, action: { do: "approve", approver: { kind: "person", name, ...defined({ user }) } } };
}

export const withoutId: Replace = ({ login }) => ({ login });
