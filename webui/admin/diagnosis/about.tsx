// Page "About": the running version and its packages.
import { Button, SimpleGrid, Skeleton, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { AboutView, PackageView } from "#features/diagnosis/routes/about.ts";
import { useWords } from "#shared/languages/words.tsx";
import { LoadError, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { type Column, DataTable } from "#shared/tables/table.tsx";
import { formatDuration } from "#words/format.ts";
import { Facts } from "../parts/facts.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { aboutQuery } from "./queries.ts";

export function AboutPage() {
  const { say } = useWords();
  const { data: about, error } = useQuery(aboutQuery);
  if (error && !about) return <LoadError error={error} />;
  return (
    <>
      <PageHead hint={say("about.hint")} />
      <Stack>
        <SimpleGrid cols={{ base: 1, lg: 2 }}>
          <Section title={say("about.quoin")}>
            {about ? <VersionFacts about={about} /> : <Skeleton h={260} />}
          </Section>
          <Section title={say("about.place")}>
            {about ? <InstallationFacts about={about} /> : <Skeleton h={260} />}
          </Section>
        </SimpleGrid>
        <Packages />
      </Stack>
    </>
  );
}

function VersionFacts({ about }: { readonly about: AboutView }) {
  const { say, when, language } = useWords();
  return (
    <Facts
      facts={[
        [say("admin.box.version"), about.version],
        [say("admin.box.name"), about.name],
        [say("about.id"), about.box],
        ["Node", about.node],
        [
          say("admin.box.started"),
          `${when(about.startedAt)} · ${formatDuration(language, about.now - about.startedAt)}`,
        ],
        [say("about.license"), about.license],
      ]}
    />
  );
}

function InstallationFacts({ about }: { readonly about: AboutView }) {
  const { say, fileSize } = useWords();
  const free = fileSize(about.disk.free);
  const total = fileSize(about.disk.total);
  return (
    <Facts
      facts={[
        [say("admin.box.http"), about.https ?? about.http],
        [say("admin.box.ipp"), about.ipps ?? about.ipp],
        [say("about.data"), about.data],
        [say("about.disk"), say("about.disk.of", { free, total })],
      ]}
    />
  );
}

/** Loads the package list only on request, because the box reads hundreds of files to build it. */
function Packages() {
  const { say } = useWords();
  const [isRequested, setRequested] = useState(false);
  const { data, error } = useApi("GET /api/v1/about/packages", {
    enabled: isRequested,
    staleTime: Number.POSITIVE_INFINITY,
  });
  const columns: Column<PackageView>[] = [
    { key: "package", head: say("about.package"), text: ({ name }) => name },
    { key: "version", head: say("about.package.version") },
    {
      key: "license",
      head: say("about.license"),
      text: ({ license }) => license || say("about.package.unsaid"),
    },
  ];
  return (
    <Section title={say("about.packages")}>
      <Text>{say("about.packages.what")}</Text>
      {!isRequested && (
        <Button variant="default" style={{ alignSelf: "flex-start" }} onClick={() => setRequested(true)}>
          {say("about.packages.show")}
        </Button>
      )}
      <ProblemNotice error={error} />
      {isRequested && !error && (
        <DataTable
          name={say("about.packages")}
          columns={columns}
          rows={data?.packages}
          keyOf={({ name, version }) => `${name}@${version}`}
          empty="about.packages.none"
        />
      )}
    </Section>
  );
}
