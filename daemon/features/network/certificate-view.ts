// The certificate of the box as the API shows it.

import { defined } from "#domain/defined.ts";
import { formatDate } from "#words/format.ts";
import { type Language, say } from "#words/index.ts";
import { describeFeatureProblem } from "#words/problems/connection-failure.ts";
import { boxOrigin } from "./box-origin.ts";
import type { AcmeProblem } from "./certificates/acme.ts";
import type { CupsPin } from "./certificates/cups-computers.ts";
import { listPlainTraffic } from "./encryption.ts";
import type { CertificateView } from "./routes/certificate.ts";
import type { NetworkContext } from "./service.ts";

/** `stopping` are the computers at all boxes that a change has just put at risk. */
export function buildCertificateView(
  context: NetworkContext,
  language: Language,
  stopping: readonly CupsPin[] = [],
): CertificateView {
  const { lost: _lost, stopped = [], acme, inForce, authority, ...state } = context.certificates.state();
  const expiry = inForce && inForce.until <= context.clock.now() ? { expired: true } : {};
  return {
    ...state,
    names: [...state.names],
    ...defined({ encryptedOrigin: boxOrigin(context, "encrypted") }),
    stoppedComputers: describeStoppedComputers([...stopped, ...stopping], language),
    unencrypted: listPlainTraffic(context),
    ...(inForce ? { inForce: { ...inForce, ...expiry, names: [...inForce.names] } } : {}),
    ...(authority ? { authority: { ...authority, names: [...authority.names] } } : {}),
    ...(acme
      ? {
          acme: {
            ...acme,
            names: [...acme.names],
            ...(acme.problem ? { problem: describeAcmeProblem(language, acme.problem) } : {}),
          },
        }
      : {}),
  } as CertificateView;
}

/** Sentence that says why an ACME order failed. */
export const describeAcmeProblem = (language: Language, { kind, detail }: AcmeProblem): string =>
  describeFeatureProblem(language, `acme.failed.${kind}`, detail);

/** Says for each host which computers refuse its certificate, and what to do at them. */
export function describeStoppedComputers(
  pins: readonly CupsPin[],
  language: Language,
): CertificateView["stoppedComputers"] {
  return Array.from(
    Map.groupBy(pins, ({ host }) => host),
    ([host, ofHost]) => {
      const until = ofHost.reduce((latest, pin) => Math.max(latest, pin.until), 0);
      return {
        host,
        until,
        addresses: [...new Set(ofHost.flatMap(({ address }) => address ?? []))],
        hasOthers: ofHost.some(({ address }) => address === undefined),
        sentence: say(language, "certificate.cups", { host, at: formatDate(language, until) }),
        command: `sudo find /etc/cups /var/spool -iname '${host.replaceAll(":", "?")}.crt' -delete`,
      };
    },
  );
}
