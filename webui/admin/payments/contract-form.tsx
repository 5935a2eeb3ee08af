// Form for a contract with a payment provider: the provider's own fields, the top-up amounts, and the URLs to
// register with the provider.
import { Alert, Group, Stack, Text } from "@mantine/core";
import { IconAddressBook } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { PaymentContractView, PaymentProviderView } from "#features/payments/routes/contracts.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { SwitchField } from "#shared/forms/choices.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { bindParts, type Fields, useFields } from "#shared/forms/fields.ts";
import { type Bound, FormFoot, PasswordField, TextField } from "#shared/forms/form.tsx";
import { SelectField } from "#shared/forms/select-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { formatAmount, readAmount } from "#words/format.ts";
import { VersionedForm } from "../parts/conflict.tsx";
import { type NameAndTitle, TitledNameInput, TitleInput, titleToStore } from "../parts/inputs/name-input.tsx";
import { unitsQuery } from "../parts/unit-kinds.ts";
import { TrialChecks } from "./trial-checks.tsx";

interface Props {
  readonly contract?: PaymentContractView;
  readonly providers: readonly PaymentProviderView[];
  readonly done: () => void;
  /** Called with a newly added payment provider contract, so that the caller can open it for testing. */
  readonly added?: (contract: PaymentContractView) => void;
}

/** Parses typed amounts separated by spaces or semicolons. An invalid amount becomes undefined. */
const parseAmounts = (parsedAmounts: string): (number | undefined)[] =>
  parsedAmounts
    .split(/[\s;]+/)
    .filter((part) => part !== "")
    .map(readAmount);

interface ContractValues {
  naming: NameAndTitle;
  providerName: string;
  fields: Readonly<Record<string, string>>;
  amounts: string;
  site: string;
  offered: boolean;
}

export function ContractForm({ contract, providers, done, added }: Props) {
  const { say, money, language } = useWords();
  const form = useFields<ContractValues>({
    naming: { name: contract?.name ?? "", title: contract?.title ?? "" },
    providerName: contract?.provider ?? providers[0]?.name ?? "",
    fields: contract?.fields ?? {},
    amounts: (contract?.amounts ?? []).map((amount) => formatAmount(language, amount)).join(" "),
    site: contract?.site ?? "",
    offered: contract?.offered ?? false,
  });
  const { naming, providerName, fields, amounts, site, offered } = form.values;
  const provider = providers.find(({ name }) => name === providerName);
  const parsedAmounts = parseAmounts(amounts);
  const save = useApiAction(
    "PUT /api/v1/payment-contracts/{contract}",
    (version: number) => ({
      params: { contract: naming.name },
      body: {
        provider: providerName,
        title: titleToStore(naming),
        fields,
        site,
        offered,
        version,
        amounts: parsedAmounts.flatMap((amount) => amount ?? []),
      },
    }),
    (saved) => (added ? added(saved) : done()),
  );
  return (
    <VersionedForm action={save} isReady={!parsedAmounts.includes(undefined)} stored={contract}>
      <ContractNameFields contract={contract} providers={providers} form={form} />
      {provider && (
        <ProviderFields provider={provider} contract={contract} fields={fields} set={form.set("fields")} />
      )}
      <TextField
        label={say("contracts.amounts")}
        description={
          provider &&
          say("contracts.amounts.hint", { amount: money(contract?.testPayment?.amount ?? provider.least) })
        }
        placeholder="5 10 20"
        {...form.bind("amounts")}
        error={parsedAmounts.includes(undefined) ? say("page.amount.wrong") : undefined}
      />
      <SiteSelect {...form.bind("site")} />
      {contract && <RegistrationUrls contract={contract} isNeeded={provider?.registersAddress ?? false} />}
      <SwitchField label={say("contracts.offered")} {...form.bind("offered")} />
      <FormFoot label={say(contract ? "page.save" : "contracts.add")} />
      {contract && <ContractActions contract={contract} done={done} />}
    </VersionedForm>
  );
}

interface ContractNameFieldsProps extends Pick<Props, "providers"> {
  readonly contract: PaymentContractView | undefined;
  readonly form: Fields<ContractValues>;
}

/**
 * Field for the title that users see on the payment button. For a new contract it also selects the provider.
 */
function ContractNameFields({ contract, providers, form }: ContractNameFieldsProps) {
  const { say } = useWords();
  if (contract)
    return (
      <TitleInput
        hint={say("contracts.title.hint")}
        {...bindParts(form.values.naming, form.set("naming"))("title")}
      />
    );
  return (
    <>
      <SelectField
        label={say("contracts.provider")}
        {...form.bind("providerName")}
        data={providers.map(({ name, title }) => ({ value: name, label: title }))}
      />
      <TitledNameInput isInAddress {...form.bind("naming")} hint={say("contracts.title.hint")} />
    </>
  );
}

interface ProviderFieldsProps {
  readonly provider: PaymentProviderView;
  readonly contract: PaymentContractView | undefined;
  readonly fields: Readonly<Record<string, string>>;
  readonly set: (fields: Readonly<Record<string, string>>) => void;
}

function ProviderFields({ provider, contract, fields, set }: ProviderFieldsProps) {
  const { say } = useWords();
  const inputs = provider.fields.map(({ name, label, secret, optional, options }) => {
    const value = fields[name] ?? "";
    const setField = (text: string): void => set({ ...fields, [name]: text });
    const isStored = contract?.secrets.includes(name) ?? false;
    if (options.length > 0)
      return (
        <SelectField
          key={name}
          label={label}
          value={value || (options[0]?.value ?? "")}
          change={setField}
          data={options}
        />
      );
    const Input = secret ? PasswordField : TextField;
    return (
      <Input
        key={name}
        label={label}
        description={isStored && say("secret.kept")}
        value={value}
        change={setField}
        required={!optional && !isStored}
        withAsterisk={false}
        maxLength={maxLengthOf("PUT /api/v1/payment-contracts/{contract}", "fields")}
        spellCheck={false}
      />
    );
  });
  return <>{inputs}</>;
}

/** Site picker, hidden if no sites are defined. */
function SiteSelect({ value, change }: Bound<string>) {
  const { say } = useWords();
  const { data } = useQuery(unitsQuery("site"));
  const sites = data?.units ?? [];
  if (sites.length === 0) return null;
  return (
    <SelectField
      label={say("contracts.site")}
      value={value}
      change={change}
      data={[
        { value: "", label: say("contracts.site.all") },
        ...sites.map(({ name, title = name }) => ({ value: name, label: title })),
      ]}
    />
  );
}

/** Shows the notification and return URLs that the administrator must register with the provider. */
function RegistrationUrls({
  contract: { notification, back },
  isNeeded,
}: {
  readonly contract: PaymentContractView;
  readonly isNeeded: boolean;
}) {
  const { say } = useWords();
  if (!isNeeded) return null;
  if (notification === undefined || back === undefined) return <Hint>{say("contracts.register.none")}</Hint>;
  return (
    <Alert color="teal" icon={<IconAddressBook aria-hidden />} title={say("contracts.register")}>
      <Stack gap="xs">
        <CopyField label={say("contracts.register.notification")} value={notification} />
        <CopyField label={say("contracts.register.back")} value={back} />
      </Stack>
    </Alert>
  );
}

/**
 * Buttons to test the connection to the payment provider and to delete the contract. Deleting a contract
 * loses its secrets for good, so the contract must be switched off first.
 */
function ContractActions({
  contract: { name, offered, problem },
  done,
}: {
  readonly contract: PaymentContractView;
  readonly done: () => void;
}) {
  const { say } = useWords();
  const params = { contract: name };
  const trial = useApiAction("POST /api/v1/payment-contracts/{contract}/trial", { params });
  const removal = useApiAction("DELETE /api/v1/payment-contracts/{contract}", { params }, done);
  return (
    <>
      <Group>
        <ActionButton action={trial}>{say("contracts.test")}</ActionButton>
        {!offered && (
          <ActionButton action={removal} c="var(--quoin-danger)">
            {say("admin.remove")}
          </ActionButton>
        )}
      </Group>
      {trial.data && <TrialChecks trial={trial.data} />}
      {!trial.data && !trial.error && problem !== undefined && (
        <Text size="sm">{say("contracts.problem", { problem })}</Text>
      )}
      <ProblemNotice error={trial.error ?? removal.error} />
    </>
  );
}
