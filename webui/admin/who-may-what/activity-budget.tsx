// Opens the budget of an activity, with its first amount and its head. A new name becomes an activity.
import { Autocomplete, Text } from "@mantine/core";
import { useRef } from "react";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { foldForSearch } from "#words/index.ts";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { Allowed } from "../parts/permissions.tsx";
import { saveUnit } from "../parts/unit-kinds.ts";
import { useUnitNames } from "../parts/unit-names.ts";

interface Props {
  /** The one activity to offer. */
  readonly only?: string;
  readonly done?: () => void;
}

export function OpenActivityBudget({ only, done = () => undefined }: Props) {
  const { say } = useWords();
  const form = useFields({ typed: "", amount: 0, manager: undefined as string | undefined });
  const { typed, amount, manager } = form.values;
  const { wordOf, isNew, choices } = useUnitNames("activity", typed);
  const name = only ?? wordOf(typed.trim());
  const { data: budgets } = useApi("GET /api/v1/budgets", { select: (answer) => answer.budgets });
  // After a later request has failed, a second attempt continues with the budget that the first one opened.
  const opened = useRef<string>(undefined);
  const isTaken =
    opened.current !== name &&
    budgets?.some((each) => each.kind === "activity" && foldForSearch(each.name) === foldForSearch(name));
  const send = async (key: string): Promise<void> => {
    const params = { kind: "activity", name } as const;
    if (manager || isNew(name)) await saveUnit("activity", name, manager ? { manager } : {});
    if (opened.current !== name)
      await callApi("PATCH /api/v1/budgets/{kind}/{name}", { params, body: { pays: true, version: 0 } });
    opened.current = name;
    if (manager)
      await callApi("PUT /api/v1/budgets/{kind}/{name}/members/{login}", {
        params: { ...params, login: manager },
      });
    const body = { amount, reason: say("budget.open.reason") };
    if (amount !== 0) await callApi("POST /api/v1/budgets/{kind}/{name}/allocations", { params, body, key });
  };
  const showToast = useToast();
  const sentence = say("budget.open.partly");
  const open = useAction<void>((_, key) => send(key), {
    onSuccess: done,
    // On an activity's page, the budget takes the place of this form as soon as it exists.
    onError: () => opened.current === only && only && showToast({ sentence }),
  });
  return (
    <Form record={only} action={open} isReady={name !== "" && isTaken === false} maw={420}>
      {only === undefined && (
        <Autocomplete
          label={say("budget.open.for")}
          description={say("budget.open.hint")}
          error={isTaken && say("budget.open.listed")}
          aria-required
          data={choices}
          limit={50}
          value={typed}
          onChange={form.set("typed")}
        />
      )}
      <Allowed to="money.correct">
        <MoneyInput
          label={say("budget.amount")}
          onAmount={(value = 0) => form.setFieldValue("amount", value)}
        />
      </Allowed>
      <PersonSelect label={say("budget.new.manager")} chosen={manager} choose={form.set("manager")} />
      <Hint>{say("budget.open.effect")}</Hint>
      {open.error && opened.current === name && <Text role="status">{sentence}</Text>}
      <FormFoot label={say("budget.open.go")} variant="default" />
    </Form>
  );
}
