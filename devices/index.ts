// The public interface of `devices/`: the drivers, the device plan built from the settings, and the running
// devices.
export { findCardForms } from "./card-format-detection.ts";
export { type CardFormProblem, findCardFormProblem } from "./card-options.ts";
export type { CashControls, CashPosition, CashReports, CashTaken, Hopper } from "./cash.ts";
export type {
  CardPayControls,
  CardPayReports,
  VendingControls,
  VendingOutcome,
  VendingReports,
} from "./cashless.ts";
export type { UnusedDevice } from "./discovery.ts";
export type { DispenserControls, DispenserReports } from "./dispenser.ts";
export type { DeviceCondition, DeviceKind, DeviceSettings, Timers } from "./driver-interface.ts";
export type { DropReason } from "./drop-reason.ts";
export type { DeviceFault, DeviceFaultCode } from "./faults.ts";
export type { PadKey } from "./pad-key.ts";
export type { CoinLine } from "./payments/cctalk/survey.ts";
export { paymentFaultCodes } from "./payments/faults.ts";
export { type NamedDevice, type Plan, type PlanProblem, planDevices } from "./plan.ts";
export { listDrivers } from "./registry.ts";
export {
  type DeviceEvents,
  type Devices,
  type DevicesParts,
  type PaymentReceivers,
  startDevices,
} from "./supervisor.ts";
export { type IoModule, openIoModule } from "./transport/io-module.ts";
