// Makes an account for a guest, and shows the slip to hand over: login, code, and how to print.
import { Alert, Button, Group, Stack, Text, TextInput, Title } from "@mantine/core";
import { IconPrinter, IconUserPlus } from "@tabler/icons-react";
import { lazy, Suspense, useState } from "react";
import type { GuestView } from "../../../daemon/features/people/routes/guests.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { defined } from "../../shared/defined.ts";
import { MoneyInput } from "../../shared/money-input.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords, useZone } from "../../shared/words.tsx";
import { momentIn, wallClock } from "../../shared/zone.ts";
import { Aside } from "../parts/aside.tsx";
import { EndInput } from "../parts/end-input.tsx";
import { Facts } from "../parts/facts.tsx";
import classes from "../parts/slip.module.css";

const Code = lazy(() => import("../../shared/code.tsx"));

export function AddGuest({ opened, close }: { readonly opened: boolean; readonly close: () => void }) {
  const { say } = useWords();
  const [guest, setGuest] = useState<GuestView>();
  const end = (): void => {
    setGuest(undefined);
    close();
  };
  return (
    <Aside title={say(guest ? "guest.slip" : "guest.add")} opened={opened} close={end}>
      {guest ? <Slip guest={guest} next={() => setGuest(undefined)} /> : <Form made={setGuest} />}
    </Aside>
  );
}

function Form({ made }: { readonly made: (guest: GuestView) => void }) {
  const { say } = useWords();
  const zone = useZone();
  const [name, setName] = useState("");
  const [credit, setCredit] = useState<number>();
  // The evening of today: most guests come for a day.
  const [first] = useState(() => momentIn(zone, `${wallClock(zone, Date.now()).slice(0, 10)}T23:59`));
  const [endsAt, setEnd] = useState(first);
  const { mutate, error, isPending } = useAct(
    (end: number) =>
      ask("POST /api/v1/guests", {
        body: { endsAt: end, ...(name.trim() === "" ? {} : { name: name.trim() }), ...defined({ credit }) },
      }),
    made,
  );
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (endsAt !== undefined) mutate(endsAt);
      }}
    >
      <Stack>
        <TextInput
          label={say("guest.name")}
          value={name}
          onChange={(event) => setName(event.currentTarget.value)}
          maxLength={200}
          autoComplete="off"
          data-autofocus
        />
        <EndInput label={say("guest.ends")} first={first} change={setEnd} />
        <MoneyInput label={say("guest.credit")} onAmount={setCredit} />
        <ProblemNotice error={error} />
        <Group>
          <Button
            type="submit"
            leftSection={<IconUserPlus size={18} aria-hidden />}
            loading={isPending}
            disabled={endsAt === undefined}
          >
            {say("guest.make")}
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

function Slip({
  guest: { user, code, page },
  next,
}: {
  readonly guest: GuestView;
  readonly next: () => void;
}) {
  const { say, money, when } = useWords();
  // The address by which this page was reached works for others, too.
  const address = window.location.hostname === "localhost" ? page : window.location.origin;
  return (
    <Stack>
      <article className={classes.slip}>
        <Stack gap="sm">
          <Title order={2} size="h3">
            {say("guest.slip.title")}
          </Title>
          <Facts
            facts={[
              ...(user.name === user.login ? [] : [[say("admin.account.name"), user.name] as const]),
              [say("guest.slip.login"), <strong key="login">{user.login}</strong>],
              [
                say("guest.slip.code"),
                <strong key="code" className={classes.code}>
                  {code}
                </strong>,
              ],
              [say("guest.slip.until"), user.endsAt === undefined ? "" : when(user.endsAt)],
              [say("guest.slip.credit"), money(user.balance)],
            ]}
          />
          <Text>{say("guest.slip.send", { page: address })}</Text>
          <Text>{say("guest.slip.print")}</Text>
          <Suspense>
            <Code text={address} label={address} className={classes.picture} />
          </Suspense>
        </Stack>
      </article>
      <Alert color="yellow">{say("guest.slip.hint")}</Alert>
      <Group>
        <Button leftSection={<IconPrinter size={18} aria-hidden />} onClick={() => window.print()}>
          {say("guest.slip.print.act")}
        </Button>
        <Button variant="default" onClick={next}>
          {say("guest.slip.next")}
        </Button>
      </Group>
    </Stack>
  );
}
