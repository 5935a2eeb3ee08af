// The budgets that may pay for a person, and the form that makes them a member of another.
import { Stack } from "@mantine/core";
import { EditableFact, FactForm } from "#admin/parts/facts.tsx";
import { usePermissions } from "#admin/parts/permissions.tsx";
import { rarely } from "#admin/parts/queries.ts";
import type { UserView } from "#features/people/routes/users.ts";
import { callApi } from "#shared/api.ts";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";
import { OwnBudgets, useOwnBudgets } from "./own-budgets.tsx";

export function BudgetsFact({ user: { login } }: { readonly user: UserView }) {
  const { say, charges } = useWords();
  const may = usePermissions();
  const found = useOwnBudgets(login);
  const enabled = charges && may("local.change") && may("reports.see");
  const all = useApi("GET /api/v1/budgets", { enabled, ...rarely }).data?.budgets ?? [];
  const own = found?.own ?? [];
  const others = all.filter(({ pays, purse }) => pays && !own.some((each) => each.purse === purse));
  const [first] = others;
  if (!found || (own.length === 0 && !first)) return null;
  const list = <OwnBudgets {...found} />;
  const join = async ({ purse }: { readonly purse: string }): Promise<void> => {
    const budget = others.find((each) => each.purse === purse);
    if (!budget) return;
    const { kind, name } = budget;
    await callApi("PUT /api/v1/budgets/{kind}/{name}/members/{login}", { params: { kind, name, login } });
  };
  const edit = (close: () => void) => (
    <Stack gap="xs">
      {own.length > 0 && list}
      <FactForm initialValues={{ purse: String(first?.purse) }} save={join} close={close}>
        {(form) => (
          <LongSelect
            label={say("person.budgets.add")}
            {...form.bind("purse")}
            data={others.map(({ purse, title }) => ({ value: purse, label: title }))}
          />
        )}
      </FactForm>
    </Stack>
  );
  return (
    <EditableFact
      name={say("admin.page.budgets")}
      value={own.length > 0 ? list : say("person.budgets.none")}
      edit={first && edit}
    />
  );
}
