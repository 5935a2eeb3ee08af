// Lists a printer's open ports, through which users could print without going through the box. Renders
// nothing if there are none.
import { Box, Text, Title } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { useApi } from "#shared/queries.ts";

export function OpenPorts({ printer }: { readonly printer: string }) {
  const { say, language } = useWords();
  const { data } = useApi("GET /api/v1/printers/{printer}/ways-in", { params: { printer } });
  if (!data || data.open.length === 0) return null;
  const ports = new Intl.ListFormat(language).format(data.open.map((port) => say("ways-in.port", port)));
  return (
    <Box component="section" mb="lg" aria-label={say("ways-in.head")}>
      <Title order={2} size="h5" mb="xs">
        {say("ways-in.head")}
      </Title>
      <Text>{say("ways-in.open", { ports })}</Text>
    </Box>
  );
}
