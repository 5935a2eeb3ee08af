// Shows how much is left of each of the user's quotas.
import { Card, Stack } from "@mantine/core";
import { QuotaBar } from "#shared/money/quota-bar.tsx";
import { useApi } from "#shared/queries.ts";

export function MyQuotas() {
  const { data } = useApi("GET /api/v1/me/quotas");
  if (!data || data.lines.length === 0) return null;
  return (
    <Card shadow="sm">
      <Stack gap="sm">
        {data.lines.map((line) => {
          // Offered pages that are set aside for a box are still the user's.
          const rest = line.beyond ? Math.max(0, line.limit - line.used) : line.rest;
          return (
            <QuotaBar
              key={`${line.kind} ${line.name} ${line.unit}`}
              line={{ ...line, rest, aside: [] }}
              isOwn={line.kind === "user"}
            />
          );
        })}
      </Stack>
    </Card>
  );
}
