// Open ports of a printer, by which documents get past the box. Empty where there are none.
import { Box, Text, Title } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { ask } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";

export function OpenPorts({ printer }: { readonly printer: string }) {
  const { say, language } = useWords();
  const { data } = useQuery({
    // A name of its own: the printer is probed on request, not with each of its news.
    queryKey: ["ways-in", printer],
    queryFn: () => ask("GET /api/v1/printers/{printer}/ways-in", { params: { printer } }),
  });
  if (!data || data.open.length === 0) return null;
  const ports = new Intl.ListFormat(language).format(data.open.map((way) => say("ways-in.port", way)));
  return (
    <Box component="section" mb="lg" aria-label={say("ways-in.head")}>
      <Title order={3} size="h5" mb="xs">
        {say("ways-in.head")}
      </Title>
      <Text>{say("ways-in.open", { ports })}</Text>
    </Box>
  );
}
