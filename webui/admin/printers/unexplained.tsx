// Lists, per day, the pages that a printer counted but no job accounts for. Renders nothing if the printer
// reports no counter.
import { Box, Text, Title } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { formatLongDay } from "../parts/day-name.ts";
import { Facts } from "../parts/facts.tsx";

export function UnexplainedPages({ printer }: { readonly printer: string }) {
  const words = useWords();
  const { say, money } = words;
  const { data } = useApi("GET /api/v1/printers/{printer}/unexplained", { params: { printer } });
  if (!data?.counted) return null;
  const { days } = data;
  return (
    <Box component="section" mb="lg" aria-label={say("unexplained.head")}>
      <Title order={3} size="h5" mb="xs">
        {say("unexplained.head")}
      </Title>
      {days.length === 0 && <Text c="dimmed">{say("unexplained.none")}</Text>}
      {days.length > 0 && (
        <>
          <Hint mb="xs">{say("unexplained.hint")}</Hint>
          <Facts
            facts={days.map(({ day, pages, amount }) => [
              formatLongDay(words, { day }),
              say("unexplained.day", { n: pages, amount: money(amount) }),
            ])}
          />
        </>
      )}
    </Box>
  );
}
