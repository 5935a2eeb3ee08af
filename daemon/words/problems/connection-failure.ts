// Says who refused an outgoing connection and what to do, in the same words for every feature.
import {
  type ConnectionFailure,
  type ConnectionProblem,
  parseConnectionFailure,
} from "#domain/boxes/connection-failure.ts";
import type { Key } from "../en.ts";
import { fill, isKey, type Language } from "../say.ts";

export const describeConnectionFailure = (
  language: Language,
  { problem, host, detail }: ConnectionFailure,
): string =>
  fill(language, `connection.${problem}`, {
    host: host || fill(language, "connection.server", {}),
    name: host.replace(/:\d+$/, "") || fill(language, "connection.server", {}),
    detail,
  });

/** Returns the sentences for a line of `formatConnectionFailure`, and undefined for any other text. */
export function explainConnectionLine(language: Language, line = ""): string | undefined {
  const failure = parseConnectionFailure(line);
  return failure && describeConnectionFailure(language, failure);
}

/** The same without the last full stop, for a sentence that ends with it. */
export const explainConnectionInline = (language: Language, line = ""): string | undefined =>
  explainConnectionLine(language, line)?.replace(/\.$/, "");

/** The coarser codes that features store and serve, each with its meaning where no line says more. */
const problemsByFeatureCode = {
  "name-unknown": "name-unknown",
  unreachable: "silent",
  silent: "silent",
  "connection-lost": "lost",
  untrusted: "authority-unknown",
  "certificate-unknown": "authority-unknown",
  "certificate-name": "certificate-name",
  "certificate-expired": "certificate-expired",
  "cloud-unreachable": "silent",
  "cloud-silent": "silent",
  "cloud-proxy-refused": "proxy-forbids",
  "cloud-untrusted": "authority-unknown",
} as const satisfies Record<string, ConnectionProblem>;
type FeatureCode = keyof typeof problemsByFeatureCode;

/**
 * Words a problem of a feature: a failed connection in the common sentences, and anything else by the feature's own
 * text `key`, whose last part is the problem's code.
 */
export function describeFeatureProblem(
  language: Language,
  key: Key | `${string}.${FeatureCode}`,
  detail = "",
): string {
  const explained = explainConnectionLine(language, detail);
  if (explained !== undefined) return explained;
  if (isKey(key)) return fill(language, key, { detail, value: detail }).trim();
  const problem = problemsByFeatureCode[key.slice(key.lastIndexOf(".") + 1) as FeatureCode];
  return describeConnectionFailure(language, { problem, host: "", detail });
}
