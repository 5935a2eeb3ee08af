// The types of touch.mjs.
export interface Aim {
  readonly name: string;
  readonly kind: string;
  /** Absent if there is nothing to tap. */
  readonly at?: { readonly x: number; readonly y: number };
  readonly fault?: string;
  /** Set if what is open cannot be closed. */
  readonly isStuck?: boolean;
}
export interface Verdict {
  readonly faults: readonly string[];
  /** The kinds of control to tap again, because what they opened has more to tap. */
  readonly reopen: readonly string[];
  readonly hasOpened: boolean;
  /** Set if a list has opened at a field that brings up the keyboard. */
  readonly hasKeyboard: boolean;
}
export function waitForRest(): Promise<void>;
export function aim(tapped: readonly string[], isLeaving: boolean): Promise<Aim | undefined>;
export function aimAt(control: unknown): Promise<Aim>;
export function findSample(): string | undefined;
export function listOffScreen(): string[];
export function judge(wasRefused: boolean): Verdict;
export function revealFocus(): void;
export function inspect(): string[];
export function listenToTaps(): void;
