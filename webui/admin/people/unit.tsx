// Page of one group, department, activity or site: its figures, then its timeline and members beside its facts.
import { Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useParams } from "wouter";
import type { UnitDetails } from "#features/people/routes/units.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PendingPage, StatusBadge } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { priceTitle } from "#words/money/price-names.ts";
import { Section } from "../parts/frame/section.tsx";
import { RecordTabs } from "../parts/frame/tabs.tsx";
import { Allowed, useIsInReach, usePermissions, Withheld } from "../parts/permissions.tsx";
import { Figure, Figures, RecordColumns, RecordHead } from "../parts/record.tsx";
import { type UnitKind, unitListUrl, unitQuery, unitTitle } from "../parts/unit-kinds.ts";
import { formatFactor } from "../printers/prices/price-factors.ts";
import { SitePrinters } from "../printers/printer/printer-site.tsx";
import { ReportExcerpt } from "../reports/report-part.tsx";
import { UnitBudget } from "../who-may-what/budget-opening.tsx";
import { GrantPlanSection } from "../who-may-what/grant-plan.tsx";
import { QuotaFigures } from "../who-may-what/quota-figures.tsx";
import { QuotaSection } from "../who-may-what/quotas.tsx";
import { GiftButton } from "./gift-button.tsx";
import { ChildGroups, DepartmentGroup } from "./group-nesting.tsx";
import { UnitMembers } from "./unit-members.tsx";
import { UnitMenu, UnitProfile } from "./unit-profile.tsx";
import { UnitTimeline } from "./unit-timeline.tsx";

export function UnitPage({ kind }: { readonly kind: UnitKind }) {
  const { say } = useWords();
  const name = decodeURIComponent(useParams<{ name: string }>().name);
  const { data: unit, error } = useQuery(unitQuery(kind, name));
  const isInReach = useIsInReach()({ [kind]: name });
  const isOwn = kind === "group" || kind === "activity" ? !unit?.shared : isInReach;
  return (
    <>
      <RecordHead
        crumbs={[{ label: say(`units.back.${kind}`), at: unitListUrl(kind) }]}
        title={unit ? unitTitle(unit) : name}
        state={
          unit?.closed && (
            <StatusBadge tone="unknown" isPill>
              {say("unit.closed")}
            </StatusBadge>
          )
        }
        subtitle={unit?.manager && `${say("unit.manager")} · ${unit.manager.name}`}
      >
        {unit && unit.members > 0 && <GiftButton to={{ kind, name: unit.name }} />}
        {unit && isOwn && <UnitMenu unit={unit} />}
      </RecordHead>
      {!unit && <PendingPage error={error} />}
      {unit && (
        <Stack key={unit.name}>
          <UnitFigures unit={unit} />
          <Withheld value={isOwn ? [] : ["local.change", "printers.change"]}>
            <UnitTabs unit={unit} />
          </Withheld>
        </Stack>
      )}
    </>
  );
}

interface Props {
  readonly unit: UnitDetails;
}

function UnitFigures({ unit: { kind, name, members } }: Props) {
  const { say, count } = useWords();
  return (
    <Figures>
      <Figure name={say("unit.members")} value={count(members)} />
      {kind !== "site" && (
        <Allowed to="reports.see">
          <MonthFigures kind={kind} name={name} />
        </Allowed>
      )}
      {(kind === "department" || kind === "activity") && <QuotaFigures kind={kind} name={name} />}
    </Figures>
  );
}

/** This month's totals, from the report that the page links to, so that the two agree. */
function MonthFigures({ kind, name }: Pick<UnitDetails, "kind" | "name">) {
  const { say, count, money } = useWords();
  const { data, error } = useApi("GET /api/v1/reports/{report}", {
    params: { report: "users" },
    query: { [kind]: name, limit: 1 },
  });
  const formatTotal = (column: "charged" | "total" | "color", format: (value: number) => string): string => {
    if (!data) return error ? say("person.state.unknown") : "…";
    // The first column holds the names of the rows, and has no value.
    const index = data.columns.findIndex(({ head }) => head === say(`report.column.${column}`)) - 1;
    const value = data.total.values[index];
    return typeof value === "number" ? format(value) : say("person.state.unknown");
  };
  return (
    <>
      <Allowed to="money.shown">
        <Figure name={say("unit.month.charged")} value={formatTotal("charged", money)} />
      </Allowed>
      <Figure name={say("unit.month.pages")} value={formatTotal("total", count)}>
        {say("unit.month.color", { pages: formatTotal("color", count) })}
      </Figure>
    </>
  );
}

function UnitTabs({ unit }: Props) {
  const { say } = useWords();
  const may = usePermissions();
  const { kind, name } = unit;
  const isSite = kind === "site";
  const facts = (
    <>
      <UnitProfile unit={unit} />
      {kind === "department" && may("reports.see") && (
        <Allowed to="money.shown">
          <UnitBudget kind={kind} name={name} />
        </Allowed>
      )}
      {kind === "department" && <DepartmentGroup unit={unit} />}
    </>
  );
  const besideFacts = (panel: ReactNode) => <RecordColumns side={facts}>{panel}</RecordColumns>;
  const members = (
    <Stack mt="md">
      <UnitMembers unit={unit} />
      {kind === "group" && <ChildGroups unit={unit} />}
    </Stack>
  );
  const limits = kind !== "site" && (
    <>
      <QuotaSection kind={kind} name={name} />
      {kind === "group" && may("money.shown") && <GroupPrices unit={unit} />}
      {kind === "group" && may("money.shown") && may("local.change") && <GrantPlanSection group={name} />}
    </>
  );
  return (
    <div>
      <RecordTabs
        name={unitTitle(unit)}
        tabs={[
          { key: "history", label: say("record.history"), panel: besideFacts(<UnitTimeline unit={unit} />) },
          { key: "members", label: say("unit.members"), count: unit.members, panel: members },
          isSite &&
            may("printers.see") && {
              key: "printers",
              label: say("admin.page.printers"),
              panel: besideFacts(<SitePrinters unit={unit} />),
            },
          may("reports.see") && {
            key: "use",
            label: say("unit.use"),
            panel: (
              <Stack mt="md">
                <ReportExcerpt query={{ [kind]: name }} />
              </Stack>
            ),
          },
          !isSite && {
            key: "limits",
            label: say(kind === "group" ? "unit.limits" : "quota.title"),
            panel: besideFacts(limits),
          },
        ]}
      />
    </div>
  );
}

/** Shows the price factors that apply to a group. Its quota has a separate section. */
function GroupPrices({ unit }: Props) {
  const { say, language } = useWords();
  return (
    <Section title={say("unit.prices")}>
      {unit.prices.length === 0 && <Text>{say("unit.prices.none")}</Text>}
      {unit.prices.map(({ price, permille }) => (
        <PageLink key={price} href={`/admin/prices?open=${encodeURIComponent(price)}`} className="figures">
          {say("unit.price.times", {
            price: priceTitle(language, price),
            times: formatFactor(language, permille),
          })}
        </PageLink>
      ))}
    </Section>
  );
}
