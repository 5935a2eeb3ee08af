// Public page that helps a device trust the box's self-issued certificate. The user compares the fingerprint,
// installs the certificate, and reopens the portal.
import { Accordion, Box, Button, Card, Group, List, Skeleton, Stack, Text, Title } from "@mantine/core";
import type { ReactNode } from "react";
import type { Answer } from "#shared/api.ts";
import { DownloadLink } from "#shared/buttons.tsx";
import { Fingerprint } from "#shared/fingerprint.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, UnreachableNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { trustHelp } from "../help.ts";
import { PublicPage } from "./public-page.tsx";
import { detectSystem } from "./systems.ts";

const fileNames = { pem: "quoin.pem", crt: "quoin.crt", profile: "quoin.mobileconfig" } as const;

/** The certificate file format that each system needs. */
const systems = [
  { key: "windows", file: "crt" },
  { key: "ios", file: "profile" },
  { key: "mac", file: "profile" },
  { key: "android", file: "crt" },
  { key: "chromeos", file: "pem" },
  { key: "linux", file: "pem" },
  { key: "firefox", file: "pem" },
] as const;

/** Matches desktop Firefox, which has its own list of trusted authorities. */
const desktopFirefoxPattern = /^(?!.*Android).*Firefox\//;

export function TrustPage() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/trust");
  if (error && !data) return <UnreachableNotice />;
  return (
    <PublicPage title={say("trust.title")} help={trustHelp}>
      {data ? <TrustSteps trust={data} /> : <Skeleton h={480} />}
    </PublicPage>
  );
}

type TrustView = Answer<"GET /api/v1/trust">;

function TrustSteps({ trust: { box, source, https, authority } }: { readonly trust: TrustView }) {
  const { say, when } = useWords();
  if (!https || !authority) return <Text>{say("trust.no-tls", { box })}</Text>;
  return (
    <>
      <Text>{say(source === "own" ? "trust.what" : "trust.vouched", { box })}</Text>
      <Step title={say("trust.first")}>
        <Text>{say("trust.compare")}</Text>
        <Fingerprint of={authority.fingerprint} />
        <Hint>{`${authority.subject} · ${say("trust.until", { at: when(authority.until) })}`}</Hint>
      </Step>
      <Step title={say("trust.second")}>
        <InstallInstructions />
        <Hint>{say("trust.only")}</Hint>
      </Step>
      <Step title={say("trust.third")}>
        <Box>
          <Button component="a" href={https} style={{ maxWidth: "100%" }}>
            {say("trust.open", { page: https })}
          </Button>
        </Box>
      </Step>
    </>
  );
}

function Step({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <Card shadow="sm" component="section">
      <Stack gap="sm">
        <Title order={2} size="h4">
          {title}
        </Title>
        {children}
      </Stack>
    </Card>
  );
}

function InstallInstructions() {
  const { say } = useWords();
  const currentSystem = desktopFirefoxPattern.test(navigator.userAgent) ? "firefox" : detectSystem(navigator);
  const ordered = systems.toSorted(
    (a, b) => Number(b.key === currentSystem) - Number(a.key === currentSystem),
  );
  return (
    <Accordion multiple defaultValue={currentSystem ? [currentSystem] : []} variant="separated" order={3}>
      {ordered.map(({ key, file }) => (
        <Accordion.Item key={key} value={key}>
          <Accordion.Control>{say(`trust.${key}`)}</Accordion.Control>
          <Accordion.Panel>
            <Stack gap="sm">
              <Group>
                <DownloadLink href={`/trust/${fileNames[file]}`} download>
                  {say(`trust.file.${file}`)}
                </DownloadLink>
              </Group>
              <List type="ordered" spacing={4}>
                {say(`trust.${key}.steps`)
                  .split("\n")
                  .map((step) => (
                    <List.Item key={step}>{step}</List.Item>
                  ))}
              </List>
            </Stack>
          </Accordion.Panel>
        </Accordion.Item>
      ))}
    </Accordion>
  );
}
