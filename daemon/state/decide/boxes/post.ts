// Hands what was set up for a replaced box to the box that took its post.
import { defined } from "#domain/defined.ts";
import type { BoxId, CopierName, PrinterName, SourceName, TillName } from "#domain/ids.ts";
import { notFound, type Refusal } from "#domain/refusal.ts";
import { isActKeptAt, isPrinterAt, isRunAt, type PostPart } from "#state/box-post.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { moveTillFromBox } from "../money/till-lines.ts";
import { nextVersion } from "../optimistic-locking.ts";
import { carryPanelOver } from "../printers/copier-setup.ts";
import { auditChange } from "../printers/setup-changes.ts";

export interface PostCommands {
  /** Repeated with further `parts` until none is left. A part that has moved meanwhile is left alone. */
  "hand-over-post": { input: { box: BoxId; parts: readonly PostPart[] }; answer: Done };
}

export const postCommands: CommandTable<PostCommands> = {
  "hand-over-post": {
    decide: handOverPost,
    ...usualRules.voter("administrator"),
    repeat: "idempotent",
  },
};

interface Move {
  readonly from: BoxId;
  readonly to: BoxId;
}

function handOverPost(command: CommandOf<PostCommands, "hand-over-post">, view: View): Done | Refusal {
  const former = view.get(keys.box(command.box));
  if (former?.replacedBy === undefined) return notFound("box", command.box);
  for (const part of command.parts) handOverPart(view, part, { from: former.id, to: former.replacedBy });
  return view.writes.size === 0 ? done : auditChange(view, command, "post handed over", former.name);
}

function handOverPart(view: View, part: PostPart, move: Move): void {
  switch (part.kind) {
    case "site":
      moveSite(view, part.name, move);
      break;
    case "printer":
      movePrinter(view, part.name, move);
      break;
    case "copier":
      moveCopier(view, part.name, move);
      break;
    case "till":
      moveTill(view, part.name, move);
      break;
    case "list":
      moveList(view, part.name, move);
      break;
    case "run":
      interruptRun(view, part.name, move);
      break;
    case "backup":
      freeBackup(view, move);
      break;
    case "approvals":
      failKeptActs(view, move);
      break;
    default:
      part satisfies never;
  }
}

function moveSite(view: View, name: string, { from, to }: Move): void {
  const site = view.get(keys.unit("site", name));
  if (!site?.boxes?.includes(from)) return;
  const boxes = [...new Set(site.boxes.map((box) => (box === from ? to : box)))];
  view.put(keys.unit("site", name), { ...site, boxes, version: nextVersion(site) });
}

function movePrinter(view: View, name: PrinterName, { from, to }: Move): void {
  const printer = view.get(keys.printer(name));
  if (!printer || !isPrinterAt(printer, from)) return;
  const uri = printer.uri.slice(0, -from.length) + to;
  view.put(keys.printer(name), { ...printer, uri, version: nextVersion(printer) });
}

/** The new box starts from the counters as it finds them. A panel has yet to show that it reaches that box. */
function moveCopier(view: View, name: CopierName, { from, to }: Move): void {
  const copier = view.get(keys.copier(name));
  if (copier?.box !== from) return;
  const panel = carryPanelOver(copier.panel, true, view.at);
  view.put(keys.copier(name), {
    ...copier,
    ...defined({ panel }),
    box: to,
    movedAt: view.at,
    version: nextVersion(copier),
  });
}

function moveTill(view: View, name: TillName, { from, to }: Move): void {
  const till = view.get(keys.till(name));
  if (till?.box !== from) return;
  moveTillFromBox(view, name, from);
  view.put(keys.till(name), { ...till, box: to, version: nextVersion(till) });
}

function moveList(view: View, name: SourceName, { from, to }: Move): void {
  const source = view.get(keys.source(name));
  if (source?.options["box"] !== from) return;
  view.put(keys.source(name), {
    ...source,
    options: { ...source.options, box: to },
    version: nextVersion(source),
  });
}

/** Without a sign of life the run counts as interrupted, so that the next can begin at once. */
function interruptRun(view: View, name: SourceName, { from, to }: Move): void {
  const run = view.get(keys.run(name));
  if (run && isRunAt(run, from)) view.put(keys.run(name), { ...run, box: to, aliveAt: 0 });
}

function freeBackup(view: View, { from }: Move): void {
  const plan = view.get(keys.nightlyBackup);
  if (plan?.running?.box !== from) return;
  const { running: _lost, ...rest } = plan;
  view.put(keys.nightlyBackup, rest);
}

/** A request that waits for approval was kept on the old box's disk, so no box can carry it out. */
function failKeptActs(view: View, { from }: Move): void {
  for (const act of Object.values(view.get(keys.largeActs) ?? {}))
    if (isActKeptAt(act, from))
      view.put(keys.largeActs, { ...view.get(keys.largeActs), [act.id]: { ...act, state: "failed" } });
}
