// The fields of the form that adds a person: what a class list says of somebody, and the rarer ones.
import { SegmentedControl, SimpleGrid, Switch, Text, TextInput } from "@mantine/core";
import type { UseFormReturnType } from "@mantine/form";
import { useDebouncedValue } from "@mantine/hooks";
import { personFields } from "../../../daemon/words/person-fields.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { useApi } from "../../shared/queries.ts";
import { useWords } from "../../shared/words.tsx";
import { CreditOriginInput, newCreditOrigins } from "../parts/credit-origin.tsx";
import { useSchoolGroups } from "../parts/school-groups.ts";
import { UnitInput, UnitsInput } from "../parts/unit-input.tsx";
import { useUnitNames } from "../parts/unit-names.ts";
import { findKind, type Newcomer, toProposalQuery } from "./newcomer.ts";

interface Props {
  readonly form: UseFormReturnType<Newcomer>;
  /** Whether the person exists already, so that only their card, code and credit can still change. */
  readonly isAdded: boolean;
}

/** The two parts and the space between them must fit into a name of 200 characters. */
const maxNamePartLength = 99;

export function IdentityFields({ form, isAdded }: Props) {
  const { say } = useWords();
  const school = useSchoolGroups();
  const { titleOf } = useUnitNames("group");
  const { values } = form;
  const kind = findKind(school, values);
  const [settled] = useDebouncedValue(values, 150);
  const query = toProposalQuery(school, settled);
  const { data: proposal } = useApi("GET /api/v1/user-proposal", {
    query,
    keepsPrevious: true,
    enabled: !isAdded,
  });
  const groups = [...(proposal?.groups ?? []), ...(proposal?.inheritedGroups ?? []), ...values.groups];
  const typed = { autoComplete: "off", spellCheck: false, disabled: isAdded };
  return (
    <>
      <SimpleGrid cols={{ base: 1, xs: 2 }} verticalSpacing="sm">
        <TextInput
          label={say("import.field.firstName")}
          maxLength={maxNamePartLength}
          data-autofocus
          {...typed}
          {...form.getInputProps("first")}
        />
        <TextInput
          label={say("import.field.lastName")}
          maxLength={maxNamePartLength}
          {...typed}
          {...form.getInputProps("last")}
        />
      </SimpleGrid>
      {kind && (
        <SegmentedControl
          aria-label={say("first-run.list.kind")}
          value={kind}
          onChange={(value) => form.setValues({ kind: value === "staff" ? "staff" : "pupils" })}
          data={(["pupils", "staff"] as const).map((value) => ({
            value,
            label: say(`admin.accounts.add.${value}`),
          }))}
          disabled={isAdded}
        />
      )}
      <UnitInput
        kind="department"
        label={say(kind === "pupils" ? "admin.account.class" : "admin.account.department")}
        value={values.department}
        change={(department) => form.setValues({ department })}
        disabled={isAdded}
      />
      <TextInput
        label={say("sign-in.login")}
        description={say("admin.account.login.hint")}
        {...form.getInputProps("login")}
        value={values.login ?? proposal?.login ?? ""}
        autoCapitalize="none"
        maxLength={64}
        {...typed}
      />
      <div role="status">
        {proposal?.numbered && !isAdded && (
          <Text size="sm" fw={600}>
            {say("admin.accounts.add.namesake")}
          </Text>
        )}
        {groups.length > 0 && (
          <Text size="sm">
            {say("admin.accounts.add.groups", { groups: [...new Set(groups)].map(titleOf).join(", ") })}
          </Text>
        )}
      </div>
    </>
  );
}

export function RareFields({ form, isAdded }: Props) {
  const { say } = useWords();
  const { groups, code, credit = 0, origin, limited } = form.values;
  return (
    <>
      <TextInput
        label={say("admin.account.email")}
        maxLength={personFields.email.maxLength}
        autoComplete="off"
        disabled={isAdded}
        {...form.getInputProps("email")}
      />
      <UnitsInput
        kind="group"
        label={say("admin.accounts.add.other-groups")}
        words={groups}
        change={(chosen) => form.setValues({ groups: chosen })}
        disabled={isAdded}
      />
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <TextInput
          label={say("admin.secrets.card")}
          maxLength={64}
          autoComplete="off"
          spellCheck={false}
          {...form.getInputProps("card")}
        />
        <TextInput
          label={say("person.secret.code")}
          value={code}
          onChange={(event) => form.setValues({ code: event.currentTarget.value.replaceAll(/\D/g, "") })}
          inputMode="numeric"
          maxLength={16}
          autoComplete="off"
        />
        <MoneyInput
          label={say("admin.accounts.first-credit")}
          onAmount={(amount) => form.setValues({ credit: amount })}
        />
      </SimpleGrid>
      {credit > 0 && (
        <CreditOriginInput
          origins={newCreditOrigins}
          value={origin}
          change={(value) => form.setValues({ origin: value })}
        />
      )}
      <Switch
        label={say("admin.account.limited")}
        description={say(limited ? "admin.account.limited.yes" : "admin.account.limited.no")}
        disabled={isAdded}
        {...form.getInputProps("limited", { type: "checkbox" })}
      />
    </>
  );
}
