// Makes the next version of this code, as a checkout of its own: one level higher, with a kind of command and a field that this one does
// not know.
import { removeDirectory, startBoxProcess } from "../../e2e/box-process.ts";
import { ownLevel } from "../../../daemon/state/levels.ts";
import { type Checkout, checkoutWith, type Replacement } from "../checkout.ts";

export interface NextVersion extends Checkout {
  readonly version: string;
  readonly level: number;
}

const next = { version: "99.0.0", level: ownLevel + 1 } as const;

const changes: readonly Replacement[] = [
  ["package.json", '"version": "', `"version": "${next.version}", "former": "`],
  ["daemon/state/levels.ts", `ownLevel = ${ownLevel};`, `ownLevel = ${next.level};`],
  [
    "daemon/state/decide/printers.ts",
    "export interface PrinterCommands {",
    `export interface PrinterCommands {
  "place-printer": { input: { printer: PrinterName; place: string }; answer: { done: true } };`,
  ],
  [
    "daemon/state/decide/printers.ts",
    "CommandTable<PrinterCommands> = {",
    `CommandTable<PrinterCommands> = {
  "place-printer": {
    decide: ({ printer, place }, view) => {
      const before = view.get(keys.printer(printer));
      if (!before) return refuse("no-such-thing", { kind: "printer", name: printer });
      view.put(keys.printer(printer), { ...before, place } as never);
      return { done: true };
    },
    level: ${next.level},
    observer: "nothing",
    permission: "administrator",
    offline: "never",
    repeat: "by-id",
  },`,
  ],
  [
    "daemon/features/cluster/routes/cluster.ts",
    '  "GET /api/v1/cluster": {',
    `  "PUT /api/v1/places/{printer}": { ...operator, summary: "", params: z.object({ printer: text }), body: z.strictObject({ place: text }), answer: done },
  "GET /api/v1/places/{printer}": { ...operator, summary: "", params: z.object({ printer: text }), answer: z.object({ place: z.string() }) },
  "GET /api/v1/cluster": {`,
  ],
  [
    "daemon/features/cluster/handlers/cluster.ts",
    '  "GET /api/v1/cluster": ',
    `  "PUT /api/v1/places/{printer}": ({ accounting }, { params, body, by }) =>
    accounting.propose({ name: "place-printer", by, printer: params.printer as never, place: body.place }),
  "GET /api/v1/places/{printer}": ({ accounting }, { params }) =>
    ({ place: (accounting.ask({ name: "printer", printer: params.printer as never }) as { place?: string } | undefined)?.place ?? "" }),
  "GET /api/v1/cluster": `,
  ],
  // Without the time to go back.
  ["daemon/boxes/feature-upgrade.ts", "mayGoBackMs = 10 * 60_000;", "mayGoBackMs = 2_000;"],
  ["daemon/boxes/engine-start.ts", 'every(keepEveryMs, "look whether', 'every(1_000, "look whether'],
];

export async function nextVersion(): Promise<NextVersion> {
  const checkout = await checkoutWith(changes);
  // Starts it once, so that Node has compiled it before the test waits for it.
  const box = await startBoxProcess({ program: checkout.program });
  await box.stop();
  await removeDirectory(box.data);
  return { ...next, ...checkout };
}
