// The table in which departments get their budgets at once, in the setup wizard and in the console.
import { Anchor, Checkbox, TextInput } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { UnbudgetedView } from "#features/who-may-what/routes/budgets.ts";
import { callApi } from "#shared/api.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { maxItemsOf } from "#shared/limits.ts";
import { useApi } from "#shared/queries.ts";
import { defined } from "#words/defined.ts";
import { containsText, foldForSearch } from "#words/index.ts";
import { Section } from "../parts/frame/section.tsx";
import { PersonSelect } from "../parts/inputs/person-select.tsx";
import { everybody } from "./cards/overview.ts";
import { Sentence } from "./cards/sentence.tsx";
import classes from "./new-budgets.module.css";
import type { ShareValue } from "./share-fields.tsx";
import { WordFields } from "./word-choice.tsx";

const maxTogether = maxItemsOf("PATCH /api/v1/budgets/{kind}/{name}", "others") + 1;
/** What a budget is filled with for each person and year, in ten-thousandths of the currency unit. */
const usualRate = 400_000;
/** Further departments are found by typing. */
const maxShownRows = 100;

interface Edit {
  readonly isOn?: boolean;
  /** Undefined while the field shows the amount that follows from the rate. 0 if the typed text is none. */
  readonly typed?: number | undefined;
  readonly manager?: string | undefined;
}
type Row = UnbudgetedView["departments"][number] & Edit & { readonly amount: number };

interface Options {
  /** Whom the budgets pay for. Without any, there is no row. */
  readonly groups: readonly string[];
  readonly includes?: (department: string) => boolean;
  readonly firstRate?: number;
  readonly areTicked?: boolean;
}

const sum = (rows: readonly Row[], of: "amount" | "people"): number =>
  rows.reduce((total, row) => total + row[of], 0);

export function useNewBudgets({
  groups,
  includes = () => true,
  firstRate = usualRate,
  areTicked = true,
}: Options) {
  const isForAll = groups.includes(everybody);
  const { data, error, isLoading } = useApi("GET /api/v1/budgets", {
    query: { for: isForAll ? everybody : groups.join("\n"), limit: 1 },
    enabled: groups.length > 0,
    meta: { isCostly: () => true },
    gcTime: 0,
  });
  const { departments = [], withoutDepartment = 0 } = (groups.length > 0 && data?.unbudgeted) || {};
  const [rate, setRate] = useState(firstRate);
  const [edits, setEdits] = useState<ReadonlyMap<string, Edit>>(new Map());
  const rows: Row[] = departments
    .filter(({ name, people }) => includes(name) && (people > 0 || isForAll))
    .map((row) => ({ ...row, isOn: areTicked, ...edits.get(row.name) }))
    .map((row) => ({ ...row, amount: row.typed ?? rate * Math.max(1, row.people) }));
  const ticked = rows.filter(({ isOn }) => isOn);
  const edit = (changed: readonly Row[], change: Edit): void =>
    setEdits(
      new Map([...edits, ...changed.map(({ name }) => [name, { ...edits.get(name), ...change }] as const)]),
    );
  return {
    rows,
    ticked,
    withoutDepartment,
    rate,
    error,
    isReady: !isLoading && ticked.every(({ amount }) => amount > 0),
    edit,
    fill: (amount = 0): void => {
      setRate(amount);
      edit(rows, { typed: undefined });
    },
    /** Each budget is filled up to its amount now, and at the start of each year. */
    open: async (share: ShareValue): Promise<void> => {
      const waiting = ticked.map(({ name, amount, manager }) => ({
        name,
        refill: { way: "fill-up", amount, span: "year" } as const,
        ...defined({ manager }),
      }));
      for (let first = waiting.shift(); first; first = waiting.shift()) {
        const { name, ...own } = first;
        const others = waiting.splice(0, maxTogether - 1);
        await callApi("PATCH /api/v1/budgets/{kind}/{name}", {
          params: { kind: "department", name },
          body: { ...own, pays: true, share, others, ...(isForAll ? {} : { groups: [...groups] }) },
        });
      }
    },
  };
}
type NewBudgets = ReturnType<typeof useNewBudgets>;

/** The label of the button that opens the ticked budgets. Undefined if there are none. */
export function labelOpening({ say, money }: Words, { ticked: rows }: NewBudgets): string | undefined {
  return rows.length > 0
    ? say("budget.new.open", { n: rows.length, total: money(sum(rows, "amount")) })
    : undefined;
}

interface TableProps {
  readonly budgets: NewBudgets;
  readonly title: string;
  readonly beside?: ReactNode;
}

export function NewBudgetsTable({ budgets, title, beside }: TableProps) {
  const { say, money } = useWords();
  const { rows, ticked, rate, edit, fill } = budgets;
  const [search, setSearch] = useState("");
  const found = rows.filter((row) => containsText(foldForSearch(row.title), foldForSearch(search)));
  const rateWord = (
    <WordFields label={say("budget.new.rate", { amount: money(rate) })} title={title}>
      <MoneyInput label={say("budget.new.rate.label")} first={rate} onAmount={fill} />
    </WordFields>
  );
  return (
    <Section
      isBare
      title={title}
      beside={beside}
      aside={
        <div>
          <Sentence text="budget.new.fill" words={{ rate: rateWord }} />
        </div>
      }
    >
      {rows.length > maxShownRows && (
        <TextInput
          label={say("budget.new.search", { n: rows.length })}
          value={search}
          onChange={({ currentTarget }) => setSearch(currentTarget.value)}
        />
      )}
      <table className={classes.table}>
        <thead>
          <tr>
            <th scope="col">
              <Checkbox
                label={say("admin.account.department")}
                checked={ticked.length === rows.length}
                onChange={({ currentTarget }) => edit(rows, { isOn: currentTarget.checked })}
              />
            </th>
            <th scope="col">{say("budget.new.people")}</th>
            <th scope="col">{say("budget.new.manager")}</th>
            <th scope="col">{say("budget.head.name")}</th>
          </tr>
        </thead>
        <tbody>
          {found.slice(0, maxShownRows).map((row) => (
            <BudgetRow key={row.name} row={row} edit={(change) => edit([row], change)} />
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row">{say("budget.new.total")}</th>
            <td>{sum(ticked, "people")}</td>
            <td />
            <td>{money(sum(ticked, "amount"))}</td>
          </tr>
        </tfoot>
      </table>
    </Section>
  );
}

function BudgetRow({ row, edit }: { readonly row: Row; readonly edit: (change: Edit) => void }) {
  const { say } = useWords();
  const { title, people, isOn = false, amount, typed, manager, managerName } = row;
  const [isChoosing, setChoosing] = useState(false);
  const managerLabel = say("budget.new.manager.of", { name: title });
  return (
    <tr>
      <th scope="row">
        <Checkbox label={title} checked={isOn} onChange={() => edit({ isOn: !isOn })} />
      </th>
      <td>{people}</td>
      <td>
        {isChoosing ? (
          <PersonSelect
            label={managerLabel}
            autoFocus
            chosen={manager}
            choose={(login) => edit({ manager: login, isOn: true })}
          />
        ) : (
          <Anchor
            component="button"
            type="button"
            inherit
            title={managerLabel}
            onClick={() => setChoosing(true)}
          >
            {managerName ?? say("budget.new.choose")}
          </Anchor>
        )}
      </td>
      <td>
        <MoneyInput
          size="xs"
          aria-label={say("budget.new.amount.of", { name: title })}
          {...(typed === undefined ? { suggested: amount } : { first: typed })}
          onAmount={(value = 0) => edit({ typed: value, isOn: true })}
          error={isOn && amount <= 0 && say("budget.new.wrong")}
        />
      </td>
    </tr>
  );
}
