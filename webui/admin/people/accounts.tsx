// Page of all users, with those who left and whose money is still here.
import { Button, SegmentedControl } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { IconPlus, IconTableImport, IconUserPlus } from "@tabler/icons-react";
import { useSearchParams } from "wouter";
import { useWords } from "../../shared/words.tsx";
import { AddAccount } from "./add-account.tsx";
import { AddGuest } from "./add-guest.tsx";
import { useBeside } from "../parts/aside.tsx";
import { ImportPeople } from "../directories/import-people.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { PeopleList } from "./people-list.tsx";

const shown = ["here", "guests", "left"] as const;
type PeopleGroup = (typeof shown)[number];

const narrowTo = { here: {}, guests: { guests: true }, left: { closed: true } } as const;
const none = { here: "admin.accounts.none", guests: "guest.none", left: "admin.accounts.none-left" } as const;
const labels = { here: "admin.accounts.here", guests: "guest.which", left: "admin.accounts.left" } as const;

export function Accounts() {
  const { say } = useWords();
  const [params] = useSearchParams();
  const show = shown.find((each) => each === params.get("show")) ?? "here";
  const [isGuest, guest] = useDisclosure(false);
  const beside = useBeside();
  return (
    <>
      <PageHead title={say("admin.page.accounts")} hint={say("admin.accounts.hint")}>
        <Allowed to="people.import">
          <ImportButton />
        </Allowed>
        <Allowed to="people.change">
          <Button variant="default" leftSection={<IconUserPlus size={18} aria-hidden />} onClick={guest.open}>
            {say("guest.add")}
          </Button>
          <Button leftSection={<IconPlus size={18} aria-hidden />} onClick={beside.add}>
            {say("admin.accounts.add")}
          </Button>
        </Allowed>
      </PageHead>
      <PeopleList
        name={say("admin.page.accounts")}
        narrow={narrowTo[show]}
        empty={{ title: say(none[show]), hint: say(`${none[show]}.hint`) }}
        tools={() => <Which show={show} />}
      />
      <AddAccount opened={beside.adding} close={beside.close} />
      <AddGuest opened={isGuest} close={guest.close} />
    </>
  );
}

function ImportButton() {
  const { say } = useWords();
  const [opened, { open, close }] = useDisclosure(false);
  return (
    <>
      <Button variant="default" leftSection={<IconTableImport size={18} aria-hidden />} onClick={open}>
        {say("import.open")}
      </Button>
      <ImportPeople opened={opened} close={close} />
    </>
  );
}

function Which({ show }: { readonly show: PeopleGroup }) {
  const { say } = useWords();
  const [, setParams] = useSearchParams();
  return (
    <SegmentedControl
      aria-label={say("admin.accounts.which")}
      value={show}
      onChange={(value) => setParams(value === "here" ? {} : { show: value })}
      data={shown.map((value) => ({ value, label: say(labels[value]) }))}
    />
  );
}
