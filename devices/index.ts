// The interface of `devices/`: the drivers, the plan that the settings make of them, and the running devices.
export { formsOf } from "./card-forms.ts";
export { formProblem } from "./card-options.ts";
export type { CashControls, CashPosition, CashReports, CashTaken, Hopper } from "./cash.ts";
export type {
  CardPayControls,
  CardPayReports,
  VendingControls,
  VendingOutcome,
  VendingReports,
} from "./cashless.ts";
export type { Condition, DeviceKind, DeviceSettings, Timers } from "./contract.ts";
export type { DispenserControls, DispenserReports } from "./dispenser.ts";
export type { DropReason } from "./drop-reason.ts";
export type { DeviceFault, DeviceFaultCode } from "./faults.ts";
export { type IoModule, openIoModule } from "./transport/io-module.ts";
export type { PadKey } from "./pad-key.ts";
export { isPaymentFault, paymentFaultCodes } from "./payments/faults.ts";
export { type NamedDevice, type Plan, planDevices, type PlanProblem } from "./plan.ts";
export { driversOf } from "./registry.ts";
export {
  type Devices,
  type DeviceEvents,
  type DevicesParts,
  type PaymentReceivers,
  startDevices,
} from "./supervisor.ts";
