// Takes one payment: the card reader types the card number and Enter, then the cashier types the amount and
// Enter. The form is then ready for the next person.

import { Alert, Button, Group, SegmentedControl, Stack, Text, UnstyledButton } from "@mantine/core";
import { IconArrowLeft, IconCircleCheck, IconSearch } from "@tabler/icons-react";
import { useCallback, useEffect, useState } from "react";
import type { VisitBill } from "#features/people/routes/visits.ts";
import type { TillPersonView, TillView } from "#features/tills/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { useAddressParams } from "#shared/address.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { UsableNotice } from "#shared/money/credit-parts.tsx";
import { useApi } from "#shared/queries.ts";
import { payForms } from "#words/choices.ts";
import { roundToCoin } from "#words/format.ts";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { useIsServiceOn } from "../parts/settings/services-on.ts";
import { accountUrl, payOutUrl } from "../parts/urls.ts";
import { VoucherCodeForm } from "../vouchers/voucher-code.tsx";
import classes from "./desk.module.css";
import { PayOutForm } from "./pay-out.tsx";
import { FoundVoucher } from "./voucher.tsx";

type PaymentForm = (typeof payForms)[number];
/** The most common amounts, in ten-thousandths of the currency unit. */
const presetAmounts = [50_000, 100_000, 200_000];

/** Holds the person who is being served. A link can name them in `?customer=`. */
function useCustomer(till: TillView) {
  const [chosen, setChosen] = useState<TillPersonView>();
  const { params, put } = useAddressParams();
  const login = params.get("customer") ?? "";
  const { data } = useApi("GET /api/v1/tills/{till}/people", {
    params: { till: till.name },
    query: { search: login },
    enabled: login !== "",
  });
  const choose = (person: TillPersonView | undefined): void => {
    setChosen(person);
    if (login !== "") put({ customer: "" });
  };
  const linked = data?.people.find((each) => each.login === login && !each.closedId);
  return [login === "" ? chosen : linked, choose] as const;
}

export function TillPayment({ till }: { readonly till: TillView }) {
  const { say } = useWords();
  const [person, setPerson] = useCustomer(till);
  const [confirmation, setConfirmation] = useState<string>();
  const [confirmedReceipt, setConfirmedReceipt] = useState<string>();
  const isUndone = till.receipts.some(({ receipt, back }) => back && receipt === confirmedReceipt);
  const confirm = useCallback((sentence?: string, receipt?: string): void => {
    setConfirmation(sentence);
    setConfirmedReceipt(receipt);
  }, []);
  return (
    <Section title={say("till.pay")}>
      {person ? (
        <CustomerPanel
          key={person.login}
          till={till}
          person={person}
          back={() => setPerson(undefined)}
          done={(sentence, receipt) => {
            confirm(sentence, receipt);
            setPerson(undefined);
          }}
        />
      ) : (
        <PersonSearch
          till={till}
          done={confirm}
          choose={(found) => {
            setConfirmation(undefined);
            setPerson(found);
          }}
        />
      )}
      <div role="status">
        {confirmation !== undefined && !isUndone && (
          <Alert color="green" icon={<IconCircleCheck aria-hidden />}>
            {confirmation}
          </Alert>
        )}
      </div>
    </Section>
  );
}

export function PersonSearch({
  till,
  choose,
  done,
}: {
  readonly till: TillView;
  /** Is told of a voucher that was used. Without it, only people are found. */
  readonly done?: (sentence: string | undefined) => void;
  readonly choose: (person: TillPersonView) => void;
}) {
  const { say, money } = useWords();
  const form = useFields({ typed: "" });
  const { typed } = form.values;
  const search = typed.trim();
  const request = { params: { till: till.name }, query: { search } };
  const { data, error, isPlaceholderData } = useApi("GET /api/v1/tills/{till}/people", {
    ...request,
    enabled: search.length > 1,
    keepsPrevious: true,
  });
  const notFound = say(
    useIsServiceOn()("library") ? "till.nobody.library" : done ? "till.nobody" : "admin.person.none",
  );
  const showNotFound = (): void => form.setFieldError("typed", notFound);
  const people = search.length > 1 ? (data?.people ?? []) : [];
  const voucher = isPlaceholderData || !done ? undefined : data?.voucher;
  const hasVoucher = voucher !== undefined;
  // The last confirmation must not be read as this voucher's.
  useEffect(() => {
    if (hasVoucher) done?.(undefined);
  }, [hasVoucher, done]);
  // A card reader types faster than the search responds, so on Enter look up the complete input directly.
  const chooseOnlyMatch = async (): Promise<void> => {
    if (search === "") return;
    const found = await callApi("GET /api/v1/tills/{till}/people", request);
    const [first, another] = found.people;
    if (another) form.setFieldError("typed", say("till.several"));
    else if (first) choose(first);
    else if (!found.voucher || !done) showNotFound();
  };
  return (
    <Form onSubmit={form.onSubmit(() => void chooseOnlyMatch().catch(showNotFound))} gap="xs">
      <TextField
        size="lg"
        label={say(done ? "till.person" : "till.person.only")}
        placeholder={say("till.person.hint")}
        leftSection={<IconSearch size={20} aria-hidden />}
        data-no-draft
        {...form.bind("typed")}
        autoFocus
        data-autofocus
      />
      {people.map((person) => (
        <UnstyledButton
          key={person.closedId ?? person.login}
          className={classes.person}
          onClick={() => choose(person)}
        >
          <span className={classes.name}>
            {person.name}
            <Hint span>
              {person.visit && !person.closedId ? (
                <BillLine bill={person.visit} />
              ) : (
                <Identity person={person} />
              )}
            </Hint>
            {person.waiting && person.waiting.due > 0 && (
              <Hint span>
                <BillLine bill={person.waiting} />
              </Hint>
            )}
          </span>
          <span className="figures">
            {money(person.visit && !person.closedId ? person.visit.due : person.credit)}
          </span>
        </UnstyledButton>
      ))}
      {voucher && (
        <FoundVoucher
          key={search}
          till={till}
          code={search}
          voucher={voucher}
          done={(sentence) => {
            form.reset();
            done?.(sentence);
          }}
        />
      )}
      <ProblemNotice error={error} />
    </Form>
  );
}

/** Tells namesakes apart. */
function Identity({ person: { login, name, department, closedId } }: { readonly person: TillPersonView }) {
  const { say } = useWords();
  return [login !== name && login, department, closedId && say("person.state.closed")]
    .filter(Boolean)
    .join(" · ");
}

interface CustomerPanelProps {
  readonly till: TillView;
  readonly person: TillPersonView;
  readonly back: () => void;
  readonly done: (sentence: string, receipt?: string) => void;
}

const operations = ["pay", "voucher", "pay-out"] as const;

/** Shows the user at the desk and the form for their payment, voucher or pay-out. */
function CustomerPanel({ till, person, back, done }: CustomerPanelProps) {
  const { say, money } = useWords();
  const isOpen = person.closedId === undefined;
  const isAvailable = {
    pay: isOpen || person.debt !== undefined,
    voucher: useIsServiceOn()("vouchers") && isOpen,
    "pay-out": till.paysOut && (isOpen || person.own > 0),
  };
  const availableOperations = operations.filter((each) => isAvailable[each]);
  const bill = isOpen ? (person.visit ?? person.waiting) : undefined;
  const { unused = 0 } = person;
  const [operation, setOperation] = useState(unused > 0 && till.paysOut ? "pay-out" : availableOperations[0]);
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape goes back from any field inside
    <div onKeyDown={(event) => event.key === "Escape" && back()}>
      <Stack gap="sm">
        <Group justify="space-between" wrap="nowrap">
          <div className={classes.name}>
            <Text fw={650} size="lg" truncate>
              {person.name}
            </Text>
            {!(person.visit && isOpen) && (
              <Hint>
                <Identity person={person} />
              </Hint>
            )}
            <Hint>{say("till.credit", { amount: money(person.credit) })}</Hint>
            <UsableNotice usable={person.usable} />
          </div>
          <Button variant="subtle" px="xs" leftSection={<IconArrowLeft aria-hidden />} onClick={back}>
            {say("till.other")}
          </Button>
        </Group>
        {bill && <Bill bill={bill} />}
        {unused > 0 && isOpen && (
          <Alert color="yellow">
            {say(till.paysOut ? "till.unused" : "till.unused.kept", { amount: money(unused) })}
          </Alert>
        )}
        {person.debt !== undefined && (
          <Text c="var(--quoin-danger)" size="sm">
            {say("debts.owed", { amount: money(person.debt) })}
          </Text>
        )}
        {person.vouchers?.map((voucher) => (
          <FoundVoucher key={voucher.code} till={till} code={voucher.code} voucher={voucher} done={done} />
        ))}
        {operation === undefined && person.closedId !== undefined && person.own > 0 && (
          <>
            <Text size="sm">{say("till.closed-account")}</Text>
            <Allowed to="money.correct">
              <SectionLink href={payOutUrl(person.closedId, person.login)}>
                {say("visitors.refund")}
              </SectionLink>
            </Allowed>
          </>
        )}
        {operation === "pay" && <AmountForm till={till} person={person} done={done} />}
        {operation === "voucher" && <VoucherCodeForm person={person} done={done} />}
        {operation === "pay-out" && <PayOutForm till={till} person={person} done={done} />}
        <Group gap="xs">
          {availableOperations
            .filter((each) => each !== operation)
            .map((each) => (
              <Button key={each} variant="subtle" size="compact-md" onClick={() => setOperation(each)}>
                {say(`till.way.${each}`)}
              </Button>
            ))}
        </Group>
        <Allowed to="money.refund">
          <Refunds person={person} />
        </Allowed>
      </Stack>
    </div>
  );
}

/** Leads to the refunds that the person has asked for, and to their prints. */
function Refunds({ person }: { readonly person: TillPersonView }) {
  const { say, money } = useWords();
  const may = usePermissions();
  const login = person.closedId ?? person.login;
  // The page of a closed account lists no jobs.
  const prints = person.closedId ? `/admin/jobs/ended?user=${login}` : accountUrl(login);
  const { data } = useApi("GET /api/v1/refund-requests");
  return (
    <>
      {data?.requests
        .filter((request) => request.login === login && !request.decision)
        .map(({ reservation, amount }) => (
          <SectionLink key={reservation} href={`/admin/refunds?open=${encodeURIComponent(reservation)}`}>
            {say("till.refund.asked", { amount: money(amount) })}
          </SectionLink>
        ))}
      {may("people.see") ? (
        <SectionLink href={prints}>{say("till.refund.prints")}</SectionLink>
      ) : (
        <Hint>{say("till.refund.operator")}</Hint>
      )}
    </>
  );
}

function BillLine({ bill: { documents, pages, due } }: { readonly bill: VisitBill }) {
  const { say, money } = useWords();
  return say("till.visit", { n: documents, pages: say("portal.pages", { n: pages }), amount: money(due) });
}

/** Shows what the waiting documents lack, without those that money would not print. The desk never sees the titles. */
function Bill({ bill }: { readonly bill: VisitBill }) {
  const { say, printerName } = useWords();
  const printers = bill.printers.map((printer) => printerName(printer)).join(", ");
  return (
    <div>
      {(bill.documents > 0 || bill.leftOut === 0) && (
        <Text fw={600}>
          <BillLine bill={bill} />
        </Text>
      )}
      {bill.documents > 0 && <Hint>{say("till.visit.at", { printers })}</Hint>}
      {bill.leftOut > 0 && <Hint>{say("till.visit.left-out", { n: bill.leftOut })}</Hint>}
    </div>
  );
}

interface AmountFormProps extends Pick<CustomerPanelProps, "till" | "done"> {
  readonly person: Pick<TillPersonView, "login" | "closedId" | "name" | "debt" | "visit" | "waiting">;
  /** The amount that the form starts with, such as the credit that was missing for a refused job. */
  readonly asked?: number | undefined;
}

/** Returns the amount to propose. A closed account takes no more than it owes. */
function findDue(
  person: AmountFormProps["person"],
  asked: number | undefined,
  currency: string,
): number | undefined {
  if (person.closedId) return roundToCoin(person.debt ?? 0, currency, Math.floor);
  const lacking = asked || (person.visit ?? person.waiting)?.due || (person.visit && person.debt) || 0;
  return roundToCoin(lacking, currency, Math.ceil) || undefined;
}

export function AmountForm({ till, person, asked, done }: AmountFormProps) {
  const { say, money, optionsOf, currency } = useWords();
  const due = findDue(person, asked, currency);
  const form = useFields({ amount: due, paidBy: "cash" as PaymentForm });
  const { amount, paidBy } = form.values;
  // Each preset button increments `times`, which remounts the amount field with `first` as its value.
  const [preset, setPreset] = useState({ times: 0, first: due });
  const findExtra = (paid = 0): number => (person.visit && due ? paid - due : 0);
  const pay = useApiAction(
    "POST /api/v1/tills/{till}/payments",
    (paidAmount: number) => ({
      params: { till: till.name },
      body: { login: person.closedId ?? person.login, amount: paidAmount, form: paidBy },
    }),
    ({ receipt, balance, alone, deferred }, paidAmount) => {
      const message = say(person.visit?.documents ? "till.paid.visitor" : "till.paid", {
        name: person.name,
        amount: money(paidAmount),
        balance: money(balance),
        receipt,
      });
      const note = deferred ? "cluster.paid-in-deferred" : "cluster.paid-in-alone";
      const extra = findExtra(paidAmount);
      const sentences = [
        message,
        alone && say(note),
        extra > 0 && say("till.paid.extra", { amount: money(extra) }),
      ];
      done(sentences.filter(Boolean).join(" "), receipt);
    },
  );
  const ready = amount !== undefined && amount > 0;
  return (
    <Form
      record={[till.name, person.login, asked]}
      action={pay}
      isReady={ready && !pay.isPending}
      onSubmit={form.onSubmit(() => {
        if (ready) pay.mutate(amount);
      })}
      gap="sm"
    >
      <Group gap="xs" align="end">
        <MoneyInput
          key={preset.times}
          size="lg"
          w={150}
          label={say("admin.credit.amount")}
          aria-required
          least={1}
          onAmount={form.set("amount")}
          disabled={pay.isPending}
          autoFocus
          data-autofocus
          first={preset.first}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
        {(due === undefined || person.waiting) &&
          presetAmounts.map((each) => (
            <Button
              key={each}
              variant="default"
              size="md"
              px="sm"
              onClick={() => {
                form.setValues({ amount: each });
                setPreset({ times: preset.times + 1, first: each });
              }}
            >
              {money(each)}
            </Button>
          ))}
      </Group>
      <SegmentedControl
        fullWidth
        aria-label={say("till.form")}
        {...form.getInputProps("paidBy")}
        data={optionsOf("till.form", payForms)}
      />
      <ProblemNotice error={pay.failureCount > 0 && pay.isPending ? undefined : pay.error} />
      {pay.failureCount > 0 && pay.isPending && (
        <Text role="status">{`${say("page.lost")}. ${say("page.lost.hint")}`}</Text>
      )}
      <SubmitButton size="lg" loading={pay.isPending && pay.failureCount === 0}>
        {ready ? say("till.pay.act", { amount: money(amount) }) : say("till.pay")}
      </SubmitButton>
      {due !== undefined && paidBy === "cash" && findExtra(amount) > 0 && (
        <Button
          variant="default"
          size="md"
          h="auto"
          py="xs"
          styles={{ label: { whiteSpace: "normal" } }}
          disabled={pay.isPending}
          onClick={() => pay.mutate(due)}
        >
          {say("till.pay.change", { amount: money(due), change: money(findExtra(amount)) })}
        </Button>
      )}
    </Form>
  );
}
