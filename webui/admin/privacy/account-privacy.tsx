// One person's data: a file of all of it, and its erasure, which cannot be undone.
import { Alert, Button, Group, List, Stack, Text } from "@mantine/core";
import { IconDownload } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { UserView } from "../../../daemon/features/people/routes/users.ts";
import { formatDay } from "../../../daemon/words/format.ts";
import { useAct } from "../../shared/act.ts";
import { address, ask } from "../../shared/api.ts";
import { useSession } from "../../shared/session.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { privacyAsked } from "./privacy.tsx";
import { Section } from "../parts/section.tsx";
import { TypedLogin } from "../parts/typed-login.tsx";
import { dayMs } from "../../shared/time-units.ts";

export function AccountPrivacy({ user }: { readonly user: UserView }) {
  const { say } = useWords();
  const { login } = useSession();
  const [isOpen, setOpen] = useState(false);
  const who = user.login || user.id;
  return (
    <Section title={say("privacy.person")}>
      <Group>
        <Button
          component="a"
          variant="default"
          href={address("GET /api/v1/users/{login}/data", { login: who })}
          leftSection={<IconDownload size={18} aria-hidden />}
        >
          {say("privacy.export")}
        </Button>
        {user.login !== login && user.login !== "" && !isOpen && (
          <Button variant="default" c="var(--quoin-danger)" onClick={() => setOpen(true)}>
            {say("privacy.erase")}
          </Button>
        )}
      </Group>
      {isOpen && <Erase user={user} />}
    </Section>
  );
}

function Erase({ user }: { readonly user: UserView }) {
  const { say, money, language } = useWords();
  const day = (at: number): string => formatDay(language, at);
  const [typed, setTyped] = useState("");
  const [now] = useState(() => Date.now());
  const { data: kept } = useQuery(privacyAsked);
  const { mutate, data, error, isPending } = useAct(() =>
    ask("DELETE /api/v1/users/{login}/data", { params: { login: user.closed ? user.id : user.login } }),
  );
  if (data) return <Text role="status">{say("privacy.erased", { day: day(data.backupsEnd) })}</Text>;
  if (user.debt !== undefined)
    return (
      <Alert color="yellow">
        {say("refused.credit-left.debt", { name: user.name, debt: money(user.debt) })}
      </Alert>
    );
  if (user.own > 0)
    return <Alert color="yellow">{say("privacy.erase.credit", { amount: money(user.own) })}</Alert>;
  const isTyped = typed.normalize("NFC").trim().toLowerCase() === user.login;
  return (
    <Stack
      component="form"
      gap="sm"
      onSubmit={(event) => {
        event.preventDefault();
        if (isTyped) mutate();
      }}
    >
      <List size="sm">
        <List.Item>{say("privacy.erase.what")}</List.Item>
        <List.Item>{say("privacy.erase.totals")}</List.Item>
        {kept && (
          <List.Item>{say("privacy.erase.backups", { day: day(now + kept.backups * dayMs) })}</List.Item>
        )}
      </List>
      <TypedLogin label={say("privacy.erase.typed", { login: user.login })} typed={typed} type={setTyped} />
      <ProblemNotice error={error} />
      <Group>
        <Button
          type="submit"
          variant="default"
          c="var(--quoin-danger)"
          loading={isPending}
          disabled={!isTyped}
        >
          {say("privacy.erase.act", { login: user.login })}
        </Button>
      </Group>
    </Stack>
  );
}
