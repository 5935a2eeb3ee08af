// Judges a system on trial by what its box says of itself. Pure.

/** States of the test that inspects and converts a page. */
export type SelfTestState = "running" | "passed" | "failed";

/** Part of `quoin status --json`. */
export interface BoxAnswer {
  readonly store: { readonly breaches: readonly string[] };
  readonly books: { readonly rows: number; readonly problem?: string };
  readonly users: number;
  readonly printers: readonly { readonly name: string; readonly state: string }[];
  /** State of the self-test, which only a system on trial reports. */
  readonly selfTest?: SelfTestState;
}

/** Condition of the former system in its last minute. */
export interface BeforeUpdate {
  readonly rows: number;
  readonly users: number;
  /** Printers that answered. One that was off proves nothing. */
  readonly printers: readonly string[];
}

const answering = ({ printers }: BoxAnswer): readonly string[] =>
  printers.filter(({ state }) => state !== "unreachable" && state !== "unknown").map(({ name }) => name);

/** Takes from the box's status the figures that the new system is compared with. */
export const beforeUpdate = (answer: BoxAnswer): BeforeUpdate => ({
  rows: answer.books.rows,
  users: answer.users,
  printers: answering(answer),
});

/** Reason why a system on trial does not count as working. */
export type Lack =
  | { readonly is: "silent" | "data" | "documents" }
  | { readonly is: "printer"; readonly name: string };

/** Compares the new system with the former one; undefined `answer`: it does not serve. */
export function lacksOf(before: BeforeUpdate, answer: BoxAnswer | undefined): readonly Lack[] {
  if (answer === undefined) return [{ is: "silent" }];
  const { store, books, users } = answer;
  // Users may be deleted during the trial, also at other boxes: only the loss of all of them tells of the system.
  const hasUsers = users > 0 || before.users === 0;
  const hasData =
    store.breaches.length === 0 && books.problem === undefined && books.rows >= before.rows && hasUsers;
  const reached = new Set(answering(answer));
  return [
    ...(hasData ? [] : [{ is: "data" } as const]),
    ...(answer.selfTest === "passed" ? [] : [{ is: "documents" } as const]),
    ...before.printers.filter((name) => !reached.has(name)).map((name) => ({ is: "printer", name }) as const),
  ];
}
