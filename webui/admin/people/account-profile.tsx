// Profile of a user: who they are, what they belong to, and how they print.
import { Button, Group, Select, Stack, Switch, Text } from "@mantine/core";
import { useState } from "react";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { ToldOrConflict } from "../parts/conflict.tsx";
import { EndInput } from "../parts/end-input.tsx";
import { Facts } from "../parts/facts.tsx";
import {
  type LockedFields,
  type Person,
  PersonFields,
  formFields,
  personOf,
  stateOf,
} from "./person-fields.tsx";
import { Section } from "../parts/section.tsx";

const releases = ["default", "manual", "automatic"] as const;

type Change = Partial<
  Pick<UserView, "limited" | "release" | "titlesHidden" | "moreTime" | "asksActivity" | "endsAt">
>;

const lockedBy = ({ sources = [] }: UserView): LockedFields =>
  Object.fromEntries(
    sources.flatMap(({ title, fields }) => fields.map((field) => [field, title] as const)).toReversed(),
  );

export function AccountProfile({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const { mutate, error } = useAct((body: Change) =>
    ask("PATCH /api/v1/users/{login}", { params: { login: user.login }, body }),
  );
  const locked = lockedBy(user);
  const [source] = user.sources ?? [];
  const kind = source
    ? say("admin.account.kind.synced", { source: source.title })
    : say(user.guest ? "admin.account.kind.guest" : "admin.account.kind.local");
  return (
    <Section title={say("admin.account.profile")}>
      <Stack>
        <Facts
          facts={[
            [say("sign-in.login"), user.login],
            [say("admin.account.kind"), kind],
          ]}
        />
        <Named user={user} locked={locked} />
        <PrintSettings user={user} locked={locked} change={mutate} />
        <ProblemNotice error={error} />
      </Stack>
    </Section>
  );
}

interface PrintSettingsProps {
  readonly user: UserView;
  readonly locked: LockedFields;
  readonly change: (change: Change) => void;
}

function PrintSettings({ user, locked, change: mutate }: PrintSettingsProps) {
  const { say } = useWords();
  return (
    <>
      <Switch
        label={say("admin.account.limited")}
        checked={user.limited}
        onChange={(event) => mutate({ limited: event.currentTarget.checked })}
        description={say(user.limited ? "admin.account.limited.yes" : "admin.account.limited.no")}
        {...stateOf(say, locked, "limited")}
      />
      <Switch
        label={say("admin.account.asksActivity")}
        checked={user.asksActivity ?? false}
        onChange={(event) => mutate({ asksActivity: event.currentTarget.checked })}
        {...stateOf(say, locked, "asksActivity")}
      />
      <Select
        label={say("admin.account.release")}
        value={user.release}
        allowDeselect={false}
        data={releases.map((value) => ({ value, label: say(`admin.account.release.${value}`) }))}
        onChange={(value) => {
          const release = releases.find((each) => each === value);
          if (release) mutate({ release });
        }}
      />
      <Switch
        label={say("portal.mine.titles")}
        checked={user.titlesHidden}
        onChange={(event) => mutate({ titlesHidden: event.currentTarget.checked })}
      />
      <Switch
        label={say("portal.mine.time")}
        checked={user.moreTime}
        onChange={(event) => mutate({ moreTime: event.currentTarget.checked })}
      />
      <EndInput
        key={user.endsAt}
        label={say("admin.account.endsAt")}
        first={user.endsAt}
        whenLeft
        change={(end = 0) => end !== (user.endsAt ?? 0) && mutate({ endsAt: end })}
        description={say("admin.account.endsAt.hint")}
        {...stateOf(say, locked, "endsAt")}
      />
    </>
  );
}

const trimmed = (person: Person): Person =>
  Object.fromEntries(
    Object.entries(person).map(([key, value]) => [key, typeof value === "string" ? value.trim() : value]),
  ) as never;

/** Fields that differ. Released boxes know the first few only, so that nothing is sent that did not change. */
const changedIn = (mine: Person, theirs: Person): Partial<Person> =>
  Object.fromEntries(
    Object.entries(mine).filter(([key, value]) => String(value) !== String(theirs[key as keyof Person])),
  );

function Named({ user, locked }: { readonly user: UserView; readonly locked: LockedFields }) {
  const { say } = useWords();
  const [person, setPerson] = useState(personOf(user));
  // Other fields of this page change the person, too; only these were seen here.
  const [seen, setSeen] = useState(user);
  const theirs = personOf(user);
  const isOthers = !same(theirs, personOf(seen));
  const mine = trimmed(person);
  const changed = !same(mine, theirs);
  const { mutate, error, isPending, isSuccess, reset } = useAct(
    (version: number) =>
      ask("PATCH /api/v1/users/{login}", {
        params: { login: user.login },
        body: { ...changedIn(mine, theirs), version } as never,
      }),
    setSeen,
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (changed && mine.name !== "") mutate(isOthers ? seen.version : user.version);
      }}
    >
      <Stack gap="sm">
        <PersonFields person={person} change={setPerson} locked={locked} all />
        <ToldOrConflict
          error={error}
          fields={formFields.map((key) => ({
            label: say(`admin.account.${key}`),
            mine: String(mine[key]),
            theirs: String(theirs[key]),
          }))}
          keep={() => mutate(user.version)}
          take={() => {
            setPerson(theirs);
            setSeen(user);
            reset();
          }}
        />
        <Group>
          <Button type="submit" variant="default" loading={isPending} disabled={!changed || mine.name === ""}>
            {say("page.save")}
          </Button>
          {isSuccess && !changed && <Text role="status">{say("page.saved")}</Text>}
        </Group>
      </Stack>
    </form>
  );
}

const same = (one: Person, other: Person): boolean => Object.keys(changedIn(one, other)).length === 0;
