// Page that lists all users, including those who have left. Other pages link to its
// filters as `/admin/accounts?show=cannot-print` and `?show=quota-used-up`.
import { Group, SegmentedControl } from "@mantine/core";
import { Redirect, useSearchParams } from "wouter";
import { AddButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { LinkButton } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { UserImportButton } from "../lists/import-people.tsx";
import { ActivityOffer } from "../parts/activity-offer.tsx";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { AddAccountForm } from "./add-account.tsx";
import { AddGuestButton } from "./add-guest.tsx";
import { PeopleList } from "./people-list.tsx";

const peopleGroups = ["here", "guests", "left", "cannot-print", "quota-used-up"] as const;

const groups = {
  here: { narrow: {}, label: "admin.accounts.here", none: "admin.accounts.none" },
  guests: { narrow: { guests: true }, label: "guest.which", none: "guest.none" },
  left: { narrow: { left: true }, label: "admin.accounts.left", none: "admin.accounts.none-left" },
  "cannot-print": {
    narrow: { cannotPrint: true },
    label: "standing.cannot-print",
    none: "standing.cannot-print.none",
  },
  "quota-used-up": {
    narrow: { quotaUsedUp: true },
    label: "standing.quota-used-up",
    none: "standing.quota-used-up.none",
  },
} as const;

export function AccountsPage() {
  const { say } = useWords();
  const [params, setParams] = useSearchParams();
  const group = peopleGroups.find((each) => each === params.get("show")) ?? "here";
  const { narrow, none } = groups[group];
  // Guests stand under the tab of visitors where the place shows it.
  const withoutGuests = useApi("GET /api/v1/unused-services").data?.hiddenTabs.includes("visitors") === false;
  const aside = useAside();
  const may = usePermissions();
  // Whoever gives cards is also asked to add people. Those who only read need no such advice.
  const lacksRole = may("cards.change") && !may("people.change");
  if (withoutGuests && group === "guests") return <Redirect to="/admin/visitors/guests" replace />;
  return (
    <>
      <PageHead hint={say(lacksRole ? "roles.secretary.needed" : "admin.accounts.hint")}>
        <Allowed to="people.change">
          <UserImportButton />
          {!withoutGuests && <AddGuestButton />}
          <AddButton onClick={aside.add}>{say("admin.accounts.add")}</AddButton>
        </Allowed>
      </PageHead>
      <ActivityOffer />
      <PeopleList
        narrow={group === "here" && withoutGuests ? { withoutGuests } : narrow}
        empty={{ title: say(none), hint: say(`${none}.hint`) }}
        tools={
          // Reversed, so that the refund button appears left of or below the filter, and does not move it.
          <Group gap="xs" justify="flex-end" style={{ flexDirection: "row-reverse" }}>
            <SegmentedControl
              style={{ flexWrap: "wrap" }}
              withItemsBorders={false}
              aria-label={say("admin.accounts.which")}
              value={group}
              onChange={(show) => setParams(show === "here" ? {} : { show })}
              data={peopleGroups
                .filter((value) => value !== "guests" || !withoutGuests)
                .map((value) => ({ value, label: say(groups[value].label) }))}
            />
            {group === "left" && (
              <Allowed to="money.correct">
                <LinkButton href="/admin/refunds/leavers">{say("visitors.refund")}</LinkButton>
              </Allowed>
            )}
          </Group>
        }
      />
      <Aside title={say("admin.accounts.add")} opened={aside.adding} close={aside.close}>
        <AddAccountForm />
      </Aside>
    </>
  );
}

export function GuestsPage() {
  return (
    <>
      <PageHead>
        <Allowed to="people.change">
          <AddGuestButton />
        </Allowed>
      </PageHead>
      <PeopleList narrow={groups.guests.narrow} empty="guest.none" />
    </>
  );
}
