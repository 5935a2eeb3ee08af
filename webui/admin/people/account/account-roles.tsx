// Shows and edits a user's roles, and the sites and departments to which the roles apply.

import { Alert, Checkbox } from "@mantine/core";
import { useState } from "react";
import { TagsField } from "#admin/parts/inputs/list-fields.tsx";
import { AtMainBox } from "#admin/parts/main-box.tsx";
import { usePermissions } from "#admin/parts/permissions.tsx";
import { useUnitNames } from "#admin/parts/unit-names.ts";
import { ValueFact } from "#admin/parts/value-fact.tsx";
import type { UserView } from "#features/people/routes/users.ts";
import { callApi } from "#shared/api.ts";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";
import { useSession } from "#shared/sign-in/session.tsx";

type Role = UserView["roles"][number];
const offeredRoles = {
  administrator: true,
  secretary: true,
  operator: true,
  cashier: true,
  "department-head": true,
  technician: true,
  auditor: true,
  director: true,
  "print-room": true,
} satisfies Record<Role, true>;
const roles = Object.keys(offeredRoles) as readonly Role[];
const maxUnits = maxItemsOf("PATCH /api/v1/users/{login}", "scope.sites");

interface RoleChoice {
  readonly roles: readonly Role[];
  readonly sites: readonly string[];
  readonly departments: readonly string[];
}

const roleChoiceOf = ({ roles: userRoles, scope }: UserView): RoleChoice => ({
  roles: roles.filter((role) => userRoles.includes(role)),
  sites: scope?.sites ?? [],
  departments: scope?.departments ?? [],
});

/** Leaves out a scope that has not changed. */
function toScopeField({ roles: chosen, sites, departments }: RoleChoice, saved: RoleChoice) {
  if (chosen.length === 0) return { scope: {} };
  const isSame = JSON.stringify([sites, departments]) === JSON.stringify([saved.sites, saved.departments]);
  return isSame ? {} : { scope: { sites: [...sites], departments: [...departments] } };
}

export function RolesFact({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const isMe = user.login === useSession().login;
  const mayGive = usePermissions()("roles.give");
  const saved = roleChoiceOf(user);
  const format = (choice: RoleChoice): string =>
    [choice.roles.map((role) => say(`roles.${role}`)), [...choice.sites, ...choice.departments]]
      .flatMap((names) => names.join(", ") || [])
      .join(" · ") || say("person.no-role");
  const save = (choice: RoleChoice, version: number) =>
    callApi("PATCH /api/v1/users/{login}", {
      params: { login: user.login },
      body: { roles: [...choice.roles], ...toScopeField(choice, saved), version },
    });
  return (
    <ValueFact
      label={say("roles.title")}
      editKey="roles"
      value={saved}
      format={format}
      shown={isMe && mayGive ? `${format(saved)}. ${say("admin.account.administers.me")}` : undefined}
      version={user.version}
      save={mayGive && !isMe ? save : undefined}
    >
      {({ value, change }) => (
        <>
          {user.slipEndsAt !== undefined && <Alert color="yellow">{say("roles.ends-slip")}</Alert>}
          <RoleFields value={value} change={change} />
          {saved.roles.length === 0 && <RoleLockout user={{ ...user, roles: [...value.roles] }} />}
        </>
      )}
    </ValueFact>
  );
}

export function RoleLockout({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  if (!user.roleNeedsPassword || user.roles.length === 0 || user.closed) return null;
  return <Alert color="yellow">{say("roles.needs-password")}</Alert>;
}

function RoleFields({ value: choice, change }: Bound<RoleChoice>) {
  const { say, labelled } = useWords();
  const { scope } = useSession();
  // An administrator of some sites or departments gives roles only there.
  const isEverywhere = choice.sites.length + choice.departments.length === 0;
  const toggle = (role: Role): void =>
    change({
      ...choice,
      ...(isEverywhere && scope),
      roles: roles.filter((each) => choice.roles.includes(each) !== (each === role)),
    });
  return (
    <>
      <AtMainBox act="approval" />
      {roles.map((role) => (
        <Checkbox
          key={role}
          {...labelled(`roles.${role}`)}
          checked={choice.roles.includes(role)}
          onChange={() => toggle(role)}
        />
      ))}
      {choice.roles.length > 0 && (
        <>
          <UnitsInput
            kind="site"
            label={say("roles.sites")}
            units={choice.sites}
            change={(sites) => change({ ...choice, sites })}
          />
          <UnitsInput
            kind="department"
            label={say("roles.departments")}
            units={choice.departments}
            change={(departments) => change({ ...choice, departments })}
          />
        </>
      )}
    </>
  );
}

interface UnitsInputProps {
  readonly kind: "site" | "department";
  readonly label: string;
  readonly units: readonly string[];
  readonly change: (units: string[]) => void;
}

function UnitsInput({ kind, label, units, change }: UnitsInputProps) {
  const { say } = useWords();
  const [typed, setTyped] = useState("");
  const { shownOf, wordOf, choices } = useUnitNames(kind, typed);
  return (
    <TagsField
      label={label}
      description={say("roles.everywhere")}
      value={units.map(shownOf)}
      onChange={(labels) => change(labels.map(wordOf))}
      onSearchChange={setTyped}
      data={choices}
      limit={50}
      maxTags={maxUnits}
      maxLength={maxLengthOf("PATCH /api/v1/users/{login}", "scope.sites")}
      clearable
      clearButtonProps={{ "aria-label": say("admin.clear") }}
    />
  );
}
