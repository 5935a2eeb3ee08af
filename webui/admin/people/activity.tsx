// Page of one activity: a month's jobs beside its statement. Its name, members and budget open in drawers.
import { Menu, Stack } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useParams } from "wouter";
import type { UnitDetails } from "#features/people/routes/units.ts";
import { useAddressParams } from "#shared/address.ts";
import { useFileLinks } from "#shared/file-links.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { PendingPage, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { MonthPicker, useMonth } from "../parts/inputs/month-picker.tsx";
import { Allowed, usePermissions, Withheld } from "../parts/permissions.tsx";
import { RecordHead } from "../parts/record.tsx";
import { unitListUrl, unitQuery, unitTitle } from "../parts/unit-kinds.ts";
import { UnitBudget } from "../who-may-what/budget-opening.tsx";
import { QuotaSection } from "../who-may-what/quotas.tsx";
import { activityFileUrl } from "./activity-export.tsx";
import { ActivityMonth } from "./activity-month.tsx";
import { GiftButton } from "./gift-button.tsx";
import { UnitPage } from "./unit.tsx";
import { UnitMembers } from "./unit-members.tsx";
import { UnitMenu, UnitProfile } from "./unit-profile.tsx";
import { UnitTimeline } from "./unit-timeline.tsx";

/** The drawers, by their names in `?tab=`, which the pages of other units use for their tabs. */
const drawers = [
  { key: "profile", label: "billing.menu.profile" },
  { key: "members", label: "unit.members" },
  { key: "limits", label: "billing.menu.budget" },
  { key: "history", label: "record.history" },
] as const;

/** Whoever may not read reports gets the page that other units have. */
export function ActivityPage() {
  return usePermissions()("reports.see") ? <ActivityRecord /> : <UnitPage kind="activity" />;
}

function ActivityRecord() {
  const { say } = useWords();
  const name = decodeURIComponent(useParams<{ name: string }>().name);
  const { data: unit, error } = useQuery(unitQuery("activity", name));
  const { month } = useMonth();
  const { put } = useAddressParams();
  const { linkTo, error: fileError } = useFileLinks();
  const title = unit ? unitTitle(unit) : name;
  const code = unit?.code ?? name;
  return (
    <>
      <RecordHead
        crumbs={[{ label: say("units.back.activity"), at: unitListUrl("activity") }]}
        code={code === title ? undefined : code}
        title={title}
        state={
          unit && (
            <StatusBadge tone={unit.closed ? "unknown" : "ready"} isPill>
              {say(unit.closed ? "activities.closed" : "billing.state.open")}
            </StatusBadge>
          )
        }
        subtitle={unit?.client && say("billing.of-client", { client: unit.client })}
      >
        <MonthPicker />
        {unit && (
          <Withheld value={unit.shared ? ["local.change"] : []}>
            <UnitMenu unit={unit}>
              {drawers.map(({ key, label }) => (
                <Menu.Item key={key} onClick={() => put({ tab: key })}>
                  {say(label)}
                </Menu.Item>
              ))}
              <Menu.Item
                component="a"
                {...linkTo(activityFileUrl({ month, activity: name, of: "jobs", as: "xlsx" }))}
              >
                {say("billing.export.own-jobs")}
              </Menu.Item>
            </UnitMenu>
          </Withheld>
        )}
      </RecordHead>
      <ProblemNotice error={fileError} />
      {!unit && <PendingPage error={error} />}
      {unit && <ActivityMonth name={unit.name} month={month} />}
      {unit && (
        <Withheld value={unit.shared ? ["local.change", "printers.change"] : []}>
          <ActivityDrawer unit={unit} />
        </Withheld>
      )}
    </>
  );
}

function ActivityDrawer({ unit }: { readonly unit: UnitDetails }) {
  const { say } = useWords();
  const { params, put } = useAddressParams();
  const open = drawers.find(({ key }) => key === params.get("tab"));
  const owner = { kind: "activity", name: unit.name } as const;
  const panels: Record<(typeof drawers)[number]["key"], ReactNode> = {
    profile: <UnitProfile unit={unit} />,
    members: (
      <>
        <UnitMembers unit={unit} />
        {unit.members > 0 && (
          <div>
            <GiftButton to={owner} />
          </div>
        )}
      </>
    ),
    limits: (
      <>
        <Allowed to="money.shown">
          <UnitBudget {...owner} />
        </Allowed>
        <QuotaSection {...owner} />
      </>
    ),
    history: <UnitTimeline unit={unit} />,
  };
  return (
    <Aside
      title={open ? say(open.label) : ""}
      size={open?.key === "members" ? 880 : 520}
      close={() => put({ tab: undefined })}
    >
      {open && <Stack>{panels[open.key]}</Stack>}
    </Aside>
  );
}
