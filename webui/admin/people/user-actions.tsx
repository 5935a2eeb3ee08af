// Bulk actions on users: take payments, give or correct credit, set the department, groups or limit, and close accounts.

import { Alert, Button, Menu, SegmentedControl, Stack, Text } from "@mantine/core";
import { IconCashRegister } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import type { MatchedUser } from "#features/people/routes/users.ts";
import { type Toast, useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, SubmitButton, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import { EndingKeys } from "../parts/inputs/ending-keys.tsx";
import { GroupInput, UnitInput } from "../parts/inputs/unit-input.tsx";
import { assertUndone, describeOutcome } from "../parts/lists/bulk-result.ts";
import { AtMainBox } from "../parts/main-box.tsx";
import { type Permission, usePermissions } from "../parts/permissions.tsx";
import { MoreMenu } from "../parts/record.tsx";
import { SlipsButton } from "../parts/slips-form.tsx";
import { undoOf } from "../parts/undo.ts";
import { useUnitNames } from "../parts/unit-names.ts";
import { PayFormInput, type PaymentTill, TillStep, usePaymentTill } from "../tills/payment-till.tsx";
import { ActPreviewList, listFirst, type UserAct, useActPreview } from "./act-preview.tsx";
import { GiftButton } from "./gift-button.tsx";
import { SuspensionFields, toSuspensionTerms } from "./suspension.tsx";

const actionKinds = [
  "top-up",
  "adjust",
  "department",
  "groups",
  "limit",
  "suspend",
  "lift-suspension",
  "close",
] as const;
type ActionKind = (typeof actionKinds)[number];

/** The console adds and removes groups. It never replaces all groups of a person. */
type ListAct = Exclude<UserAct, { act: "groups" | "ask-activity" }>;

const permissionFor = (form: ActionKind): Permission =>
  form === "adjust" ? "money.correct" : "people.change";

interface Props {
  readonly chosen: readonly MatchedUser[];
  readonly done: () => void;
  /** More buttons, which stand before the menu of rare actions. */
  readonly children?: ReactNode;
}

export function UserActions({ chosen, done, children }: Props) {
  const { say } = useWords();
  const may = usePermissions();
  const [form, setForm] = useState<ActionKind>();
  const n = chosen.length;
  const rareActions = actionKinds.filter(
    (each) =>
      each !== "top-up" &&
      each !== "groups" &&
      may(permissionFor(each)) &&
      (each !== "limit" || may("money.shown")),
  );
  const run = useUserAction(chosen, () => {
    setForm(undefined);
    done();
  });
  return (
    <>
      {may("money.add") && (
        <Button
          variant="default"
          leftSection={<IconCashRegister aria-hidden />}
          onClick={() => setForm("top-up")}
        >
          {say("origin.taken")}
        </Button>
      )}
      <GiftButton to={{ users: chosen.map(({ id }) => id) }} done={done} />
      {may("people.change") && (
        <>
          <Button variant="default" onClick={() => setForm("groups")}>
            {say("acts.users.add-to-group")}
          </Button>
          {chosen.some(({ passwordSource }) => passwordSource === undefined) && (
            <SlipsButton label={say("slips.title")} logins={chosen.map(({ login }) => login)} />
          )}
        </>
      )}
      {children}
      {rareActions.length > 0 && (
        <MoreMenu label={say("acts.menu")}>
          {rareActions.map((each) => (
            <Menu.Item
              key={each}
              {...(each === "close" ? { c: "var(--quoin-danger)" } : {})}
              onClick={() => setForm(each)}
            >
              {say(`acts.users.${each}`, { n })}
            </Menu.Item>
          ))}
        </MoreMenu>
      )}
      <Aside
        title={form === undefined ? "" : say(`acts.users.${form}`, { n })}
        opened={form !== undefined}
        close={() => setForm(undefined)}
      >
        {form === "close" && <EndingKeys logins={chosen.map(({ login }) => login)} />}
        {form === "top-up" && <Payment chosen={chosen} run={run} />}
        {form !== undefined && form !== "top-up" && (
          <ActionForm key={form} form={form} chosen={chosen} run={run} />
        )}
      </Aside>
    </>
  );
}

function useUserAction(users: readonly MatchedUser[], done: () => void) {
  const words = useWords();
  const { say, money } = words;
  const { titleOf } = useUnitNames("group");
  const describeResult = (action: ListAct, n: number): string => {
    switch (action.act) {
      case "close":
        return say("acts.users.closed", { n });
      case "department":
        return action.department === ""
          ? say("acts.users.no-department", { n })
          : say("acts.users.moved", { n, department: action.department });
      case "join":
      case "leave":
        return say(action.act === "join" ? "unit.joined" : "unit.left", { n, unit: titleOf(action.unit) });
      case "limit":
        return say(action.limited ? "acts.users.limited" : "acts.users.unlimited", { n });
      case "suspend":
        return say("acts.users.suspended", { n });
      case "lift-suspension":
        return say("acts.users.lifted", { n });
      case "top-up":
        return say("acts.users.topped-up", { n, amount: money(action.amount) });
      case "adjust":
        return say("acts.users.adjusted", { n, amount: money(action.amount) });
    }
  };
  return useAction(
    async (action: ListAct, key) => {
      const body = { users: users.map(({ id }) => id), what: action };
      return { result: await callApi("POST /api/v1/users/acts", { body, key }), key };
    },
    {
      onSuccess: done,
      toast: ({ result, key }, action) => ({
        sentence: describeOutcome(words, result, (n) => describeResult(action, n)),
        undo: undoOf(result) ?? toReversal(words, action, result.done, key),
      }),
      retries: true,
    },
  );
}

/** Money is undone by new rows. `key` is the idempotency key of the action. */
function toReversal(words: Words, action: ListAct, users: string[], key: string): Toast["undo"] {
  if (users.length === 0) return undefined;
  const reason = words.say("acts.undone");
  if (action.act !== "top-up" && action.act !== "adjust") return undefined;
  return async () =>
    assertUndone(words, [await callApi("POST /api/v1/top-ups/reversals", { body: { key, users, reason } })]);
}

interface ActionFields {
  readonly amount: number | undefined;
  /** The reason, the department or the group, depending on the action. */
  readonly text: string;
  /** The number of accounts that the operator types to confirm that they are to be closed. */
  readonly typed: string;
  readonly limited: boolean;
  readonly move: "join" | "leave";
  readonly lastDay: string;
}

interface ActionFormProps {
  readonly form: ActionKind;
  readonly chosen: readonly MatchedUser[];
  readonly run: ReturnType<typeof useUserAction>;
  readonly payment?: PaymentTill;
}

function Payment(props: Pick<ActionFormProps, "chosen" | "run">) {
  const payment = usePaymentTill();
  return (
    <Stack>
      {payment.isReady && <ActionForm form="top-up" payment={payment} {...props} />}
      <TillStep payment={payment} place="before" />
    </Stack>
  );
}

const emptyFields = { amount: undefined, typed: "", limited: true, move: "join", lastDay: "" } as const;

function ActionForm({ form, chosen, run, payment }: ActionFormProps) {
  const { say, money } = useWords();
  const fields = useFields<ActionFields>({
    ...emptyFields,
    text: form === "top-up" ? say("people.credit.reason") : "",
  });
  const { amount, text, typed, limited, move, lastDay } = fields.values;
  const n = chosen.length;
  const action = buildAction(form, {
    amount,
    text: text.trim(),
    limited,
    move,
    lastDay,
    till: payment?.paidAt,
    isSure: typed.trim() === String(n),
  });
  const preview = useActPreview(chosen, run.isPending ? undefined : action);
  const isMoney = form === "top-up" || form === "adjust";
  const act = say(`acts.users.${form === "groups" ? move : form}`, { n });
  // The labels of these two are no verbs.
  const anyway =
    form === "department" || form === "limit"
      ? say("acts.preview.anyway")
      : say("consequences.anyway", { act });
  return (
    <Form
      record={[form, chosen.map((user) => user.login)]}
      action={run}
      isReady={preview.isReady}
      onSubmit={() => action && run.mutate(action)}
    >
      <AtMainBox act="approval" />
      {payment && <Text c="dimmed">{say(payment.hasTill ? "origin.taken.till" : "origin.taken.hint")}</Text>}
      {isMoney && (
        <MoneyInput
          label={say("admin.credit.amount")}
          description={`${say(`admin.credit.${form === "top-up" ? "top-up" : "adjustment"}.amount`)}, ${say("acts.users.each")}`}
          aria-required
          {...(form === "top-up" && { least: 1 })}
          onAmount={fields.set("amount")}
          autoFocus
          data-autofocus
        />
      )}
      {payment && <PayFormInput payment={payment} />}
      {form === "top-up" && amount !== undefined && (
        <Text fw={550}>{say("acts.users.takings", { total: money(amount * n) })}</Text>
      )}
      {form === "adjust" && (amount ?? 0) < 0 && <Text>{say("admin.credit.pocket.both")}</Text>}
      {form === "close" && <Text>{say("acts.users.close.hint")}</Text>}
      {form === "close" && <Debts chosen={chosen} />}
      <ActionDetail form={form} fields={fields} />
      {form === "close" && (
        <TextField
          label={say("acts.users.typed", { n })}
          data-no-draft
          {...fields.bind("typed")}
          inputMode="numeric"
        />
      )}
      <ActPreviewList {...preview} />
      <ProblemNotice error={run.error} />
      <SubmitButton
        variant={preview.isHarmful ? "default" : "filled"}
        {...(form === "close" ? { color: "red" } : {})}
      >
        {preview.isHarmful ? anyway : act}
        {isMoney && amount !== undefined && ` · ${money(amount * n)}`}
      </SubmitButton>
    </Form>
  );
}

/** Says who still owes money among the people whose accounts are to be closed. */
function Debts({ chosen }: Pick<ActionFormProps, "chosen">) {
  const { say, money } = useWords();
  const debtors = chosen.flatMap(({ name, debt }) => (debt ? [{ name, debt }] : []));
  if (debtors.length === 0) return null;
  const total = debtors.reduce((sum, { debt }) => sum + debt, 0);
  return (
    <Alert color="yellow">
      <Text size="sm">{say("admin.close.debt", { amount: money(total) })}</Text>
      <Text size="sm">{listFirst(debtors.map(({ name, debt }) => `${name} (${money(debt)})`))}</Text>
    </Alert>
  );
}

interface ActionDetailProps {
  readonly form: ActionKind;
  readonly fields: Fields<ActionFields>;
}

/** Asks for the group, the department, the limit or the reason, depending on the action. */
function ActionDetail({ form, fields }: ActionDetailProps) {
  const { say } = useWords();
  const { limited } = fields.values;
  switch (form) {
    case "groups":
      return <GroupMoveFields fields={fields} />;
    case "suspend":
      return <SuspensionFields reason={fields.bind("text")} lastDay={fields.bind("lastDay")} />;
    case "lift-suspension":
      return null;
    case "department":
      return (
        <UnitInput
          kind="department"
          {...fields.bind("text")}
          description={say("acts.users.department.hint")}
        />
      );
    case "limit":
      return (
        <SegmentedControl
          aria-label={say("admin.account.limited")}
          value={String(limited)}
          onChange={(value) => fields.set("limited")(value === "true")}
          data={[
            { value: "true", label: say("admin.account.limited") },
            { value: "false", label: say("portal.unlimited") },
          ]}
        />
      );
    default:
      return (
        <TextField
          label={say(form === "close" ? "admin.close.reason" : "admin.credit.reason")}
          {...fields.bind("text")}
          maxLength={maxLengthOf("POST /api/v1/users/acts", "what.reason")}
        />
      );
  }
}

function GroupMoveFields({ fields }: Pick<ActionDetailProps, "fields">) {
  const { say } = useWords();
  return (
    <>
      <SegmentedControl
        aria-label={say("admin.account.groups")}
        {...fields.getInputProps("move")}
        data={(["join", "leave"] as const).map((value) => ({
          value,
          label: say(`acts.users.${value}.choice`),
        }))}
      />
      <GroupInput
        label={say("right.group")}
        description={say("acts.users.groups.hint")}
        {...fields.bind("text")}
      />
    </>
  );
}

interface ActionFormValues extends Omit<ActionFields, "typed"> {
  readonly isSure: boolean;
  readonly till: PaymentTill["paidAt"];
}

/** Builds the action from the form's values. Returns undefined if a required value is missing. */
function buildAction(
  form: ActionKind,
  { amount = 0, text, limited, move, lastDay, isSure, till }: ActionFormValues,
): ListAct | undefined {
  switch (form) {
    case "department":
      return { act: "department", department: text };
    case "groups":
      return text === "" ? undefined : { act: move, kind: "group", unit: text };
    case "limit":
      return { act: "limit", limited };
    case "suspend": {
      const terms = toSuspensionTerms(text, lastDay);
      return terms && { act: form, ...terms };
    }
    case "lift-suspension":
      return { act: form };
    case "close":
      return isSure ? { act: "close", ...(text === "" ? {} : { reason: text }) } : undefined;
    case "top-up":
      return text === "" || amount <= 0
        ? undefined
        : { act: form, amount, reason: text, ...(till && { till }) };
    default:
      return text === "" || amount === 0 ? undefined : { act: form, amount, reason: text };
  }
}
