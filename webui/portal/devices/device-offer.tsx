// Invites a person to add this device, unless that is done or the device is probably not theirs.
import { Button, Card, Stack, Text } from "@mantine/core";
import { Link } from "wouter";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { findObstacle, readOwnAddressId } from "./this-device.ts";

/** With `isPermanent`, a plain link to the person's devices stays where there is nothing to offer. */
export function DeviceOffer({ isPermanent = false }: { readonly isPermanent?: boolean }) {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/addresses");
  const { data: unclaimed } = useApi("GET /api/v1/me/unclaimed", { enabled: !isPermanent });
  // The list's question about a nameless document comes first, and makes its own offer.
  if (!data || (!isPermanent && (unclaimed?.jobs.length !== 0 || unclaimed.withheld))) return null;
  const own = data.addresses.find(({ id }) => id === readOwnAddressId());
  if (own?.firstUsedAt !== undefined || findObstacle(data) || data.queues.length === 0)
    return (
      isPermanent && (
        <Button component={Link} href="/my/device" variant="default">
          {say("adding.devices")}
        </Button>
      )
    );
  return (
    <Card withBorder>
      <Stack gap="xs" align="center" ta="center">
        <Text fw={600}>{say("adding.title")}</Text>
        <Hint>{say("adding.what")}</Hint>
        <Button component={Link} href="/my/device" variant="light">
          {say("adding.own.open")}
        </Button>
      </Stack>
    </Card>
  );
}
