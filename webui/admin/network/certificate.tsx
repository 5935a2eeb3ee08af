// Certificate page: the current certificate, the box's host names, and the three sources of a certificate
// (self-issued, uploaded, ACME).

import { Group, SegmentedControl, SimpleGrid, Skeleton, Stack } from "@mantine/core";
import { useMediaQuery } from "@mantine/hooks";
import { IconCircleCheck } from "@tabler/icons-react";
import { useState } from "react";
import type { CertificateView } from "#features/network/routes/certificate.ts";
import { useWords } from "#shared/languages/words.tsx";
import { LoadError } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { CurrentCertificate, HostNames } from "./certificate-current.tsx";
import { AcmeOrderPanel } from "./certificate-order.tsx";
import { OwnCertificate } from "./certificate-own.tsx";
import { CertificateUploadForm } from "./certificate-upload.tsx";
import { PlainTrafficSection } from "./plain-traffic.tsx";
import { StoppedComputers } from "./stopped-computers.tsx";

const certificateSources = ["own", "uploaded", "acme"] as const;
type CertificateSource = (typeof certificateSources)[number];

/** Polling interval while an ACME order is running and the administrator is watching its progress. */
const orderPollMs = 1_000;
const idlePollMs = 10_000;

export function CertificatePage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/certificate", {
    refetchInterval: ({ state }) => (state.data?.acme?.step ? orderPollMs : idlePollMs),
  });
  if (error && !data) return <LoadError error={error} />;
  return (
    <>
      <PageHead hint={say("admin.certificate.hint")} />
      <Stack>
        {data && <StoppedComputers hosts={data.stoppedComputers} moment="after" />}
        <SimpleGrid cols={{ base: 1, lg: 2 }}>
          <Section
            title={say(data?.inForce?.expired ? "admin.certificate.expired" : "admin.certificate.force")}
          >
            {data ? <CurrentCertificate view={data} /> : <Skeleton h={220} />}
          </Section>
          <Section title={say("admin.certificate.names")}>
            {data ? <HostNames view={data} /> : <Skeleton h={220} />}
          </Section>
        </SimpleGrid>
        {data && <PlainTrafficSection view={data} />}
        {data?.inForce && <SourceChoice view={data} />}
      </Stack>
    </>
  );
}

function SourceChoice({ view }: { readonly view: CertificateView }) {
  const { say } = useWords();
  const [selected, setSelected] = useState<CertificateSource | undefined>();
  const isNarrow = useMediaQuery("(max-width: 40em)");
  const source = selected ?? (view.acme ? "acme" : view.source);
  return (
    <Section title={say("admin.certificate.ways")}>
      <SegmentedControl
        aria-label={say("admin.certificate.ways")}
        value={source}
        orientation={isNarrow ? "vertical" : "horizontal"}
        fullWidth={isNarrow}
        onChange={(value) => setSelected(value as CertificateSource)}
        data={certificateSources.map((value) => ({
          value,
          label: (
            <Group gap={6} justify="center" wrap="nowrap">
              {value === view.source && (
                <IconCircleCheck size={18} aria-label={say("admin.certificate.way.now")} />
              )}
              {say(`admin.certificate.way.${value}`)}
            </Group>
          ),
        }))}
      />
      <Stack maw={640}>
        {source === "own" && <OwnCertificate view={view} />}
        {source === "uploaded" && <CertificateUploadForm />}
        {source === "acme" && <AcmeOrderPanel acme={view.acme} names={view.names} />}
      </Stack>
    </Section>
  );
}
