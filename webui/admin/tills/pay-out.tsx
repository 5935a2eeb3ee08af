// Form that pays credit back in cash, at tills that allow pay-outs.
import { Group } from "@mantine/core";
import type { TillPersonView, TillView } from "#features/tills/routes.ts";
import { useApiAction, useToast } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { roundToCoin } from "#words/format.ts";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { Section, SectionLink } from "../parts/frame/section.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { useTills } from "./own-till.ts";

interface Props {
  readonly till: TillView;
  readonly person: Pick<
    TillPersonView,
    "login" | "closedId" | "name" | "own" | "usable" | "credit" | "unused"
  >;
  readonly done: (sentence: string) => void;
}

interface LeaverProps {
  readonly id: string;
  readonly name: string;
  readonly amount: TillPersonView["own"];
}

/** Finds the cashier's till if it may pay out, or else the first of this box that may. */
function usePayingTill() {
  const { tills, localTills, till } = useTills();
  return { till: [till, ...localTills].find((each) => each?.paysOut), isKnown: tills !== undefined };
}

/** Offers to pay a leaver in cash, or says what prevents it. */
export function LeaverCashSection(leaver: LeaverProps) {
  const { say } = useWords();
  const { till, isKnown } = usePayingTill();
  if (!isKnown) return undefined;
  return (
    <Section title={say("payouts.cash")}>
      <Group>
        {!till && <Hint>{say("payouts.cash.none")}</Hint>}
        {!till && (
          <Allowed to="local.change">
            <SectionLink href="/admin/cash-desk#tills">{say("payouts.cash.allow")}</SectionLink>
          </Allowed>
        )}
        {till && !till.open && (
          <SectionLink href={`/admin/cash-desk?till=${till.name}`}>
            {say("refused.till-closed.named", { name: till.title })}
          </SectionLink>
        )}
        <LeaverPayOutButton {...leaver} />
      </Group>
    </Section>
  );
}

/** Pays somebody from the list of those who left, if a till that may pay out is open. */
export function LeaverPayOutButton({ id, name, amount }: LeaverProps) {
  const { say } = useWords();
  const { till } = usePayingTill();
  const toast = useToast();
  if (!till?.open) return undefined;
  return (
    <AsideButton
      size="compact-sm"
      label={say("till.way.pay-out")}
      title={say("till.named", { name: till.title })}
    >
      {(close) => (
        <PayOutForm
          till={till}
          person={{ login: id, name, own: amount, credit: amount }}
          done={(sentence) => {
            toast({ sentence });
            close();
          }}
        />
      )}
    </AsideButton>
  );
}

export function PayOutForm({ till, person, done }: Props) {
  const { say, money, currency } = useWords();
  const most = roundToCoin(
    Math.min(person.own, person.usable?.amount ?? person.credit),
    currency,
    Math.floor,
  );
  const { unused = 0 } = person;
  const first = unused > 0 ? Math.min(unused, most) : most;
  const form = useFields({
    amount: first as number | undefined,
    reason: unused > 0 ? say("till.unused.reason") : "",
  });
  const { amount = 0, reason } = form.values;
  const payOut = useApiAction(
    "POST /api/v1/tills/{till}/payouts",
    (paid: number) => ({
      params: { till: till.name },
      body: { login: person.closedId ?? person.login, amount: paid, reason: reason.trim() },
    }),
    ({ receipt, balance }, paid) =>
      done(
        say("till.paid-out", { name: person.name, amount: money(paid), balance: money(balance), receipt }),
      ),
  );
  return (
    <Form
      record={[till.name, person.login]}
      action={payOut}
      isReady={amount > 0 && reason.trim() !== ""}
      onSubmit={() => payOut.mutate(amount)}
      gap="sm"
    >
      <Group gap="sm" align="end" wrap="nowrap">
        <MoneyInput
          w={150}
          label={say("admin.credit.amount")}
          first={first}
          required
          least={1}
          onAmount={form.set("amount")}
          // A form that is filled in already must not be sent by a second Enter after the search.
          autoFocus={unused === 0}
        />
        <TextField flex={1} label={say("admin.credit.reason")} required {...form.bind("reason")} />
      </Group>
      <FormFoot label={say("till.pay-out.act", { amount: money(amount) })} size="md" row={false} />
    </Form>
  );
}
