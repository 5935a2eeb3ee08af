// State of the box's certificates for listeners, pages and commands.
import type { AcmeProblem, AcmeSettings, AcmeStep } from "./acme.ts";
import type { CertificateFacts } from "./bundle.ts";
import type { Source } from "./kept.ts";

export interface AcmeState extends Omit<AcmeSettings, "hmac" | "root"> {
  readonly root: boolean;
  /** Under way now. */
  readonly step?: AcmeStep;
  readonly problem?: AcmeProblem;
  readonly failures: number;
  readonly nextAt?: number;
}

export interface CertificateState {
  readonly source: Source;
  /** undefined: no listener speaks TLS. */
  readonly inForce?: CertificateFacts;
  readonly authority?: CertificateFacts;
  readonly acme?: AcmeState;
  /** Names that an administrator gave all boxes. */
  readonly names: readonly string[];
  /** "quoin-ab12.local", where its own network is told. */
  readonly local?: string;
  /** The certificate that was brought or ordered could not be read at the start. */
  readonly lost: boolean;
}
