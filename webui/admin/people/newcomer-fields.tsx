// The fields of the form that adds a person: what a class list says of somebody, and the rarer ones.
import { SegmentedControl, SimpleGrid, Text } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { SwitchField } from "#shared/forms/choices.tsx";
import type { Fields } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { audiences } from "#words/choices.ts";
import { personFields } from "#words/person-fields.ts";
import { CreditOriginInput, newCreditOrigins } from "../parts/credit-origin.tsx";
import { UnitInput, UnitsInput } from "../parts/inputs/unit-input.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { useSchoolGroups } from "../parts/school-groups.ts";
import { useUnitNames } from "../parts/unit-names.ts";
import { PayFormInput, type PaymentTill } from "../tills/payment-till.tsx";
import { CardInput } from "./card-input.tsx";
import { findKind, type Newcomer, toProposalQuery } from "./newcomer.ts";

interface Props {
  readonly form: Fields<Newcomer>;
  /** Whether the person exists already, so that only their card, code and credit can still change. */
  readonly isAdded: boolean;
}

/** The two parts and the space between them must fit into a name. */
const maxNamePartLength = Math.floor((maxLengthOf("POST /api/v1/users", "name") - 1) / 2);

export function IdentityFields({ form, isAdded }: Props) {
  const { say, optionsOf } = useWords();
  const school = useSchoolGroups();
  const { titleOf } = useUnitNames("group");
  const { values } = form;
  const kind = findKind(school, values);
  const kinds = audiences.filter((each) => each !== "pupils" || school?.pupils);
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
        <TextField
          label={say("import.field.firstName")}
          maxLength={maxNamePartLength}
          data-autofocus
          {...typed}
          {...form.bind("first")}
        />
        <TextField
          label={say("import.field.lastName")}
          maxLength={maxNamePartLength}
          {...typed}
          {...form.bind("last")}
        />
      </SimpleGrid>
      {kind && (
        <SegmentedControl
          aria-label={say("first-run.list.kind")}
          value={kind}
          onChange={(value) => form.setValues({ kind: kinds.find((each) => each === value) })}
          data={optionsOf("admin.accounts.add", kinds)}
          disabled={isAdded}
        />
      )}
      <UnitInput
        kind="department"
        label={say(kind === "pupils" ? "admin.account.class" : "admin.account.department")}
        {...form.bind("department")}
        disabled={isAdded}
      />
      <TextField
        label={say("sign-in.login")}
        description={say("admin.account.login.hint")}
        {...form.bind("login")}
        value={values.login ?? proposal?.login ?? ""}
        autoCapitalize="none"
        maxLength={maxLengthOf("POST /api/v1/users", "login")}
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

interface RareFieldsProps extends Props {
  readonly reader: string | undefined;
  readonly payment: PaymentTill;
}

export function RareFields({ form, isAdded, reader, payment }: RareFieldsProps) {
  const { say } = useWords();
  const { groups, code, credit = 0, limited } = form.values;
  return (
    <>
      <TextField
        label={say("admin.account.email")}
        maxLength={personFields.email.maxLength}
        disabled={isAdded}
        {...form.bind("email")}
      />
      <UnitsInput
        kind="group"
        label={say("admin.accounts.add.other-groups")}
        words={groups}
        change={form.set("groups")}
        disabled={isAdded}
      />
      <SimpleGrid cols={{ base: 1, xs: 2 }}>
        <CardInput reader={reader} {...form.bind("card")} />
        <TextField
          label={say("person.secret.code")}
          value={code}
          change={(text) => form.setValues({ code: text.replaceAll(/\D/g, "") })}
          inputMode="numeric"
          maxLength={maxLengthOf("PUT /api/v1/users/{login}/code", "code")}
        />
        <Allowed to="money.add">
          <MoneyInput label={say("admin.accounts.first-credit")} least={0} onAmount={form.set("credit")} />
        </Allowed>
      </SimpleGrid>
      {credit > 0 && (
        <CreditOriginInput origins={newCreditOrigins} hasTill={payment.hasTill} {...form.bind("origin")} />
      )}
      <PayFormInput payment={payment} />
      <Allowed to="money.shown">
        <SwitchField
          label={say("admin.account.limited")}
          description={say(limited ? "admin.account.limited.yes" : "admin.account.limited.no")}
          disabled={isAdded}
          {...form.bind("limited")}
        />
      </Allowed>
    </>
  );
}
