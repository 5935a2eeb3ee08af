// Drawer that changes a user's credit by hand: a payment, a gift or a correction. Each needs a reason, which is
// recorded in the ledger. Where this box has a till, a payment goes into it, unless the cashier
// chooses otherwise.
import { Radio, Stack, Text } from "@mantine/core";
import type { UserView } from "#features/people/routes/users.ts";
import type { TillView } from "#features/tills/routes.ts";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { defined } from "#words/defined.ts";
import { LastDayInput } from "../parts/credit-origin.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { ReasonInput } from "../parts/inputs/reason-input.tsx";
import { AtMainBox } from "../parts/main-box.tsx";
import { AmountForm } from "../tills/payment.tsx";
import { TillStep, usePaymentTill } from "../tills/payment-till.tsx";

export interface CreditAct {
  readonly kind: "top-up" | "grant" | "adjustment";
  /** The amount that the form starts with, such as the credit that was missing for a refused job. */
  readonly amount?: number | undefined;
}

const hintFor = {
  "top-up": "origin.taken.hint",
  grant: "origin.offered.hint",
  adjustment: "admin.credit.adjustment.hint",
} as const;

interface Props {
  readonly user: UserView;
  readonly close: () => void;
}

export function CreditDrawer({ user, act, close }: Props & { readonly act: CreditAct | undefined }) {
  const { say } = useWords();
  return (
    <Aside title={act ? `${say(`admin.credit.${act.kind}`)} · ${user.name}` : ""} close={close}>
      {act?.kind === "top-up" ? (
        <Payment user={user} act={act} close={close} />
      ) : (
        act && <CreditForm user={user} act={act} close={close} />
      )}
    </Aside>
  );
}

function Payment({ user, act, close }: Props & { readonly act: CreditAct }) {
  const payment = usePaymentTill();
  const { till, isReady } = payment;
  return (
    <Stack>
      {isReady && till && <TillForm user={user} till={till} asked={act.amount} close={close} />}
      {isReady && !till && <CreditForm user={user} act={act} close={close} />}
      <TillStep payment={payment} place="before" />
    </Stack>
  );
}

interface TillFormProps extends Props {
  readonly till: TillView;
  readonly asked: CreditAct["amount"];
}

function TillForm({ user, till, asked, close }: TillFormProps) {
  const { say } = useWords();
  const toast = useToast();
  const { id, login, name, closed, debt } = user;
  return (
    <>
      <Text c="dimmed">{say("till.named", { name: till.title })}</Text>
      <AmountForm
        till={till}
        person={{ login, name, ...defined({ debt, closedId: closed ? id : undefined }) }}
        asked={asked}
        done={(sentence) => {
          toast({ sentence });
          close();
        }}
      />
    </>
  );
}

interface CreditFields {
  readonly amount: number;
  readonly reason: string;
  readonly until: string;
  /** The money that a correction takes, where the person has both kinds. */
  readonly pocket: "own" | "free" | undefined;
}

function useCreditChange(user: UserView, kind: CreditAct["kind"], done: () => void) {
  const { say, money } = useWords();
  const params = { login: user.closed ? user.id : user.login };
  return useAction(
    ({ until, pocket, ...body }: CreditFields, key) => {
      if (kind === "top-up") return callApi("POST /api/v1/users/{login}/top-ups", { params, body, key });
      if (kind === "adjustment")
        return callApi("POST /api/v1/users/{login}/adjustments", {
          params,
          body: { ...body, ...defined({ pocket }) },
          key,
        });
      const gift = { ...body, ...(until === "" ? {} : { until }) };
      return callApi("POST /api/v1/users/{login}/grants", { params, body: gift, key });
    },
    {
      onSuccess: done,
      toast: ({ balance, ...result }, { amount }) => {
        const facts = { name: user.name, amount: money(amount), balance: money(balance) };
        const sentence = say(`admin.credit.${kind}.done`, facts);
        const isAlone = "alone" in result && result.alone;
        const note = "deferred" in result ? "cluster.paid-in-deferred" : "cluster.paid-in-alone";
        return isAlone ? `${sentence} ${say(note)}` : sentence;
      },
      retries: true,
    },
  );
}

function CreditForm({ user, act: { kind, amount: first }, close }: Props & { readonly act: CreditAct }) {
  const { say, money } = useWords();
  const usualReason = { "top-up": say("people.credit.reason"), grant: say("gift.reason"), adjustment: "" };
  const form = useFields<CreditFields>({
    amount: first ?? 0,
    reason: usualReason[kind],
    until: "",
    pocket: undefined,
  });
  const { amount, reason } = form.values;
  const takes = kind === "adjustment" && amount < 0;
  const held = { own: user.own, free: user.grants.reduce((sum, grant) => sum + grant.amount, 0) };
  const asksPocket = takes && held.free > 0;
  const pocket = asksPocket ? form.values.pocket : undefined;
  const book = useCreditChange(user, kind, close);
  const hasAmount = kind === "adjustment" ? amount !== 0 : amount > 0;
  const isReady = hasAmount && reason.trim() !== "";
  return (
    <Form
      record={[user.login, kind]}
      action={book}
      isReady={isReady}
      onSubmit={() => book.mutate({ ...form.values, pocket })}
      gap="sm"
    >
      {!user.closed && <Text c="dimmed">{say(hintFor[kind])}</Text>}
      <AtMainBox act="approval" />
      <MoneyInput
        label={say("admin.credit.amount")}
        description={say(`admin.credit.${kind}.amount`)}
        first={first}
        required
        {...(kind !== "adjustment" && { least: 1 })}
        onAmount={(typed = 0) => form.setFieldValue("amount", typed)}
        disabled={book.isPending}
        autoFocus
        data-autofocus
      />
      {takes && !asksPocket && <Text>{say("admin.credit.pocket.only-own")}</Text>}
      {asksPocket && (
        <Radio.Group
          label={say("admin.credit.pocket")}
          value={pocket ?? null}
          onChange={(chosen) => form.setFieldValue("pocket", chosen as CreditFields["pocket"])}
        >
          <Stack gap="xs" mt="xs">
            {(["free", "own"] as const).map((each) => (
              <Radio
                key={each}
                value={each}
                label={say(`admin.credit.pocket.${each}`, { amount: money(held[each]) })}
                required
              />
            ))}
          </Stack>
        </Radio.Group>
      )}
      {kind === "grant" && <LastDayInput {...form.bind("until")} disabled={book.isPending} />}
      <ReasonInput {...form.bind("reason")} disabled={book.isPending} />
      {hasAmount && (
        <Text className="figures">
          {say("person.credit.effect", {
            before: money(user.balance),
            after: money(user.balance + amount),
          })}
        </Text>
      )}
      {book.isPending && book.failureCount > 0 && (
        <Text role="status">{`${say("page.lost")}. ${say("page.lost.hint")}`}</Text>
      )}
      <FormFoot
        label={say(hasAmount ? `admin.credit.${kind}.act` : `admin.credit.${kind}`, {
          amount: money(amount),
        })}
      />
    </Form>
  );
}
