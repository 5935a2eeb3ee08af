// The fields of a user's profile. Each is shown as text, and is edited and saved separately.

import { Text, VisuallyHidden } from "@mantine/core";
import { IconLock } from "@tabler/icons-react";
import { ActivityOffer } from "#admin/parts/activity-offer.tsx";
import { EditableFact, Facts } from "#admin/parts/facts.tsx";
import { Section } from "#admin/parts/frame/section.tsx";
import { CountInput } from "#admin/parts/inputs/count-input.tsx";
import { ExpiryInput } from "#admin/parts/inputs/expiry-input.tsx";
import { TagsField } from "#admin/parts/inputs/list-fields.tsx";
import { TextareaField } from "#admin/parts/inputs/textarea-field.tsx";
import { UnitInput, UnitsInput } from "#admin/parts/inputs/unit-input.tsx";
import { Allowed, usePermissions } from "#admin/parts/permissions.tsx";
import { useReviewedSave } from "#admin/parts/review/reviewed-save.ts";
import { useSchoolGroups } from "#admin/parts/school-groups.ts";
import { useUnitNames } from "#admin/parts/unit-names.ts";
import { ValueFact } from "#admin/parts/value-fact.tsx";
import type { UserView } from "#features/people/routes/users.ts";
import { callApi } from "#shared/api.ts";
import { NativeSelectField, SwitchField } from "#shared/forms/choices.tsx";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { maxItemsOf, maxLengthOf } from "#shared/limits.ts";
import { releaseModes } from "#words/choices.ts";
import { fieldOf, freeTextFields, personFields, settingFields } from "#words/person-fields.ts";
import { BudgetsFact } from "./account-budgets.tsx";
import { AccountDelegations } from "./account-delegations.tsx";
import { RolesFact } from "./account-roles.tsx";
import { AccountTaughtNames } from "./account-taught-names.tsx";

const maxNameLength = maxLengthOf("PATCH /api/v1/users/{login}", "name");

/** Renames, and the fields that decide access, rights, payer and prices. */
const reviewedFields: readonly (keyof UserView)[] = [
  "login",
  "name",
  "groups",
  "department",
  "site",
  "activities",
  "endsAt",
];

interface Props {
  readonly user: UserView;
}

/**
 * Returns the props for editing and saving one field. A field that a directory or a list supplies is locked.
 */
function useField(user: UserView, field: keyof UserView) {
  const { say } = useWords();
  const source = user.sources?.find(({ fields }) => field === "login" || fields.includes(field))?.title;
  const mayChange = usePermissions()("people.change") && source === undefined;
  const saveReviewed = useReviewedSave();
  const save = async (value: unknown, version: number): Promise<void> => {
    const route = "PATCH /api/v1/users/{login}";
    const body = { [field]: typeof value === "string" ? value.trim() : value, version };
    const input = { params: { login: user.login }, body };
    const act = say(field === "login" || field === "name" ? "consequences.rename" : "consequences.change");
    if (reviewedFields.includes(field)) await saveReviewed(route, input, { act, subject: user.name });
    else await callApi(route, input);
  };
  return <Value,>(value: Value, format: (value: Value) => string, note?: string) => {
    const synced = source && say("admin.account.synced", { source });
    const shown = (note || synced) && (
      <span>
        {format(value) || "–"}
        {synced && (
          <Text component="span" c="dimmed" ml={6} title={synced}>
            <IconLock size={13} aria-hidden />
            <VisuallyHidden>{synced}</VisuallyHidden>
          </Text>
        )}
        {note && (
          <Hint span display="block">
            {note}
          </Hint>
        )}
      </span>
    );
    return {
      value,
      format,
      shown: shown || undefined,
      version: user.version,
      editKey: field,
      save: mayChange ? save : undefined,
    };
  };
}

/** The profile fields that a help desk needs every day. */
export function AccountProfile({ user }: Props) {
  const { say } = useWords();
  const [source] = user.sources ?? [];
  const kind = source
    ? say("admin.account.kind.synced", { source: source.title })
    : say(user.guest ? "admin.account.kind.guest" : "admin.account.kind.local");
  return (
    <Section title={say("admin.account.profile")} isBare>
      <Facts>
        <UnitFact user={user} kind="department" />
        <UnitsFact user={user} kind="group" />
        <TextFact user={user} field="email" />
        <ExpiryFact user={user} />
        <RolesFact user={user} />
        <EditableFact name={say("admin.account.kind")} value={kind} />
        <BudgetsFact user={user} />
      </Facts>
    </Section>
  );
}

/** The profile fields that seldom change, and the user's print settings. */
export function AccountSettings({ user }: Props) {
  const { say } = useWords();
  return (
    <>
      <Section title={say("person.identity")}>
        <Facts>
          <TextFact user={user} field="name" />
          <LoginFact user={user} />
          <LoginsFact user={user} />
          <UnitFact user={user} kind="site" />
          <UnitsFact user={user} kind="activity" />
          {freeTextFields.map((field) => (
            <TextFact key={field} user={user} field={field} />
          ))}
        </Facts>
      </Section>
      <ActivityOffer user={user} />
      <Section title={say("person.printing")}>
        <Facts>
          <Allowed to="money.shown">
            <SwitchFact
              user={user}
              field="limited"
              label={say("admin.account.limited")}
              note={say(user.limited ? "admin.account.limited.yes" : "admin.account.limited.no")}
            />
          </Allowed>
          {settingFields.map((field) => (
            <SettingFact key={field} user={user} field={field} />
          ))}
          <ReleaseFact user={user} />
          <SwitchFact user={user} field="titlesHidden" label={say("portal.mine.titles")} />
          <SwitchFact user={user} field="moreTime" label={say("portal.mine.time")} />
          <Allowed to="people.change">
            <AccountDelegations user={user} />
          </Allowed>
        </Facts>
      </Section>
      {!user.closed && <AccountTaughtNames login={user.login} />}
    </>
  );
}

function TextFact({
  user,
  field,
}: Props & { readonly field: "name" | "email" | (typeof freeTextFields)[number] }) {
  const label = useWords().say(`admin.account.${field}`);
  const fact = useField(user, field)<string>(user[field] ?? "", String);
  const Input = field !== "name" && personFields[field].kind === "paragraph" ? TextareaField : TextField;
  return (
    <ValueFact label={label} {...fact} isValid={(text) => field !== "name" || text.trim() !== ""}>
      {(bound) => (
        <Input
          aria-label={label}
          {...bound}
          maxLength={field === "name" ? maxNameLength : personFields[field].maxLength}
          autoComplete="off"
        />
      )}
    </ValueFact>
  );
}

function UnitFact({ user, kind }: Props & { readonly kind: "department" | "site" }) {
  const { say } = useWords();
  const { titleOf } = useUnitNames(kind);
  const pupils = useSchoolGroups()?.pupils;
  // Only a pupil's department is called a class. Who else is in a department says nothing about it.
  const isClass = kind === "department" && pupils !== undefined && user.groups.includes(pupils.group);
  const label = say(isClass ? "admin.account.class" : `admin.account.${kind}`);
  return (
    <ValueFact label={label} {...useField(user, kind)<string>(user[kind] ?? "", titleOf)}>
      {(bound) => <UnitInput kind={kind} label={label} {...bound} />}
    </ValueFact>
  );
}

function UnitsFact({ user, kind }: Props & { readonly kind: "group" | "activity" }) {
  const { say } = useWords();
  const { titleOf } = useUnitNames(kind);
  const field = kind === "group" ? "groups" : "activities";
  const format = (names: readonly string[]): string =>
    names.map((name) => (name === "*" ? say("unit.every-activity") : titleOf(name))).join(", ");
  // Neither is removed here: a group comes through another unit, and an optional activity has its own list of members.
  const others = kind === "group" ? user.inheritedGroups : user.optionalActivities;
  const note = others && say("group.inherited.list", { groups: format(others) });
  const own = (user[field] ?? []).filter((name) => !others?.includes(name));
  return (
    <ValueFact label={say(`admin.account.${field}`)} {...useField(user, field)(own, format, note)}>
      {({ value: names, change }) => <UnitsInput kind={kind} words={names} change={change} />}
    </ValueFact>
  );
}

function LoginFact({ user }: Props) {
  const { say } = useWords();
  const label = say("import.field.login");
  return (
    <ValueFact
      label={label}
      {...useField(user, "login")<string>(user.login, String)}
      isValid={(text) => text.trim() !== ""}
    >
      {(bound) => <TextField aria-label={label} description={say("admin.account.login.change")} {...bound} />}
    </ValueFact>
  );
}

function LoginsFact({ user }: Props) {
  const { say } = useWords();
  const label = say("admin.account.logins");
  return (
    <ValueFact label={label} {...useField(user, "logins")(user.logins ?? [], (logins) => logins.join(", "))}>
      {({ value: logins, change }) => (
        <TagsField
          aria-label={label}
          description={say("admin.account.logins.hint")}
          value={logins}
          onChange={change}
          maxTags={maxItemsOf("PATCH /api/v1/users/{login}", "logins")}
          maxLength={maxLengthOf("PATCH /api/v1/users/{login}", "logins")}
          splitChars={[",", ";", " "]}
          acceptValueOnBlur
        />
      )}
    </ValueFact>
  );
}

function ExpiryFact({ user }: Props) {
  const { say, when } = useWords();
  const label = say("admin.account.endsAt");
  const format = (end: number): string => (end === 0 ? say("person.no-end") : when(end));
  return (
    <ValueFact label={label} {...useField(user, "endsAt")(user.endsAt ?? 0, format)}>
      {({ change }) => (
        <ExpiryInput
          mayBePast
          label={label}
          description={say("admin.account.endsAt.hint")}
          first={user.endsAt}
          change={(end = 0) => change(end)}
        />
      )}
    </ValueFact>
  );
}

function ReleaseFact({ user }: Props) {
  const { say } = useWords();
  const label = say("admin.account.release");
  const format = (mode: UserView["release"]): string => say(`admin.account.release.${mode}`);
  return (
    <ValueFact label={label} {...useField(user, "release")(user.release, format)}>
      {(bound) => (
        <NativeSelectField
          aria-label={label}
          {...bound}
          data={releaseModes.map((value) => ({ value, label: format(value) }))}
        />
      )}
    </ValueFact>
  );
}

type SettingField = (typeof settingFields)[number];

function SettingFact({ user, field }: Props & { readonly field: SettingField }) {
  const label = useWords().say(`admin.account.${field}`);
  const bind = useField(user, field);
  const rules = fieldOf(field);
  if (rules.kind !== "limit") return <SwitchFact user={user} field={field} label={label} />;
  return (
    <ValueFact label={label} {...bind(Number(user[field] ?? 0), (limit) => String(limit || ""))}>
      {({ value, change }) => (
        <CountInput
          aria-label={label}
          max={rules.max}
          value={value || undefined}
          change={(limit = 0) => change(limit)}
        />
      )}
    </ValueFact>
  );
}

interface SwitchProps extends Props {
  readonly field: SettingField | "limited" | "titlesHidden" | "moreTime";
  readonly label: string;
  readonly note?: string;
}

function SwitchFact({ user, field, label, note }: SwitchProps) {
  const { say } = useWords();
  const format = (isOn: boolean): string => say(isOn ? "fact.yes" : "fact.no");
  return (
    <ValueFact label={label} {...useField(user, field)(Boolean(user[field]), format, note)}>
      {(bound) => <SwitchField label={label} {...bound} />}
    </ValueFact>
  );
}
