// Adds an accounting code to every print for a printer that requires one. If the printer is set up for
// per-user codes, the paying user's code is sent, otherwise the printer's own code. Test pages, calibration
// prints and cover sheets always use the printer's own code.
import type { Accounting } from "#accounting.ts";
import { jobOfCharge, type PrinterName, type ReservationId } from "#domain/ids.ts";
import { userOfReservation } from "#domain/jobs/charges/reservation.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { AccountingCode, CodeSecret, PrinterAccounting } from "#domain/printers/accounting-code.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { displayName, queueAtPrinter } from "#domain/printers/printing.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { printerFault } from "#runtime/faults.ts";
import { copierCodeOf } from "./copier-codes.ts";
import { postScriptCodeLine } from "./drivers/accounting-code.ts";
import { measureDocument, type PrinterDevice, type PrintOrder } from "./drivers/driver-interface.ts";

export interface AccountingCodeDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "mac" | "decrypt">;
}

const postScript = "application/postscript";

/**
 * Decrypts the accounting code stored for a printer; undefined if this installation's key cannot decrypt it.
 */
export function decryptCode(
  { decrypt }: Pick<Secrets, "decrypt">,
  { sealed }: PrinterAccounting,
): CodeSecret | undefined {
  const text = decrypt(sealed);
  return text === undefined ? undefined : (JSON.parse(text) as CodeSecret);
}

/**
 * Refuses a job whose payer has no copier code, because the printer would discard it. Jobs on tracked queues
 * are never refused.
 */
export function refuseWithoutCode(
  deps: AccountingCodeDeps,
  job: Job,
  name: PrinterName,
): Refusal | undefined {
  const printer = deps.accounting.query({ name: "printer", printer: name });
  const { user, visit } = job.sender;
  if (!printer?.accounting?.payers || user === undefined || visit || job.order !== undefined)
    return undefined;
  const queue = deps.accounting.query({ name: "queue", queue: job.queue });
  if ((queue && queueAtPrinter(queue, name).mode === "tracked") || copierCodeOf(deps, user)) return undefined;
  return refuse("copier-code-missing", { name: displayName(printer) });
}

/**
 * The accounting code for one print; undefined if the printer needs none. Throws Fault printer-failed if the
 * code cannot be decrypted.
 */
export function findAccountingCode(
  deps: AccountingCodeDeps,
  name: PrinterName,
  reference: ReservationId,
): AccountingCode | undefined {
  const { accounting, secrets } = deps;
  const setting = accounting.query({ name: "printer", printer: name })?.accounting;
  if (!setting) return undefined;
  const { make } = setting;
  const printerCode = decryptCode(secrets, setting);
  if (!printerCode) throw printerFault("the accounting code cannot be unsealed", "never", "printer-cannot");
  // A print that is sent as several jobs has a reference for each.
  const current = accounting.query({ name: "job", id: jobOfCharge(reference) })?.reservation;
  const id = current && reference.startsWith(`${current}.`) ? current : reference;
  const reservation = setting.payers ? accounting.query({ name: "reservation", id }) : undefined;
  const user = reservation && userOfReservation(reservation);
  const payer = user && accounting.query({ name: "user", id: user });
  const code = payer && copierCodeOf(deps, payer.id)?.code;
  if (!payer || code === undefined) return { make, ...printerCode };
  // The account list for a Konica Minolta names each account by the user's login.
  return { make, ...printerCode, code, ...(make === "konica-minolta" ? { account: payer.login } : {}) };
}

/** Wraps a device so that each print carries an accounting code, whenever the printer is set up for one. */
export function withAccountingCodes(
  deps: AccountingCodeDeps,
  device: PrinterDevice,
  name: PrinterName,
): PrinterDevice {
  const printer = () => deps.accounting.query({ name: "printer", printer: name });
  return {
    status: (signal) => device.status(signal),
    identify: device.identify,
    record: device.record,
    recall: (...args) => device.recall(...args),
    async capabilities(signal) {
      const capabilities = await device.capabilities(signal);
      return printer()?.accounting?.make === "kyocera" ? preferPostScript(capabilities) : capabilities;
    },
    async print(order, watcher) {
      // Add no code to a file that is passed on with its printer driver's own commands (an "original"). It
      // already has an accounting code, put there by that driver or by the box.
      if (order.original) return device.print(order, watcher);
      const accountingCode = findAccountingCode(deps, name, order.reference);
      if (!accountingCode) return device.print(order, watcher);
      const line = postScriptCodeLine(accountingCode);
      if (line === undefined) return device.print({ ...order, accountingCode }, watcher);
      if (order.format === postScript)
        return device.print({ ...withPostScriptLine(order, line), accountingCode }, watcher);
      if (/^ipps?:/.test(printer()?.uri ?? "")) return device.print({ ...order, accountingCode }, watcher);
      throw printerFault("only PostScript carries this printer's code", "never", "printer-cannot");
    },
  };
}

/** Kyocera printers read the code from PostScript, so have every document converted to it. */
const preferPostScript = (capabilities: Capabilities): Capabilities =>
  capabilities.formats.includes(postScript) ? { ...capabilities, formats: [postScript] } : capabilities;

/** Inserts a line after the program's first one, which begins with `%!`. */
function withPostScriptLine(order: PrintOrder, line: string): PrintOrder {
  const inserted = Buffer.from(line, "latin1");
  async function* document(): AsyncGenerator<Uint8Array> {
    let state: "before" | "in first line" | "done" = "before";
    let previous = 0;
    for await (const chunk of order.document()) {
      let at = 0;
      for (; state !== "done" && at < chunk.length; at++) {
        const byte = chunk[at] ?? 0;
        if (state === "before" && previous === 0x25 && byte === 0x21) state = "in first line";
        else if (state === "in first line" && (byte === 0x0a || byte === 0x0d)) state = "done";
        previous = byte;
      }
      yield state === "done" && at > 0
        ? Buffer.concat([chunk.subarray(0, at), inserted, chunk.subarray(at)])
        : chunk;
    }
    // The declared length includes the line, so append it even if no `%!` line was found.
    if (state !== "done") yield inserted;
  }
  return { ...order, bytes: async () => (await measureDocument(order)) + inserted.length, document };
}
