// The first of the budgets that may pay for a person, with what is left of each.
import { Stack } from "@mantine/core";
import { usePermissions } from "#admin/parts/permissions.tsx";
import { budgetUrl } from "#admin/parts/urls.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { purseAmount } from "#words/money/purses.ts";

export function useOwnBudgets(login: string) {
  const { charges } = useWords();
  const { data } = useApi("GET /api/v1/users/{login}/purses", { params: { login }, enabled: charges });
  return data && { own: data.purses.filter(({ title }) => title !== undefined), hasMore: data.hasMore };
}

export function OwnBudgets({ own, hasMore }: NonNullable<ReturnType<typeof useOwnBudgets>>) {
  const { say, language, money } = useWords();
  const may = usePermissions();
  return (
    <Stack gap={2}>
      {own.map((each) => (
        <span key={each.purse}>
          {may("reports.see") ? (
            <PageLink href={budgetUrl(each.purse)} inherit>
              {each.title}
            </PageLink>
          ) : (
            each.title
          )}
          {` · ${purseAmount(language, each, money) ?? say("portal.unlimited")}`}
        </span>
      ))}
      {hasMore && "…"}
    </Stack>
  );
}
