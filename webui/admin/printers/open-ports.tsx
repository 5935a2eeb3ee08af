// Lists a printer's open ports, through which users could print without going through the box. Renders
// nothing if there are none.
import { Box, Text, Title } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { callApi } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";

export function OpenPorts({ printer }: { readonly printer: string }) {
  const { say, language } = useWords();
  const { data } = useQuery({
    // Use a cache key apart from the printer's own, so that its ports are not probed again each time the
    // printer's data is refreshed.
    queryKey: ["ways-in", printer],
    queryFn: () => callApi("GET /api/v1/printers/{printer}/ways-in", { params: { printer } }),
  });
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
