// Judges whether the boxes stay the same from the second year on.
import { findGrownKinds, findHighest } from "./store-census.ts";
import type { YearFigures } from "./year-figures.ts";

/** How far a figure may lie above that of the second year: a share of it, and a margin for small figures. */
const slack = {
  /** V8 goes on compiling code that runs rarely. */
  heap: { share: 0.1, margin: 0 },
  /** The processor time of one request varies this much on a busy machine. */
  route: { share: 0.5, margin: 3 },
  /** etcd's file grows in steps of 16 MiB, and shrinks only when it is defragmented. */
  etcdFile: { share: 0, margin: 17 * 1024 ** 2 },
  /** SQLite takes whole pages for each table and index. */
  rowBytes: { share: 0.25, margin: 0 },
} as const;

type Slack = (typeof slack)[keyof typeof slack];

const exceeds = (value: number, base: number, { share, margin }: Slack): boolean =>
  !(value <= base * (1 + share) + margin);

/** The bytes that the ledger gained for each row between two years. */
export const bytesPerNewRow = (before: YearFigures | undefined, { ledger }: YearFigures): number =>
  (ledger.bytes - (before?.ledger.bytes ?? 0)) / (ledger.rows - (before?.ledger.rows ?? 0));

/**
 * Names each figure that exceeds the second year's in all of the last three years. A leak does that, whereas
 * a temporary record or a disturbed measurement shows in one year only.
 */
export function* findGrowth(years: readonly YearFigures[]): Generator<string> {
  const [first, second, ...later] = years;
  const last = later.slice(-3);
  if (!second || last.length === 0) return;
  const judge = function* (what: string, limit: Slack, was: number, read: (year: YearFigures) => number) {
    const values = last.map(read);
    if (values.every((value) => exceeds(value, was, limit)))
      yield `${what} grew from ${was.toFixed(1)} to ${values.map((value) => value.toFixed(1)).join(", ")}`;
  };
  // After the second year the store still has people whom the last release wrote with fewer fields, and the
  // new box has not yet met everybody. So the next two years count too, unless they are the ones judged.
  const early = [second, ...later.slice(0, -last.length).slice(0, 2)].map(({ store }) => store);
  yield* findGrownKinds(findHighest(early), ...last.map(({ store }) => store));
  for (const [i, box] of second.boxes.entries())
    for (const figure of ["heap", "etcdFile"] as const)
      yield* judge(
        `${box.name}: ${figure}`,
        slack[figure],
        box[figure],
        ({ boxes }) => boxes[i]?.[figure] ?? Number.NaN,
      );
  yield* judge("bytes for each new row", slack.rowBytes, bytesPerNewRow(first, second), (figures) =>
    bytesPerNewRow(years[figures.year - 2], figures),
  );
  for (const [name, was] of second.routes.measured)
    yield* judge(`ms of ${name}`, slack.route, was.ms, ({ routes, ledger }) => {
      const { ms = Number.NaN, lines = 1 } = routes.measured.get(name) ?? {};
      // A route may take longer for a longer answer, and the verification for a longer ledger.
      const work = name === "GET /ledger/verification" ? ledger.rows / second.ledger.rows : lines / was.lines;
      return ms / Math.max(1, work);
    });
}
