// Messages between the daemon and the process that calls libpcsclite. Bytes are hexadecimal text.

/**
 * The state of a reader's card slot, as PC/SC reports it. The low 16 bits of `state` are flags. The bits
 * above them count how often a card was inserted or removed.
 */
export interface SlotState {
  readonly slot: string;
  readonly state: number;
  readonly atr: string;
}

export interface PcscCalls {
  /** Names of all slots. pcscd calls each slot a reader. */
  list(): readonly string[];
  /** `SCARD_ATTR_CHANNEL_ID` of a slot's reader. */
  channel(slot: string): number;
  /** Waits until a slot differs from its known state, at most `ms`, and returns all states. */
  wait(known: readonly SlotState[], ms: number): readonly SlotState[];
  transmit(slot: string, command: string): string;
}

export interface CallRequest {
  readonly call: keyof PcscCalls;
  readonly args: readonly unknown[];
}

/** `code` is a PC/SC error code; `missing` names a library that does not load. */
export type CallResponse =
  { readonly value: unknown } | { readonly code: number } | { readonly missing: "koffi" | "libpcsclite" };

/** Return codes, from pcsclite.h. */
export const pcscCodes = {
  invalidHandle: 0x80100003,
  timeout: 0x8010000a,
  sharingViolation: 0x8010000b,
  communicationError: 0x80100013,
  noService: 0x8010001d,
  serviceStopped: 0x8010001e,
  noReaders: 0x8010002e,
  securityViolation: 0x8010006a,
} as const;
