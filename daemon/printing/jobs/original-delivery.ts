// Delivers the files of drivers: as originals where the reservation says so, else without their commands. An original is stopped as soon
// as its printer counts more than was reserved.
import type { AccountingCode } from "../../domain/accounting-code.ts";
import { defined } from "../../domain/defined.ts";
import { type Evidence, stoppedByPerson } from "../../domain/evidence.ts";
import type { OriginalPlan } from "../../domain/original.ts";
import { maxExplainedCount, overrunReason } from "../../domain/overrun.ts";
import type { Reservation } from "../../domain/reservation.ts";
import { expectedPagesOf, isLockedPrint } from "../../domain/settlement.ts";
import type { Conversion } from "../documents/convert/conversion.ts";
import { withoutCommands } from "../documents/driver-files/bare-document.ts";
import { type OriginalOrders, originalOf } from "../documents/driver-files/original.ts";
import { type AccountingCodeDeps, codeFor } from "../printers/accounting-codes.ts";
import { pjlCodeCommands, postScriptCodeLine } from "../printers/drivers/accounting-code.ts";
import type { Progress } from "../printers/drivers/contract.ts";
import type { Delivery } from "./delivery.ts";
import type { Deliver } from "./release.ts";

export interface OriginalDeliveryParts extends AccountingCodeDeps {
  readonly conversion: Pick<Conversion, "keep">;
  /** Sends a document as it is. */
  readonly send: Delivery["deliver"];
  /** Converts it first, where its printer needs that. */
  readonly convert: Deliver;
}

type Order = Parameters<Deliver>[0];
type DeliveryControls = Parameters<Deliver>[3];

export function deliverOriginals(parts: OriginalDeliveryParts): Deliver {
  const { accounting, conversion, send, convert } = parts;
  /** Some protocols announce a document's length, so a changed one is written out first. */
  const withDocument = async (
    order: Order,
    document: AsyncIterable<Uint8Array>,
    deliver: (order: Order) => Promise<Evidence>,
  ) => {
    const kept = await conversion.keep(document);
    try {
      return await deliver({ ...order, bytes: kept.bytes, document: () => kept.read() });
    } finally {
      await kept.close();
    }
  };
  return async (order, job, reservation, following) => {
    const { original, facts } = reservation;
    if (original === undefined)
      return order.format === "application/pdf" && facts.driver?.hasHeader
        ? withDocument(order, withoutCommands(order.document()), (bare) =>
            convert(bare, job, reservation, following),
          )
        : convert(order, job, reservation, following);
    const { raw, gray, times } = original;
    const locked = isLockedPrint(reservation) || undefined;
    const asOriginal = {
      ...order,
      ticket: { ...order.ticket, copies: times },
      original: defined({ raw, gray, locked }),
    };
    if (raw) return send(asOriginal, job, reservation, following);
    const makeModel =
      accounting.query({ name: "printer", printer: reservation.printer })?.capabilities?.makeModel ?? "";
    const accountingCode = facts.driver?.options?.includes("user-code")
      ? undefined
      : codeFor(parts, reservation.printer, reservation.id);
    const document = originalOf(
      order.document(),
      ordersFor(reservation, original, makeModel, accountingCode),
    );
    return withDocument({ ...asOriginal, ...defined({ accountingCode }) }, document, (ready) =>
      stopAtOverrun(reservation, following, (guarded) => send(ready, job, reservation, guarded)),
    );
  };
}

function ordersFor(
  reservation: Reservation,
  { gray }: OriginalPlan,
  makeModel: string,
  code: AccountingCode | undefined,
): OriginalOrders {
  const { driver, original } = reservation.facts;
  return {
    headerCopies: driver?.copiesInDocument ? 1 : (original?.own.copies ?? 1),
    isLocked: isLockedPrint(reservation),
    locksByStoring: /\b(?:Brother|Dell)\b/i.test(`${original?.driver} ${makeModel}`),
    gray: gray === true,
    pjl: pjlCodeCommands(code),
    postScript: (code && postScriptCodeLine(code)) ?? "",
  };
}

async function stopAtOverrun(
  reservation: Reservation,
  following: DeliveryControls,
  send: (following: DeliveryControls) => Promise<Evidence>,
): Promise<Evidence> {
  if (reservation.facts.original?.uncounted) return send(following);
  const limit = maxExplainedCount(expectedPagesOf(reservation));
  const overrun = new AbortController();
  const progress = (now: Progress): void => {
    following.progress(now);
    if ((now.impressions ?? 0) > limit) overrun.abort();
  };
  const evidence = await send({
    ...following,
    progress,
    signal: AbortSignal.any([following.signal, overrun.signal]),
  });
  if (!overrun.signal.aborted) return evidence;
  return {
    ...evidence,
    reasons: [overrunReason, ...(evidence.reasons ?? []).filter((reason) => reason !== stoppedByPerson)],
  };
}
