// Page of one group, department, activity or site: its members, what applies to them, and what was printed.
import { Anchor, Grid, Group, Skeleton, Stack, Table, Text } from "@mantine/core";
import { IconArrowLeft } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { Link, useParams } from "wouter";
import type { UnitDetails } from "../../../daemon/features/people/routes/units.ts";
import { ask } from "../../shared/api.ts";
import { State } from "../../shared/states.tsx";
import { When } from "../../shared/when.tsx";
import { useWords } from "../../shared/words.tsx";
import { accountAt, endedJobAt } from "../parts/addresses.ts";
import { Failed } from "../parts/failed.tsx";
import { titleOf } from "../jobs/job-words.ts";
import { GrantPlan } from "../limits/grant-plan.tsx";
import { Quotas } from "../limits/quotas.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { SitePrinters } from "../printers/printer-site.tsx";
import { ReportPart } from "../reports/report-part.tsx";
import { Section } from "../parts/section.tsx";
import { showTimes } from "../printers/times.ts";
import { listAt, type UnitKind, unitAsked, unitTitle } from "../parts/unit-kinds.ts";
import { UnitMembers } from "./unit-members.tsx";
import { UnitProfile } from "./unit-profile.tsx";

export function Unit({ kind }: { readonly kind: UnitKind }) {
  const { say } = useWords();
  const name = decodeURIComponent(useParams<{ name: string }>().name);
  const { data: unit, error, refetch } = useQuery(unitAsked(kind, name));
  return (
    <>
      <Anchor component={Link} href={listAt(kind)} size="sm">
        <Group gap={4} component="span" display="inline-flex">
          <IconArrowLeft size={16} aria-hidden />
          {say(`units.back.${kind}`)}
        </Group>
      </Anchor>
      <PageHead
        title={unit ? unitTitle(unit) : name}
        {...(unit ? { hint: say("unit.members.count", { n: unit.members }) } : {})}
      >
        {unit?.closed && <State tone="unknown">{say("unit.closed")}</State>}
      </PageHead>
      {error && !unit && <Failed error={error} again={() => void refetch()} />}
      {!unit && !error && <Skeleton h={320} />}
      {unit && (
        <Grid gap="md">
          <Grid.Col span={{ base: 12, lg: 8 }}>
            <Stack>
              <Section title={say("unit.members")}>
                <UnitMembers unit={unit} />
              </Section>
              {kind === "site" ? (
                <Allowed to="printers.see">
                  <SitePrinters unit={unit} />
                </Allowed>
              ) : (
                <>
                  <Allowed to="reports.see">
                    <ReportPart name="users" query={{ [kind]: unit.name }} />
                  </Allowed>
                  <History unit={unit} />
                </>
              )}
            </Stack>
          </Grid.Col>
          <Grid.Col span={{ base: 12, lg: 4 }}>
            <Stack>
              <Allowed to="settings.change">
                <UnitProfile key={unit.name} unit={unit} />
              </Allowed>
              {kind === "group" && <Applies unit={unit} />}
              {kind === "group" && (
                <Allowed to="prices.change">
                  <GrantPlan group={unit.name} />
                </Allowed>
              )}
              {kind !== "site" && <Quotas kind={kind} name={unit.name} />}
            </Stack>
          </Grid.Col>
        </Grid>
      )}
    </>
  );
}

/** Prices of a group; its quota has a panel of its own. */
function Applies({ unit }: { readonly unit: UnitDetails }) {
  const { say, language } = useWords();
  return (
    <Section title={say("unit.applies")}>
      <Text fw={550}>{say("unit.prices")}</Text>
      {unit.prices.length === 0 && <Text>{say("unit.prices.none")}</Text>}
      {unit.prices.map(({ price, permille }) => (
        <Anchor
          key={price}
          component={Link}
          href={`/admin/prices?open=${encodeURIComponent(price)}`}
          className="figures"
        >
          {say("unit.price.times", { price, times: showTimes(language, permille) })}
        </Anchor>
      ))}
    </Section>
  );
}

const shownJobs = 20;

function History({ unit }: { readonly unit: UnitDetails }) {
  const words = useWords();
  const { say, money, count } = words;
  const { data } = useQuery({
    queryKey: ["jobs", "unit", unit.kind, unit.name],
    queryFn: () =>
      ask("GET /api/v1/jobs", {
        query: { ended: true, printed: true, limit: shownJobs, [unit.kind]: unit.name },
      }),
  });
  return (
    <Section title={say("unit.history")}>
      {data?.jobs.length === 0 && <Text>{say("unit.history.none")}</Text>}
      {data && data.jobs.length > 0 && (
        <Table.ScrollContainer minWidth={280}>
          <Table verticalSpacing={6}>
            <Table.Tbody>
              {data.jobs.map((job) => (
                <Table.Tr key={job.id}>
                  <Table.Td>
                    <Anchor component={Link} href={endedJobAt(job.id)} lineClamp={2} dir="auto">
                      {titleOf(words, job)}
                    </Anchor>
                  </Table.Td>
                  <Table.Td>
                    {job.login !== undefined && (
                      <Anchor component={Link} href={accountAt(job.login)}>
                        {job.login}
                      </Anchor>
                    )}
                  </Table.Td>
                  <Table.Td className="figures" ta="right" visibleFrom="sm">
                    {count(job.impressions ?? 0)}
                  </Table.Td>
                  <Table.Td className="figures" ta="right">
                    {money(job.charged ?? 0)}
                  </Table.Td>
                  <Table.Td visibleFrom="sm">
                    {job.endedAt !== undefined && <When at={job.endedAt} />}
                  </Table.Td>
                </Table.Tr>
              ))}
            </Table.Tbody>
          </Table>
        </Table.ScrollContainer>
      )}
    </Section>
  );
}
