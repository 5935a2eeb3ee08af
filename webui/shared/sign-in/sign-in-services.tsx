// Buttons for signing in through each single sign-on service.
import { Button, Divider, Stack } from "@mantine/core";
import { IconLogin2 } from "@tabler/icons-react";
import { useWords } from "../languages/words.tsx";
import { useApi } from "../queries.ts";
import { saveReturnUrl } from "./sign-in-return.ts";

export function SignInServiceButtons() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/session/services");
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
          onClick={saveReturnUrl}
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
