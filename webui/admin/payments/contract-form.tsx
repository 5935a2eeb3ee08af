// Form of a contract with a payment provider: the fields that this provider asks for, amounts, and the addresses that it has to know.
import { Alert, Button, Group, PasswordInput, Select, Stack, Switch, Text, TextInput } from "@mantine/core";
import { IconAddressBook } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type {
  PaymentContractView,
  PaymentProviderView,
} from "../../../daemon/features/payments/routes/contracts.ts";
import { formatAmount, readAmount } from "../../../daemon/words/format.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Copied } from "../../shared/copied.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { ToldOrConflict } from "../parts/conflict.tsx";
import { type NameAndTitle, TitledNameInput, titleOf } from "../parts/name-input.tsx";
import { TrialChecks } from "./trial-checks.tsx";

interface Props {
  readonly contract?: PaymentContractView;
  readonly providers: readonly PaymentProviderView[];
  readonly done: () => void;
  /** Opens a contract that has just been added: it is tested next. */
  readonly added?: (contract: PaymentContractView) => void;
  /** Begins it again with what the box has by now. */
  readonly anew?: () => void;
}

/** Amounts as people type them, with spaces or semicolons between. */
const amountsIn = (typed: string): (number | undefined)[] =>
  typed
    .split(/[\s;]+/)
    .filter((part) => part !== "")
    .map(readAmount);

export function ContractForm({ contract, providers, done, added, anew }: Props) {
  const { say, money, language } = useWords();
  const [naming, setNaming] = useState<NameAndTitle>({
    name: contract?.name ?? "",
    title: contract?.title ?? "",
  });
  const [chosen, choose] = useState(contract?.provider ?? providers[0]?.name ?? "");
  const [fields, setFields] = useState<Readonly<Record<string, string>>>(contract?.fields ?? {});
  const [amounts, setAmounts] = useState(
    (contract?.amounts ?? []).map((amount) => formatAmount(language, amount)).join(" "),
  );
  const [site, setSite] = useState(contract?.site ?? "");
  const [offered, setOffered] = useState(contract?.offered ?? false);
  const [version] = useState(contract?.version ?? 0);
  const provider = providers.find(({ name }) => name === chosen);
  const typed = amountsIn(amounts);
  const { mutate, error, isPending } = useAct(
    (seen: number) =>
      ask("PUT /api/v1/payment-contracts/{contract}", {
        params: { contract: naming.name },
        body: {
          provider: chosen,
          title: titleOf(naming),
          fields,
          site,
          offered,
          version: seen,
          amounts: typed.flatMap((amount) => amount ?? []),
        },
      }),
    (saved) => (added ? added(saved) : done()),
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        mutate(version);
      }}
    >
      <Stack>
        <Name
          contract={contract}
          providers={providers}
          naming={naming}
          setNaming={setNaming}
          chosen={chosen}
          choose={choose}
        />
        {provider && <Fields provider={provider} contract={contract} fields={fields} set={setFields} />}
        <TextInput
          label={say("contracts.amounts")}
          description={provider && say("contracts.amounts.hint", { amount: money(provider.least) })}
          placeholder="5 10 20"
          value={amounts}
          onChange={(event) => setAmounts(event.currentTarget.value)}
          error={typed.includes(undefined) ? say("page.amount.wrong") : undefined}
          autoComplete="off"
        />
        <Sites value={site} change={setSite} />
        {contract && <Register contract={contract} isNeeded={provider?.registersAddress ?? false} />}
        <Switch
          label={say("contracts.offered")}
          checked={offered}
          onChange={(event) => setOffered(event.currentTarget.checked)}
        />
        <ToldOrConflict
          error={error}
          fields={[]}
          keep={() => mutate(contract?.version ?? 0)}
          take={() => anew?.()}
        />
        <Group>
          <Button type="submit" loading={isPending} disabled={typed.includes(undefined)}>
            {say(contract ? "page.save" : "contracts.add")}
          </Button>
        </Group>
        {contract && <Acts contract={contract} done={done} />}
      </Stack>
    </form>
  );
}

interface NameProps extends Pick<Props, "providers"> {
  readonly contract: PaymentContractView | undefined;
  readonly naming: NameAndTitle;
  readonly setNaming: (naming: NameAndTitle) => void;
  readonly chosen: string;
  readonly choose: (provider: string) => void;
}

/** Name on the button; a new contract gets its provider with it. */
function Name({ contract, providers, naming, setNaming, chosen, choose }: NameProps) {
  const { say } = useWords();
  if (contract)
    return (
      <TextInput
        label={say("place.title")}
        description={say("contracts.title.hint")}
        value={naming.title}
        onChange={(event) => setNaming({ ...naming, title: event.currentTarget.value })}
        maxLength={64}
        autoComplete="off"
      />
    );
  return (
    <>
      <Select
        label={say("contracts.provider")}
        value={chosen}
        onChange={(name) => name && choose(name)}
        allowDeselect={false}
        data={providers.map(({ name, title }) => ({ value: name, label: title }))}
      />
      <TitledNameInput value={naming} change={setNaming} hint={say("contracts.title.hint")} />
    </>
  );
}

interface FieldsProps {
  readonly provider: PaymentProviderView;
  readonly contract: PaymentContractView | undefined;
  readonly fields: Readonly<Record<string, string>>;
  readonly set: (fields: Readonly<Record<string, string>>) => void;
}

function Fields({ provider, contract, fields, set }: FieldsProps) {
  const { say } = useWords();
  const inputs = provider.fields.map(({ name, label, secret, optional, options }) => {
    const value = fields[name] ?? "";
    const put = (text: string): void => set({ ...fields, [name]: text });
    const isKept = contract?.secrets.includes(name) ?? false;
    if (options.length > 0)
      return (
        <Select
          key={name}
          label={label}
          value={value || (options[0]?.value ?? "")}
          onChange={(option) => option && put(option)}
          allowDeselect={false}
          data={options}
        />
      );
    const Input = secret ? PasswordInput : TextInput;
    return (
      <Input
        key={name}
        label={label}
        {...(isKept ? { description: say("contracts.secret.kept") } : {})}
        value={value}
        onChange={(event) => put(event.currentTarget.value)}
        required={!optional && !isKept}
        withAsterisk={false}
        maxLength={1000}
        autoComplete={secret ? "new-password" : "off"}
        spellCheck={false}
      />
    );
  });
  return <>{inputs}</>;
}

/** Shown where there is more than one site. */
function Sites({ value, change }: { readonly value: string; readonly change: (site: string) => void }) {
  const { say } = useWords();
  const { data } = useQuery({ queryKey: ["sites"], queryFn: () => ask("GET /api/v1/sites", { query: {} }) });
  const sites = data?.units ?? [];
  if (sites.length === 0) return null;
  return (
    <Select
      label={say("contracts.site")}
      value={value}
      onChange={(site) => change(site ?? "")}
      allowDeselect={false}
      data={[
        { value: "", label: say("contracts.site.all") },
        ...sites.map(({ name, title = name }) => ({ value: name, label: title })),
      ]}
    />
  );
}

/** Addresses of the boxes, to be copied to the provider. */
function Register({
  contract: { notification, back },
  isNeeded,
}: {
  readonly contract: PaymentContractView;
  readonly isNeeded: boolean;
}) {
  const { say } = useWords();
  if (!isNeeded) return null;
  if (notification === undefined || back === undefined)
    return (
      <Text size="sm" c="dimmed">
        {say("contracts.register.none")}
      </Text>
    );
  return (
    <Alert color="teal" icon={<IconAddressBook aria-hidden />} title={say("contracts.register")}>
      <Stack gap="xs">
        <Copied label={say("contracts.register.notification")} value={notification} />
        <Copied label={say("contracts.register.back")} value={back} />
      </Stack>
    </Alert>
  );
}

/** Test of the connection, and removal of a contract that is closed: its secrets cannot be brought back. */
function Acts({
  contract: { name, offered, problem },
  done,
}: {
  readonly contract: PaymentContractView;
  readonly done: () => void;
}) {
  const { say } = useWords();
  const params = { contract: name };
  const trial = useAct(() => ask("POST /api/v1/payment-contracts/{contract}/trial", { params }));
  const removal = useAct(() => ask("DELETE /api/v1/payment-contracts/{contract}", { params }), done);
  return (
    <>
      <Group>
        <Button variant="default" loading={trial.isPending} onClick={() => trial.mutate()}>
          {say("contracts.test")}
        </Button>
        {!offered && (
          <Button
            variant="default"
            c="var(--quoin-danger)"
            loading={removal.isPending}
            onClick={() => removal.mutate()}
          >
            {say("admin.remove")}
          </Button>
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
