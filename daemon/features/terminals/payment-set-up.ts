// Adds, changes and tries the payment devices of a terminal.
import { defined } from "#domain/defined.ts";
import type { TerminalName } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, notFound, type Refusal, refuse, refuseAsShared } from "#domain/refusal.ts";
import { refuseFields } from "#http/error-responses.ts";
import type { Call, Reply } from "#http/handler.ts";
import { formatMoney } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import {
  addTerminalDevice,
  changeDevice,
  checkOwnTerminal,
  type DeviceChange,
  findUnused,
  type NewDevice,
} from "./device-settings.ts";
import { refuseUnknownTerminal, terminalExists } from "./find-terminal.ts";
import { driverOfKind, listPaymentSettings, mergeOptions, paymentDrivers } from "./payment-settings.ts";
import type { coinRoutes } from "./routes/coins.ts";
import type { TerminalsContext } from "./service.ts";

type Outcome = { readonly done: true } | Refusal;
type Changes = Pick<NewDevice, "address" | "options">;

const modbusPort = 502;
const withPort = (address: string): string => (/:\d+$/.test(address) ? address : `${address}:${modbusPort}`);

/** Adds a payment device. One on a cable must be at a port that the box has found, and that nothing uses. */
export async function addPaymentDevice(
  context: TerminalsContext,
  request: DeviceChange,
  { kind: asked, options, ...device }: NewDevice,
): Promise<Outcome> {
  const { terminal, language } = request;
  const driver = device.driver ?? (asked ? driverOfKind[asked] : "");
  const kind = paymentDrivers.get(driver)?.kind;
  if (!kind || (asked ?? kind) !== kind) return refuse("bad-input", { field: "driver" });
  const checkKindIsFree = (): Refusal | undefined =>
    listPaymentSettings(context, terminal).some((other) => other.kind === kind)
      ? refuse("device-kind-taken")
      : undefined;
  const address = driver === driverOfKind.dispenser ? (device.address ?? "") : device.address;
  const refused =
    checkTerminal(context, terminal) ??
    checkChanges(driver, defined({ address, options }), language) ??
    checkKindIsFree();
  if (refused) return refused;

  const hasCable = kind !== "dispenser" && driver === driverOfKind[kind];
  if (!hasCable && context.scope) return refuseAsShared();
  const found = hasCable ? await findUnused(context, { ...device, driver }) : undefined;
  if (!found && (hasCable || device.port !== undefined)) return refuse("port-not-found");
  const line = found && kind === "cash" && !options ? await context.terminals.surveyCoinLine(found) : {};
  if (!line) return refuse("coin-line-silent");

  const setting = {
    ...defined({ ...device, address: address && withPort(address) }),
    driver,
    options: mergeOptions({ ...line }, options),
  };
  // The survey takes seconds, in which somebody else may have added a device.
  return checkKindIsFree() ?? addTerminalDevice(context, request, setting);
}

/** Changes the options that are named, and keeps the others. The device is then opened anew. */
export async function changePaymentDevice(
  context: TerminalsContext,
  request: DeviceChange & { readonly device: string },
  changes: Changes,
): Promise<Outcome> {
  const { terminal, device, language } = request;
  const setting = listPaymentSettings(context, terminal).find(({ name }) => name === device);
  const refused =
    checkTerminal(context, terminal) ??
    (setting ? checkChanges(setting.driver, changes, language) : notFound("device", device)) ??
    checkNobodyPays(context, request);
  if (refused) return refused;
  const address = changes.address && withPort(changes.address);
  if (context.scope && address !== undefined && address !== setting?.address) return refuseAsShared();
  return changeDevice(context, request, (before) => [
    { ...before, ...defined({ address }), options: mergeOptions(before.options, changes.options) },
  ]);
}

/** A working payment device is not closed under somebody who may have money in it. */
export function checkNobodyPays(
  context: TerminalsContext,
  { terminal, device }: { readonly terminal: TerminalName; readonly device: string },
): Refusal | undefined {
  const isWorking =
    context.terminals
      .devices(terminal)
      .some(({ name, state }) => name === `${terminal}/${device}` && state !== "absent") &&
    listPaymentSettings(context, terminal).some(({ name }) => name === device);
  return isWorking ? (checkOwnTerminal(context, terminal) ?? checkIdle(context, terminal)) : undefined;
}

type TrialRoute = (typeof coinRoutes)["POST /api/v1/terminals/{terminal}/coin-trial"];

export async function tryCoin(
  context: TerminalsContext,
  { params: { terminal }, me, signal, language }: Omit<Call<TrialRoute>, "browser">,
): Promise<Reply<TrialRoute> | Refusal> {
  const trial =
    checkTerminal(context, terminal) ??
    checkIdle(context, terminal) ??
    (await context.paymentDevices.tryCoin(terminal, me, signal));
  if (isRefusal(trial)) return trial;
  const { inserted, returned, voucher } = trial;
  if (inserted === 0) return { ...trial, sentence: say(language, "payment-device.trial.none") };
  const format = (amount: number): string => formatMoney(language, money(amount), context.config.currency);
  const amounts = { inserted: format(inserted), returned: format(returned) };
  const rest = format(inserted - returned);
  const sentences = [say(language, "payment-device.trial.taken", amounts)];
  if (voucher !== undefined) sentences.push(say(language, "payment-device.trial.voucher", { rest, voucher }));
  else if (returned < inserted)
    sentences.push(say(language, me ? "payment-device.trial.credit" : "payment-device.trial.kept", { rest }));
  return { ...trial, sentence: sentences.join(" ") };
}

const checkTerminal = (context: TerminalsContext, terminal: TerminalName): Refusal | undefined =>
  terminalExists(context, terminal) ? checkOwnTerminal(context, terminal) : refuseUnknownTerminal(terminal);

function checkIdle({ terminals, config }: TerminalsContext, terminal: TerminalName): Refusal | undefined {
  const state = terminals.screen(terminal, config.language)?.state ?? "idle";
  return state === "idle" ? undefined : refuse("terminal-in-use");
}

function checkChanges(
  driver: string,
  { address, options = {} }: Changes,
  language: Language,
): Refusal | undefined {
  const allowed: readonly string[] = paymentDrivers.get(driver)?.options ?? [];
  const foreign = Object.keys(options).find((name) => !allowed.includes(name));
  if (foreign !== undefined) return refuse("bad-input", { field: foreign });
  const isAddressRight =
    address === undefined ||
    (driver === driverOfKind.dispenser &&
      URL.parse(`tcp://${withPort(address)}`)?.host === withPort(address));
  if (!isAddressRight) return refuse("bad-input", { field: "address" });
  const { acceptor, validator, hoppers = [] } = options;
  const addresses = [acceptor, validator, ...hoppers.map((hopper) => hopper.address)].filter(Boolean);
  if (new Set(addresses).size < addresses.length)
    return refuseFields([{ field: "options", detail: say(language, "payment-device.address-twice") }]);
  return undefined;
}
