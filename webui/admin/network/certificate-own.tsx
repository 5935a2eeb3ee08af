// Section for the box's self-issued certificate. It offers the box's CA certificate for download, and a way
// to switch back to the self-issued certificate from an uploaded or ACME one.

import { Anchor, Button, Group, Text } from "@mantine/core";
import { useState } from "react";
import type { CertificateView } from "#features/network/routes/certificate.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton, DownloadLink } from "#shared/buttons.tsx";
import { Fingerprint } from "#shared/fingerprint.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { Facts } from "../parts/facts.tsx";
import { useComputerCheck } from "./stopped-computers.tsx";

export function OwnCertificate({
  view: { authority, constraints, source, acme },
}: {
  readonly view: CertificateView;
}) {
  const { say, when } = useWords();
  return (
    <>
      <Text>{say("admin.certificate.own.what")}</Text>
      {authority && (
        <Facts
          facts={[
            [say("certificate.issuer"), authority.subject],
            [say("certificate.until"), when(authority.until)],
            [
              say("certificate.constraints"),
              constraints && [...constraints.domains, ...constraints.networks].join(", "),
            ],
            [
              say("certificate.authority.fingerprint"),
              <Fingerprint key="print" of={authority.fingerprint} />,
            ],
          ]}
        />
      )}
      {constraints?.wasUnconstrained && <Text>{say("admin.certificate.own.unconstrained")}</Text>}
      <Group>
        <DownloadLink href="/trust/quoin.crt" download>
          {say("admin.certificate.own.download")}
        </DownloadLink>
        <Anchor href="/trust">{say("admin.certificate.own.page")}</Anchor>
      </Group>
      {(source !== "own" || acme) && <RevertButton loses={acme ? "acme" : "uploaded"} />}
    </>
  );
}

function RevertButton({ loses }: { readonly loses: "uploaded" | "acme" }) {
  const { say } = useWords();
  const [isConfirming, setConfirming] = useState(false);
  const remove = useApiAction("DELETE /api/v1/certificate", {}, () => setConfirming(false));
  const check = useComputerCheck(loses, () => ({ source: "own" }));
  if (!isConfirming)
    return (
      <>
        {check.notice}
        <Group>
          <Button
            variant="default"
            loading={check.isChecking}
            onClick={() => check.submit(() => setConfirming(true))}
          >
            {say(check.isWarning ? "admin.certificate.cups.anyway" : "admin.certificate.own.back")}
          </Button>
        </Group>
      </>
    );
  return (
    <ErrorAlert role="alert" title={say("admin.certificate.own.back")}>
      <Text mb="sm">{say(`admin.certificate.own.back.${loses}`)}</Text>
      <Group>
        <ActionButton action={remove} variant="filled" color="red">
          {say("admin.certificate.own.back.sure")}
        </ActionButton>
        <Button variant="default" onClick={() => setConfirming(false)}>
          {say("admin.certificate.keep")}
        </Button>
      </Group>
      <ProblemNotice error={remove.error} />
    </ErrorAlert>
  );
}
