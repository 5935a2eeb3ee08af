// Decides from the box's status whether a newly installed system works. Pure.

/** The states of the self-test, which inspects and converts a page. */
export type SelfTestState = "running" | "passed" | "failed";

/** The part of the output of `quoin status --json` that is used here. */
export interface BoxStatusReport {
  readonly store: { readonly breaches: readonly string[] };
  readonly books: { readonly rows: number; readonly problem?: string };
  readonly users: number;
  readonly printers: readonly { readonly name: string; readonly state: string }[];
  /**
   * The state of the printing self-test. Only a newly installed system that has not yet been confirmed to
   * work reports it.
   */
  readonly selfTest?: SelfTestState;
}

/** The old system's status just before the update. */
export interface UpdateBaseline {
  readonly rows: number;
  readonly users: number;
  /** The printers that were reachable. One that was already off says nothing about the update. */
  readonly printers: readonly string[];
}

const reachablePrinters = ({ printers }: BoxStatusReport): readonly string[] =>
  printers.filter(({ state }) => state !== "unreachable" && state !== "unknown").map(({ name }) => name);

/** Extracts from the box's status the baseline that the new system is compared with. */
export const toUpdateBaseline = (status: BoxStatusReport): UpdateBaseline => ({
  rows: status.books.rows,
  users: status.users,
  printers: reachablePrinters(status),
});

/** A reason why a newly installed system update is judged not to work. */
export type TrialFailure =
  { readonly is: "silent" | "data" | "documents" } | { readonly is: "printer"; readonly name: string };

/**
 * After a system update, lists what is wrong with the box compared with its condition before the update.
 * `status` is undefined if the box does not respond.
 */
export function findTrialFailures(
  before: UpdateBaseline,
  status: BoxStatusReport | undefined,
): readonly TrialFailure[] {
  if (status === undefined) return [{ is: "silent" }];
  const { store, books, users } = status;
  // Users can legitimately be deleted while the updated system is being checked, even at other boxes. So a
  // lower user count makes the update count as faulty only if all users are gone.
  const hasUsers = users > 0 || before.users === 0;
  const hasData =
    store.breaches.length === 0 && books.problem === undefined && books.rows >= before.rows && hasUsers;
  const reached = new Set(reachablePrinters(status));
  return [
    ...(hasData ? [] : [{ is: "data" } as const]),
    ...(status.selfTest === "passed" ? [] : [{ is: "documents" } as const]),
    ...before.printers.filter((name) => !reached.has(name)).map((name) => ({ is: "printer", name }) as const),
  ];
}
