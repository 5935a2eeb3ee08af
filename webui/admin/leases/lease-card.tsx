// The lease on its printer's page.
import { Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { IncludedPages } from "./lease-figures.tsx";
import { leaseUrl } from "./lease-url.ts";
import { leasesQuery } from "./queries.ts";

export function LeaseCard({ printer }: { readonly printer: string }) {
  const { say, calendarDay } = useWords();
  const may = usePermissions();
  const { data, error } = useQuery(leasesQuery({ printer }));
  if (!data) return <ProblemNotice error={error} />;
  const lease = data.leases.find(({ stage }) => stage !== "ended") ?? data.leases[0];
  if (!lease && !may("local.change")) return null;
  const href = lease ? leaseUrl(lease.printer) : `/admin/leases?${new URLSearchParams({ add: printer })}`;
  return (
    <Section
      title={say("lease.title")}
      beside={lease && say("lease.until", { day: calendarDay(lease.ends) })}
      aside={<SectionLink href={href}>{say(lease ? "lease.open" : "lease.add")}</SectionLink>}
    >
      {lease ? <IncludedPages lease={lease} /> : <Text c="dimmed">{say("lease.none.hint")}</Text>}
    </Section>
  );
}
