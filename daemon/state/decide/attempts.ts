// Attempts to print that brought no paper: refused before the printer, or stopped at it. Rows of the ledger, kept as long as the history.
import type { Actor } from "../../domain/actor.ts";
import {
  type CommandId,
  type JobId,
  type PrinterName,
  type QueueName,
  rowId,
  type UserId,
} from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import type { Refusal } from "../../domain/refusal.ts";
import type { Reservation } from "../../domain/reservation.ts";
import type { Settlement } from "../../domain/settlement.ts";
import { keys } from "../keys.ts";
import { attemptsSince, levelOf } from "../levels.ts";
import type { View } from "../view.ts";
import type { EarlierRows } from "./repeat.ts";
import { dayMs } from "../../domain/time-units.ts";

/** A person who presses again at once, and a client that repeats itself, leave one row. */
const sameMs = 10 * 60_000;

interface RefusedAttempt {
  readonly user: UserId;
  readonly refusal: Refusal;
  readonly job?: JobId;
  readonly queue?: QueueName;
  readonly printer?: PrinterName;
}

/** Limit of rows about refusals of one job in a day, or of all documents of one user that were not taken. */
const mostADay = 10;

/** Appends one row for the same document, printer and cause within some minutes, and few a day; none before every box can read it. */
export function appendRefusal(view: View, past: EarlierRows, by: Actor, refused: RefusedAttempt): void {
  if (!knowsAttempts(view)) return;
  const { user, job = user, printer, refusal } = refused;
  const day = `refusal.${job}.${Math.floor(view.at / dayMs)}`;
  for (let nth = 0; nth < mostADay; nth += 1) {
    const act = `${day}.${nth}`;
    const row = view.get(keys.row(rowId(act, 0))) ?? past(act as CommandId)[0];
    if (row === undefined)
      return void view.append(act, {
        kind: "attempt",
        by: withoutName(by),
        ...refused,
        refusal: withoutManager(refusal),
        legs: [],
      });
    const isSame =
      row.kind === "attempt" && row.printer === printer && row.refusal?.refused === refusal.refused;
    if (isSame && Math.abs(view.at - row.at) < sameMs) return;
  }
}

/** Refusal without the name of the person who may help. */
function withoutManager({ refused, with: facts }: Refusal): Refusal {
  const { manager: _name, activities: _list, ...rest } = facts ?? {};
  return facts ? { refused, with: rest } : { refused };
}

/** Actor without the name of a user: the row has their id, and its chain keeps every other word for ever. */
const withoutName = (by: Actor): Actor => (by.kind === "user" ? { kind: "user", name: "" } : by);

/** Appends a row for a stop without paper. Repeated tries of the box itself leave one row. */
export function appendStop(
  view: View,
  job: Job,
  reservation: Reservation,
  { evidence }: Pick<Settlement, "evidence">,
): void {
  const { user } = job.sender;
  if (user === undefined || !knowsAttempts(view) || (job.unsent && reservation.by.kind === "box")) return;
  const { reasons = [], stoppedBy } = evidence;
  view.append(`stop.${reservation.id}`, {
    kind: "attempt",
    by: withoutName(stoppedBy ?? reservation.by),
    user,
    job: job.id,
    queue: job.queue,
    printer: reservation.printer,
    ...(reasons.length > 0 ? { reason: reasons.join(", ") } : {}),
    legs: [],
  });
}

const knowsAttempts = (view: View): boolean => levelOf(view.get(keys.meta)) >= attemptsSince;
