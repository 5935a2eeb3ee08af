// One payment: a card reader types the number and Enter, the cashier the amount and Enter. The next person can come at once.
import {
  Alert,
  Button,
  Group,
  SegmentedControl,
  Stack,
  Text,
  TextInput,
  UnstyledButton,
} from "@mantine/core";
import { IconArrowLeft, IconCircleCheck, IconSearch } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { TillPersonView, TillView } from "../../../daemon/features/tills/routes.ts";
import { useMoneyAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { Section } from "../parts/section.tsx";
import classes from "./desk.module.css";
import { PayOut } from "./pay-out.tsx";
import { VoucherCode } from "../vouchers/voucher-code.tsx";

const forms = ["cash", "cheque", "card"] as const;
type Form = (typeof forms)[number];
/** Amounts that people mostly pay, in ten-thousandths. */
const usual = [50_000, 100_000, 200_000];

export function Payment({ till }: { readonly till: TillView }) {
  const { say } = useWords();
  const [person, choose] = useState<TillPersonView>();
  const [done, setDone] = useState<string>();
  return (
    <Section title={say("till.pay")}>
      {person ? (
        <Chosen
          key={person.login}
          till={till}
          person={person}
          back={() => choose(undefined)}
          done={(sentence) => {
            setDone(sentence);
            choose(undefined);
          }}
        />
      ) : (
        <Person
          till={till}
          choose={(found) => {
            setDone(undefined);
            choose(found);
          }}
        />
      )}
      <div role="status">
        {done !== undefined && (
          <Alert color="green" icon={<IconCircleCheck aria-hidden />}>
            {done}
          </Alert>
        )}
      </div>
    </Section>
  );
}

const peopleOf = (till: string, search: string) => ({
  queryKey: ["tills", till, "people", search],
  queryFn: () => ask("GET /api/v1/tills/{till}/people", { params: { till }, query: { search } }),
});

function Person({
  till,
  choose,
}: {
  readonly till: TillView;
  readonly choose: (person: TillPersonView) => void;
}) {
  const { say, money } = useWords();
  const [typed, setTyped] = useState("");
  const [isNobody, setNobody] = useState(false);
  const search = typed.trim();
  const { data, error } = useQuery({
    ...peopleOf(till.name, search),
    enabled: search.length > 1,
    placeholderData: (before) => before,
  });
  const people = search.length > 1 ? (data?.people ?? []) : [];
  // A card reader types faster than the box answers: its Enter asks for just this number.
  const enter = async (): Promise<void> => {
    if (search === "") return;
    const found = await peopleOf(till.name, search).queryFn();
    const [first] = found.people;
    if (first) choose(first);
    else setNobody(true);
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void enter().catch(() => setNobody(true));
      }}
    >
      <Stack gap="xs">
        <TextInput
          size="lg"
          label={say("till.person")}
          placeholder={say("till.person.hint")}
          leftSection={<IconSearch size={20} aria-hidden />}
          value={typed}
          onChange={(event) => {
            setTyped(event.currentTarget.value);
            setNobody(false);
          }}
          error={isNobody ? say("till.nobody") : undefined}
          autoComplete="off"
          autoFocus
        />
        {people.map((person) => (
          <UnstyledButton key={person.login} className={classes.person} onClick={() => choose(person)}>
            <span className={classes.name}>
              {person.name}
              <Text component="span" c="dimmed" size="sm">
                {[person.login === person.name ? undefined : person.login, person.department]
                  .filter(Boolean)
                  .join(" · ")}
              </Text>
            </span>
            <span className="figures">{money(person.spendable)}</span>
          </UnstyledButton>
        ))}
        <ProblemNotice error={error} />
      </Stack>
    </form>
  );
}

interface ChosenProps {
  readonly till: TillView;
  readonly person: TillPersonView;
  readonly back: () => void;
  readonly done: (sentence: string) => void;
}

const ways = ["pay", "voucher", "pay-out"] as const;
type Way = (typeof ways)[number];

/** Shows the user at the desk, and what they came for. */
function Chosen({ till, person, back, done }: ChosenProps) {
  const { say, money } = useWords();
  const [way, setWay] = useState<Way>("pay");
  const possible = ways.filter((each) => each !== "pay-out" || till.paysOut);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape goes back from any field inside
    <div onKeyDown={(event) => event.key === "Escape" && back()}>
      <Stack gap="sm">
        <Group justify="space-between" wrap="nowrap">
          <div className={classes.name}>
            <Text fw={650} size="lg" truncate>
              {person.name}
            </Text>
            <Text c="dimmed" size="sm">
              {say("till.credit", { amount: money(person.spendable) })}
            </Text>
          </div>
          <Button
            variant="subtle"
            px="xs"
            leftSection={<IconArrowLeft size={18} aria-hidden />}
            onClick={back}
          >
            {say("till.other")}
          </Button>
        </Group>
        {person.debt !== undefined && (
          <Text c="var(--quoin-danger)" size="sm">
            {say("debts.owed", { amount: money(person.debt) })}
          </Text>
        )}
        {way === "pay" && <Amount till={till} person={person} done={done} />}
        {way === "voucher" && <VoucherCode person={person} done={done} />}
        {way === "pay-out" && <PayOut till={till} person={person} done={done} />}
        <Group gap="xs">
          {possible
            .filter((each) => each !== way)
            .map((each) => (
              <Button key={each} variant="subtle" size="compact-md" onClick={() => setWay(each)}>
                {say(`till.way.${each}`)}
              </Button>
            ))}
        </Group>
      </Stack>
    </div>
  );
}

function Amount({ till, person, done }: Omit<ChosenProps, "back">) {
  const { say, money } = useWords();
  const [amount, setAmount] = useState<number>();
  const [form, setForm] = useState<Form>("cash");
  // Raised by each button of an amount: the field begins anew with it.
  const [chosen, setChosen] = useState<{ readonly times: number; readonly first?: number }>({ times: 0 });
  const { mutate, error, isPending, failureCount } = useMoneyAct(
    (given: number, key) =>
      ask("POST /api/v1/tills/{till}/payments", {
        params: { till: till.name },
        body: { login: person.login, amount: given, form },
        key,
      }),
    ({ receipt, balance, alone }, given) => {
      const told = say("till.paid", {
        name: person.name,
        amount: money(given),
        balance: money(balance),
        receipt,
      });
      done(alone ? `${told} ${say("cluster.paid-in-alone")}` : told);
    },
  );
  const ready = amount !== undefined && amount > 0;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (ready) mutate(amount);
      }}
    >
      <Stack gap="sm">
        <Group gap="xs" align="end">
          <MoneyInput
            key={chosen.times}
            size="lg"
            w={150}
            label={say("admin.credit.amount")}
            onAmount={setAmount}
            disabled={isPending}
            autoFocus
            {...defined({ first: chosen.first })}
          />
          {usual.map((each) => (
            <Button
              key={each}
              variant="default"
              size="md"
              px="sm"
              onClick={() => {
                setAmount(each);
                setChosen({ times: chosen.times + 1, first: each });
              }}
            >
              {money(each)}
            </Button>
          ))}
        </Group>
        <SegmentedControl
          fullWidth
          aria-label={say("till.form")}
          value={form}
          onChange={(value) => setForm(forms.find((each) => each === value) ?? "cash")}
          data={forms.map((value) => ({ value, label: say(`till.form.${value}`) }))}
        />
        <ProblemNotice error={failureCount > 0 && isPending ? undefined : error} />
        {failureCount > 0 && isPending && (
          <Text role="status">{`${say("page.lost")}. ${say("page.lost.hint")}`}</Text>
        )}
        <Button
          type="submit"
          size="lg"
          loading={isPending && failureCount === 0}
          disabled={!ready || isPending}
        >
          {ready ? say("till.pay.act", { amount: money(amount) }) : say("till.pay")}
        </Button>
      </Stack>
    </form>
  );
}
