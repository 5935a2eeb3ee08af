// Warns before a source's secret for Microsoft Entra ID, or its client certificate for LDAP, expires.
import type { Accounting } from "#accounting.ts";
import { judgeSecretEnd } from "#domain/access/secret-expiry.ts";
import { dateAt } from "#domain/calendar.ts";
import { findCertificateEnd } from "./sources/client-certificate.ts";
import { type CloudOptions, cloudOptions } from "./sources/clouds/cloud-settings.ts";

export interface EndingSecret {
  readonly code: "source-secret-ends" | "source-certificate-ends";
  readonly source: string;
  readonly title: string;
  readonly endsOn: string;
  readonly isUrgent: boolean;
}

/** Leaves out a source whose last run failed for its expired secret, since that is a finding already. */
export function listEndingSecrets(
  accounting: Pick<Accounting, "query">,
  today: string,
): readonly EndingSecret[] {
  return accounting.query({ name: "sources" }).flatMap(({ name, title = name, kind, options, paused }) => {
    const cloud = kind === "cloud" && !paused ? cloudOptions.safeParse(options).data : undefined;
    const certificateEnd = paused
      ? undefined
      : findCertificateEnd(String(options["clientCertificate"] ?? ""));
    const secretEndsOn = cloud?.preset === "entra" ? cloud.secretEndsOn : undefined;
    const endsOn = certificateEnd === undefined ? secretEndsOn : dateAt(certificateEnd, "UTC");
    const code = cloud ? "source-secret-ends" : "source-certificate-ends";
    if (endsOn === undefined || accounting.query({ name: "run", source: name })?.problem === "secret-expired")
      return [];
    const reminder = judgeSecretEnd(today, endsOn);
    return reminder ? { code, source: name, title, endsOn, ...reminder } : [];
  });
}

/** Takes the end date from the secret itself, if that is a key with its certificate. */
export function withCertificateEnd(cloud: CloudOptions, secret: string | undefined): CloudOptions {
  const end = findCertificateEnd(secret ?? "");
  return cloud.preset === "entra" && end !== undefined
    ? { ...cloud, secretEndsOn: dateAt(end, "UTC") }
    : cloud;
}
