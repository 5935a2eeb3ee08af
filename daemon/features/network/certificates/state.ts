// Types that describe the box's certificates to TLS listeners, web pages and the command line.

import type { AcmeProblem, AcmeSettings, AcmeStep } from "./acme.ts";
import type { CertificateFacts } from "./bundle.ts";
import type { CertificateSource } from "./certificate-files.ts";
import type { CupsPin } from "./cups-computers.ts";
import type { NameConstraints } from "./name-constraints.ts";

export interface AcmeState extends Omit<AcmeSettings, "hmac" | "root"> {
  readonly root: boolean;
  /** The step that the request for a certificate from the ACME server has reached, while one is running. */
  readonly step?: AcmeStep;
  readonly problem?: AcmeProblem;
  readonly failures: number;
  readonly nextAt?: number;
}

/** What the box's authority permits, and how that differs from the certificates that it had before. */
export interface ConstraintState extends NameConstraints {
  /** The box's names that an earlier certificate of the authority does not permit. */
  readonly addedNames: readonly string[];
  /** True if an earlier certificate of the authority permits every name. */
  readonly wasUnconstrained: boolean;
  /** When the current certificate replaced an earlier one, in ms since 1970. */
  readonly reissuedAt?: number;
}

export interface CertificateState {
  readonly source: CertificateSource;
  /** The active certificate. Absent if no listener uses TLS. */
  readonly inForce?: CertificateFacts;
  readonly authority?: CertificateFacts;
  readonly constraints?: ConstraintState;
  readonly acme?: AcmeState;
  /** The host names that an administrator configured for all boxes. */
  readonly names: readonly string[];
  /** The box's local name, such as "quoin-ab12.local", if it is advertised. */
  readonly local?: string;
  /** True if the uploaded or ACME certificate could not be read at startup. */
  readonly lost: boolean;
  /** Set if the other boxes have another uploaded or ACME certificate than this one, or none. */
  readonly apart?: true;
  /** The computers that printed here by CUPS, and refuse the certificate since a recent change. */
  readonly stopped?: readonly CupsPin[];
}
