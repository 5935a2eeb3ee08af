// Roles of a user, and the sites and departments within which they hold.
import { Button, Checkbox, Group, Stack, TagsInput, Text } from "@mantine/core";
import { useState } from "react";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { useSession } from "../../shared/session.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import { useUnitNames } from "../parts/unit-input.tsx";

type Role = UserView["roles"][number];
const shown = {
  administrator: true,
  operator: true,
  cashier: true,
  "department-head": true,
  technician: true,
  auditor: true,
} satisfies Record<Role, true>;
const roles = Object.keys(shown) as readonly Role[];
const mostUnits = 50;

interface RoleChoice {
  readonly roles: readonly Role[];
  readonly sites: readonly string[];
  readonly departments: readonly string[];
}

const givenTo = ({ roles: theirs, scope }: UserView): RoleChoice => ({
  roles: roles.filter((role) => theirs.includes(role)),
  sites: scope?.sites ?? [],
  departments: scope?.departments ?? [],
});

export function AccountRoles({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const { login } = useSession();
  const [given, give] = useState(givenTo(user));
  const isMe = user.login === login;
  const before = givenTo(user);
  const isChanged = JSON.stringify(given) !== JSON.stringify(before);
  const { mutate, error, isPending, isSuccess } = useAct(() =>
    ask("PATCH /api/v1/users/{login}", {
      params: { login: user.login },
      body: {
        roles: [...given.roles],
        ...(String([given.sites, given.departments]) === String([before.sites, before.departments]) &&
        given.roles.length > 0
          ? {}
          : {
              scope:
                given.roles.length === 0
                  ? {}
                  : { sites: [...given.sites], departments: [...given.departments] },
            }),
        version: user.version,
      },
    }),
  );
  const turn = (role: Role, isOn: boolean): void =>
    give({ ...given, roles: roles.filter((each) => (each === role ? isOn : given.roles.includes(each))) });
  return (
    <Section title={say("roles.title")}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (isChanged && !isMe) mutate();
        }}
      >
        <Stack gap="sm">
          {isMe && <Text c="dimmed">{say("admin.account.administers.me")}</Text>}
          {roles.map((role) => (
            <Checkbox
              key={role}
              label={say(`roles.${role}`)}
              description={say(`roles.${role}.hint`)}
              checked={given.roles.includes(role)}
              disabled={isMe}
              onChange={(event) => turn(role, event.currentTarget.checked)}
            />
          ))}
          {given.roles.length > 0 && (
            <>
              <Units
                kind="site"
                label={say("roles.sites")}
                units={given.sites}
                change={(sites) => give({ ...given, sites })}
                disabled={isMe}
              />
              <Units
                kind="department"
                label={say("roles.departments")}
                units={given.departments}
                change={(departments) => give({ ...given, departments })}
                disabled={isMe}
              />
            </>
          )}
          <ProblemNotice error={error} />
          {!isMe && (
            <Group>
              <Button type="submit" variant="default" loading={isPending} disabled={!isChanged}>
                {say("page.save")}
              </Button>
              {isSuccess && !isChanged && <Text role="status">{say("page.saved")}</Text>}
            </Group>
          )}
        </Stack>
      </form>
    </Section>
  );
}

interface UnitsProps {
  readonly kind: "site" | "department";
  readonly label: string;
  readonly units: readonly string[];
  readonly change: (units: string[]) => void;
  readonly disabled: boolean;
}

function Units({ kind, label, units, change, disabled }: UnitsProps) {
  const { say } = useWords();
  const { shownOf, wordOf, choices } = useUnitNames(kind);
  return (
    <TagsInput
      label={label}
      description={say("roles.everywhere")}
      value={units.map(shownOf)}
      onChange={(shown) => change(shown.map(wordOf))}
      data={choices}
      maxTags={mostUnits}
      maxLength={200}
      disabled={disabled}
      clearable
      clearButtonProps={{ "aria-label": say("admin.clear") }}
    />
  );
}
