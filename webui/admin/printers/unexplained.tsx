// Pages that a printer counted and no job explains, by day. Empty where the printer reports no count.
import { Box, Text, Title } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";
import { Facts } from "../parts/facts.tsx";
import { dayName } from "../parts/day-name.ts";

export function Unexplained({ printer }: { readonly printer: string }) {
  const words = useWords();
  const { say, money } = words;
  const { data } = useQuery({
    queryKey: ["printers", printer, "unexplained"],
    queryFn: () => ask("GET /api/v1/printers/{printer}/unexplained", { params: { printer } }),
  });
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
          <Text size="sm" c="dimmed" mb="xs">
            {say("unexplained.hint")}
          </Text>
          <Facts
            facts={days.map(({ day, pages, amount }) => [
              dayName(words, { day }),
              say("unexplained.day", { n: pages, amount: money(amount) }),
            ])}
          />
        </>
      )}
    </Box>
  );
}
