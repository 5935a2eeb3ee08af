// Maps each fault code to its HTTP status, IPP status and user-facing message. On the command line every
// fault is exit code 3.
import type { FaultCode } from "#domain/fault-code.ts";
import { fill, type Language } from "../say.ts";
import { type IppStatus, ippStatuses } from "./refusal-entry.ts";

export interface FaultEntry {
  readonly http: number;
  readonly ipp: IppStatus;
}

export const faults: Readonly<Record<FaultCode, FaultEntry>> = {
  bug: { http: 500, ipp: "server-error-internal-error" },
  "config-invalid": { http: 500, ipp: "server-error-internal-error" },
  "data-damaged": { http: 500, ipp: "server-error-internal-error" },
  "data-in-use": { http: 503, ipp: "server-error-service-unavailable" },
  "device-failed": { http: 503, ipp: "server-error-device-error" },
  "disk-full": { http: 507, ipp: "server-error-temporary-error" },
  "document-elsewhere": { http: 503, ipp: "server-error-temporary-error" },
  "watermark-failed": { http: 503, ipp: "server-error-temporary-error" },
  "out-of-memory": { http: 503, ipp: "server-error-temporary-error" },
  "engine-failed": { http: 503, ipp: "server-error-temporary-error" },
  interrupted: { http: 503, ipp: "server-error-temporary-error" },
  "not-running": { http: 503, ipp: "server-error-service-unavailable" },
  overloaded: { http: 503, ipp: "server-error-busy" },
  "printer-failed": { http: 502, ipp: "server-error-device-error" },
  // The command may or may not have been committed. Retrying with the same id is safe.
  "store-ambiguous": { http: 503, ipp: "server-error-temporary-error" },
  "store-unavailable": { http: 503, ipp: "server-error-temporary-error" },
  timeout: { http: 504, ipp: "server-error-temporary-error" },
};

/** Returns the HTTP status of a fault. */
export const faultHttpStatus = (code: FaultCode): number => faults[code].http;
/** Returns the IPP status code of a fault. */
export const faultIppStatus = (code: FaultCode): number => ippStatuses[faults[code].ipp];
/** Returns the sentence that users read for a fault. */
export const faultSentence = (language: Language, code: FaultCode): string =>
  fill(language, `fault.${code}`, {});
