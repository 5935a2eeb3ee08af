// Lists the questions that a source's last run has left open, and carries out the answer "it is the same".
import type { Accounting } from "#accounting.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { SourceName } from "#domain/ids.ts";
import { hasSuccessor } from "#domain/people/user.ts";
import type { DoubtedEntry, SourceDoubt } from "#domain/people/user-source.ts";
import { isRefusal, notFound, type Refusal } from "#domain/refusal.ts";

type Queries = Pick<Accounting, "query">;

export interface DoubtAnswer {
  readonly kind: SourceDoubt["kind"];
  readonly name: string;
  readonly isSame: boolean;
}

/** Leaves out what was settled since the run, such as two accounts that were joined by hand. */
export const listOpenDoubts = (accounting: Queries, source: SourceName): SourceDoubt[] =>
  (accounting.query({ name: "run", source })?.doubts ?? []).filter(
    (doubt) => doubt.kind !== "person" || isEntryInDoubt(accounting, doubt),
  );

function isEntryInDoubt(accounting: Queries, { name: id, now }: DoubtedEntry): boolean {
  const user = accounting.query({ name: "user", id });
  if (!user || user.login === "" || user.joinedTo) return false;
  if (user.leavingSince === undefined) return !user.closed && hasSuccessor(user);
  return accounting.query({ name: "person-of-source", user: now })?.closed === false;
}

/** Returns the doubt that is answered. "It is another" needs no command: the run that follows holds nobody back. */
export async function answerDoubt(
  accounting: Pick<Accounting, "query" | "execute">,
  source: SourceName,
  by: Actor,
  { kind, name, isSame }: DoubtAnswer,
): Promise<SourceDoubt | Refusal> {
  const doubt = listOpenDoubts(accounting, source).find((each) => each.kind === kind && each.name === name);
  if (!doubt) return notFound(kind === "person" ? "user" : kind, name);
  if (!isSame) return doubt;
  const outcome = await (doubt.kind === "person"
    ? keepOneAccount(accounting, source, by, doubt)
    : accounting.execute({
        name: "set-unit",
        by,
        unit: { kind: doubt.kind, name, title: doubt.now, knownAs: doubt.now },
      }));
  return isRefusal(outcome) ? outcome : doubt;
}

function keepOneAccount(
  accounting: Pick<Accounting, "query" | "execute">,
  source: SourceName,
  by: Actor,
  { name: user, now: entry }: DoubtedEntry,
): Promise<object> {
  const into = accounting.query({ name: "person-of-source", user: entry })?.id;
  return into
    ? accounting.execute({ name: "join-users", by, from: user, into })
    : accounting.execute({ name: "confirm-entry", by, source, user, entry });
}
