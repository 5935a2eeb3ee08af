// Says why a SAML provider's metadata was not read.
import type { MetadataProblem } from "#domain/access/identity-provider.ts";
import { fill, type Language } from "../say.ts";
import { explainConnectionInline } from "./connection-failure.ts";

interface Failure {
  readonly problem: MetadataProblem;
  readonly told: string;
}

/** Returns the `detail` of the refusal. For a provider that is not in a list, `told` may name similar ones. */
export const metadataDetailOf = ({ problem, told }: Failure) =>
  `metadata-${problem === "not-listed" && told !== "" ? "similar" : problem}` as const;

export const describeMetadataProblem = (language: Language, failure: Failure): string =>
  explainConnectionInline(language, failure.told) ??
  fill(language, `detail.${metadataDetailOf(failure)}`, { told: failure.told });
