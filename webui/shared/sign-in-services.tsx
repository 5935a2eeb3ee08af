// Buttons of the services at which people sign in.
import { Button, Divider, Stack } from "@mantine/core";
import { IconLogin2 } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { ask } from "./api.ts";
import { keepWanted } from "./arrival.ts";
import { useWords } from "./words.tsx";

export function SignInServices() {
  const { say } = useWords();
  const { data } = useQuery({
    queryKey: ["session", "services"],
    queryFn: () => ask("GET /api/v1/session/services"),
  });
  if (!data || data.services.length === 0) return null;
  const purpose = location.pathname.startsWith("/admin") ? "admin" : "portal";
  return (
    <Stack>
      <Divider label={say("sign-in.or")} />
      {data.services.map(({ name, title }) => (
        <Button
          key={name}
          component="a"
          href={`/sign-in/${encodeURIComponent(name)}?for=${purpose}`}
          onClick={keepWanted}
          size="md"
          variant="default"
          h="auto"
          mih={42}
          py="xs"
          styles={{ label: { whiteSpace: "normal", lineHeight: 1.35 } }}
          leftSection={<IconLogin2 size={20} aria-hidden />}
        >
          {say("sign-in.with", { name: title })}
        </Button>
      ))}
    </Stack>
  );
}
