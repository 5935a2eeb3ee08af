// Shows the certificate in use, with its issuer and expiry, and the host names of the box.
import { Group, Stack, Text } from "@mantine/core";
import type { ReactNode } from "react";
import type { CertificateView } from "#features/network/routes/certificate.ts";
import { Fingerprint } from "#shared/fingerprint.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, StatusBadge } from "#shared/layout/states.tsx";
import type { Tone } from "#shared/layout/theme.ts";
import { dayMs } from "#shared/time-units.ts";
import { Facts } from "../parts/facts.tsx";
import { SettingLink } from "../parts/settings/setting-link.tsx";
import { EncryptionOffer } from "./encryption-offer.tsx";

/** A certificate expires "soon" within this many days, the same threshold as in the box's own warnings. */
const soonDays = 30;

/** Shows the certificate in use: its source, names, issuer, expiry and fingerprint. */
export function CurrentCertificate({ view: { inForce, source, apart } }: { readonly view: CertificateView }) {
  const { say, when } = useWords();
  if (!inForce) return <EncryptionOffer />;
  const { expired, issuer } = inForce;
  const days = Math.max(0, Math.floor((inForce.until - Date.now()) / dayMs));
  const trust =
    source === "own"
      ? say("admin.certificate.own.told")
      : say(`admin.certificate.end.${inForce.end}`, { issuer });
  const renews = source !== "uploaded";
  const tone: Tone = expired ? "needs" : source === "own" || inForce.end === "self" ? "waiting" : "ready";
  return (
    <Stack gap="sm">
      <div>
        <StatusBadge tone={tone}>{say(`admin.certificate.${source}`)}</StatusBadge>
        <Hint mt={4}>{expired ? say("certificate.expired") : trust}</Hint>
        {apart && <Hint>{say("doctor.certificate-apart")}</Hint>}
      </div>
      <Facts
        facts={[
          [say("certificate.for"), inForce.names.join(", ")],
          [say("certificate.issuer"), inForce.issuer],
          [
            say("certificate.until"),
            <Group key="until" gap="xs">
              {when(inForce.until)}
              {renews && !expired ? (
                <Hint span>{say("admin.certificate.renews")}</Hint>
              ) : (
                <StatusBadge tone={expired ? "needs" : days < soonDays ? "waiting" : "ready"}>
                  {expired ? say("admin.certificate.over") : say("admin.certificate.days", { n: days })}
                </StatusBadge>
              )}
            </Group>,
          ],
          [say("certificate.fingerprint"), <Fingerprint key="print" of={inForce.fingerprint} />],
        ]}
      />
    </Stack>
  );
}

/** Lists the box's host names and marks those that the current certificate does not cover. */
export function HostNames({
  view: { names, local, inForce, source, constraints },
}: {
  readonly view: CertificateView;
}) {
  const { say } = useWords();
  const isUncovered = (name: string): boolean => inForce !== undefined && !coversName(inForce.names, name);
  return (
    <Stack gap="sm">
      {names.length === 0 && (
        <Text>
          {say("admin.certificate.names.none")}
          <SettingLink after="admin.certificate.names.none" />
        </Text>
      )}
      {names.map((name, index) => (
        <HostName key={name} name={name} hint={index === 0 ? say("admin.certificate.names.first") : ""}>
          {isUncovered(name) && (
            <StatusBadge tone="needs">{say("admin.certificate.names.missing")}</StatusBadge>
          )}
          {source === "own" && constraints?.addedNames.includes(name) && (
            <StatusBadge tone="waiting">{say("admin.certificate.names.added")}</StatusBadge>
          )}
        </HostName>
      ))}
      {local !== undefined && <HostName name={local} hint={say("admin.certificate.names.local")} />}
    </Stack>
  );
}

function HostName({
  name,
  hint,
  children,
}: {
  readonly name: string;
  readonly hint: string;
  readonly children?: ReactNode;
}) {
  return (
    <Group justify="space-between">
      <div style={{ minWidth: 0 }}>
        <Text fw={550} className="wraps">
          {name}
        </Text>
        <Hint>{hint}</Hint>
      </div>
      {children}
    </Group>
  );
}

/** Matches a host name as browsers do: exactly, or by a wildcard for the first label. */
const coversName = (names: readonly string[], name: string): boolean =>
  names.includes(name) || names.includes(name.replace(/^[^.]+/, "*"));
