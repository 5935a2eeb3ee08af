// Sends files made by the printer driver on a user's computer to a printer. Such a file contains the driver's
// own printer commands. They are stripped, unless the job's credit reservation says to send the file with
// them (as an "original"). Printing of an original is stopped as soon as the printer counts more pages than
// credit was reserved for.

import { defined } from "#domain/defined.ts";
import { expectedPagesOf, isLockedPrint } from "#domain/jobs/charges/final-charge.ts";
import { maxExplainedCount, overrunReason } from "#domain/jobs/charges/overrun.ts";
import { canceledByUserReason, type Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { DriverOption } from "#domain/jobs/driver-file.ts";
import type { OriginalPlan } from "#domain/jobs/driver-passthrough.ts";
import type { AccountingCode } from "#domain/printers/accounting-code.ts";
import { type Capabilities, defaultCapabilities } from "#domain/printers/printer-capabilities.ts";
import type { Conversion } from "../documents/convert/conversion.ts";
import { type OriginalOptions, streamOriginal } from "../documents/driver-files/passthrough-stream.ts";
import { readHeaderOptions, streamRaw } from "../documents/driver-files/raw-stream.ts";
import { stripDriverCommands } from "../documents/driver-files/strip-job-commands.ts";
import { type AccountingCodeDeps, findAccountingCode } from "../printers/accounting-codes.ts";
import { pjlCodeCommands, postScriptCodeLine } from "../printers/drivers/accounting-code.ts";
import type { Progress } from "../printers/drivers/driver-interface.ts";
import type { Delivery } from "./delivery.ts";
import type { Deliver } from "./release.ts";

export interface OriginalDeliveryDeps extends AccountingCodeDeps {
  readonly conversion: Pick<Conversion, "keep">;
  /** Sends a document unchanged. */
  readonly send: Delivery["deliver"];
  /** Converts a document if its printer needs that, then sends it. */
  readonly convert: Deliver;
}

type Order = Parameters<Deliver>[0];
type DeliveryControls = Parameters<Deliver>[3];

export function deliverOriginals(deps: OriginalDeliveryDeps): Deliver {
  const { accounting, conversion, send, convert } = deps;
  /**
   * Some protocols state a document's length up front, so a modified document is first written to a scratch
   * file.
   */
  const withDocument = async (
    order: Order,
    document: AsyncIterable<Uint8Array>,
    deliver: (order: Order) => Promise<Evidence>,
  ) => {
    const stored = await conversion.keep(document);
    try {
      return await deliver({ ...order, bytes: stored.bytes, document: () => stored.read() });
    } finally {
      await stored.close();
    }
  };
  return async (order, job, reservation, controls) => {
    const { original, facts } = reservation;
    if (original === undefined)
      return order.format === "application/pdf" && facts.driver?.hasHeader && !job.document?.pdf
        ? withDocument(order, stripDriverCommands(order.document()), (bare) =>
            convert(bare, job, reservation, controls),
          )
        : convert(order, job, reservation, controls);
    const { raw, gray, times } = original;
    const locked = isLockedPrint(reservation) || undefined;
    const asOriginal = {
      ...order,
      ticket: { ...order.ticket, copies: times },
      original: defined({ raw, gray, locked }),
    };
    if (raw) {
      const options = [...(facts.driver?.options ?? []), ...(await readHeaderOptions(order.document()))];
      return withDocument(asOriginal, streamRaw(order.document(), needsSender(options)), (ready) =>
        send(ready, job, reservation, controls),
      );
    }
    const capabilities =
      accounting.query({ name: "printer", printer: reservation.printer })?.capabilities ??
      defaultCapabilities;
    const accountingCode = facts.driver?.options?.includes("user-code")
      ? undefined
      : findAccountingCode(deps, reservation.printer, reservation.id);
    const driver = accounting.query({ name: "queue", queue: job.queue })?.driver;
    const document = streamOriginal(order.document(), {
      ...buildOriginalOptions(reservation, original, capabilities, accountingCode),
      ...(driver ? defined({ commands: driver.commands }) : {}),
    });
    return withDocument({ ...asOriginal, ...defined({ accountingCode }) }, document, (ready) =>
      stopAtOverrun(reservation, controls, (guarded) => send(ready, job, reservation, guarded)),
    );
  };
}

/** A printer lists a PIN-protected print under its sender's name, and may check an accounting code against it. */
const needsSender = (options: readonly DriverOption[] = []): boolean =>
  options.includes("locked-print") || options.includes("user-code");

function buildOriginalOptions(
  reservation: Reservation,
  { gray }: OriginalPlan,
  { makeModel, grayCommands = [] }: Capabilities,
  code: AccountingCode | undefined,
): OriginalOptions {
  const { driver, original } = reservation.facts;
  return {
    headerCopies: driver?.copiesInDocument ? 1 : (original?.own.copies ?? 1),
    isLocked: isLockedPrint(reservation),
    keepsSender: needsSender(driver?.options),
    locksByStoring: /\b(?:Brother|Dell)\b/i.test(`${original?.driver} ${makeModel}`),
    gray: gray === true,
    pjl: [...pjlCodeCommands(code), ...(gray ? grayCommands : [])],
    postScript: (code && postScriptCodeLine(code)) ?? "",
  };
}

async function stopAtOverrun(
  reservation: Reservation,
  controls: DeliveryControls,
  send: (controls: DeliveryControls) => Promise<Evidence>,
): Promise<Evidence> {
  if (reservation.facts.original?.uncounted) return send(controls);
  const limit = maxExplainedCount(expectedPagesOf(reservation));
  const overrun = new AbortController();
  const progress = (update: Progress): void => {
    controls.progress(update);
    if ((update.impressions ?? 0) > limit) overrun.abort();
  };
  const evidence = await send({
    ...controls,
    progress,
    signal: AbortSignal.any([controls.signal, overrun.signal]),
  });
  if (!overrun.signal.aborted) return evidence;
  return {
    ...evidence,
    reasons: [overrunReason, ...(evidence.reasons ?? []).filter((reason) => reason !== canceledByUserReason)],
  };
}
