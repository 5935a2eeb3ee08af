// Page that lists all users, including former users who still have a balance. Other pages link to its
// filters as `/admin/accounts?show=cannot-print` and `?show=quota-used-up`.
import { Button, SegmentedControl } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { IconUserPlus } from "@tabler/icons-react";
import { useSearchParams } from "wouter";
import { AddButton } from "../../shared/buttons.tsx";
import { ActivityOffer } from "../parts/activity-offer.tsx";
import { useWords } from "../../shared/words.tsx";
import { UserImportButton } from "../lists/import-people.tsx";
import { Aside, useAside } from "../parts/drawer.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { AddAccountForm } from "./add-account.tsx";
import { AddGuestDrawer } from "./add-guest.tsx";
import { PeopleList } from "./people-list.tsx";

const peopleGroups = ["here", "guests", "left", "cannot-print", "quota-used-up"] as const;
type PeopleGroup = (typeof peopleGroups)[number];

const groupFilters = {
  here: {},
  guests: { guests: true },
  left: { closed: true },
  "cannot-print": { cannotPrint: true },
  "quota-used-up": { quotaUsedUp: true },
} as const;
const emptyTextKeys = {
  here: "admin.accounts.none",
  guests: "guest.none",
  left: "admin.accounts.none-left",
  "cannot-print": "standing.cannot-print.none",
  "quota-used-up": "standing.quota-used-up.none",
} as const;
const labels = {
  here: "admin.accounts.here",
  guests: "guest.which",
  left: "admin.accounts.left",
  "cannot-print": "standing.cannot-print",
  "quota-used-up": "standing.quota-used-up",
} as const;

export function AccountsPage() {
  const { say } = useWords();
  const [params] = useSearchParams();
  const group = peopleGroups.find((each) => each === params.get("show")) ?? "here";
  const [isGuestFormOpen, guestForm] = useDisclosure(false);
  const aside = useAside();
  return (
    <>
      <PageHead title={say("admin.page.accounts")} hint={say("admin.accounts.hint")}>
        <Allowed to="people.change">
          <UserImportButton />
          <Button
            variant="default"
            leftSection={<IconUserPlus size={18} aria-hidden />}
            onClick={guestForm.open}
          >
            {say("guest.add")}
          </Button>
          <AddButton onClick={aside.add}>{say("admin.accounts.add")}</AddButton>
        </Allowed>
      </PageHead>
      <ActivityOffer />
      <PeopleList
        name={say("admin.page.accounts")}
        narrow={groupFilters[group]}
        empty={{ title: say(emptyTextKeys[group]), hint: say(`${emptyTextKeys[group]}.hint`) }}
        tools={<GroupSwitch show={group} />}
      />
      <Aside title={say("admin.accounts.add")} opened={aside.adding} close={aside.close}>
        <AddAccountForm />
      </Aside>
      <AddGuestDrawer opened={isGuestFormOpen} close={guestForm.close} />
    </>
  );
}

function GroupSwitch({ show }: { readonly show: PeopleGroup }) {
  const { say } = useWords();
  const [, setParams] = useSearchParams();
  return (
    <SegmentedControl
      style={{ flexWrap: "wrap" }}
      withItemsBorders={false}
      aria-label={say("admin.accounts.which")}
      value={show}
      onChange={(value) => setParams(value === "here" ? {} : { show: value })}
      data={peopleGroups.map((value) => ({ value, label: say(labels[value]) }))}
    />
  );
}
