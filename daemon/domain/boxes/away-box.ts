// An unreachable box that holds a job's document.

export interface AwayBox {
  readonly box: string;
  /** When that box last responded, in ms since 1970. */
  readonly seenAt?: number;
}
