// Makes an account for a guest, and shows the slip to hand over: login, code, and how to print.

import { Alert, Button, Group, Stack, Text, Title } from "@mantine/core";
import { IconPrinter, IconUserPlus } from "@tabler/icons-react";
import { lazy, Suspense, useState } from "react";
import type { GuestView } from "#features/people/routes/guests.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, TextField } from "#shared/forms/form.tsx";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { useLinkOrigin } from "#shared/layout/establishment-mark.tsx";
import { formatLocalTime, parseLocalTime } from "#shared/time-zone.ts";
import { useBoxOrigin } from "../parts/box-origin.ts";
import { CreditOriginInput, type NewCreditOrigin, newCreditOrigins } from "../parts/credit-origin.tsx";
import { Facts } from "../parts/facts.tsx";
import { AsideButton } from "../parts/frame/drawer.tsx";
import { ExpiryInput } from "../parts/inputs/expiry-input.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import classes from "../parts/slip.module.css";
import { PayFormInput, TillStep, usePaymentTill } from "../tills/payment-till.tsx";

const QrCode = lazy(() => import("#shared/qr-code.tsx"));

const shortestVisitMs = 60 * 60_000;

export function AddGuestButton() {
  const { say } = useWords();
  return (
    <AsideButton name="guest" label={say("guest.add")} leftSection={<IconUserPlus aria-hidden />}>
      <GuestForm />
    </AsideButton>
  );
}

function GuestForm() {
  const { say, money } = useWords();
  const may = usePermissions();
  const zone = useZone();
  // By default the account expires tonight, because most guests come for one day. In the last hour of a day
  // it expires tomorrow night.
  const [defaultEnd] = useState(() =>
    parseLocalTime(zone, `${formatLocalTime(zone, Date.now() + shortestVisitMs).slice(0, 10)}T23:59`),
  );
  const form = useFields({
    name: "",
    credit: undefined as number | undefined,
    origin: "taken" as NewCreditOrigin,
    endsAt: defaultEnd,
  });
  const { name, credit = 0, origin, endsAt } = form.values;
  const payment = usePaymentTill(credit > 0 && origin === "taken");
  const add = useApiAction("POST /api/v1/guests", (end: number) => ({
    body: {
      endsAt: end,
      creditAs: origin,
      credit,
      ...(name.trim() === "" ? {} : { name: name.trim() }),
      ...(payment.paidAt && { till: payment.paidAt }),
    },
  }));
  const isReady = endsAt !== undefined && payment.isReady;
  const create = (): void => {
    if (isReady) add.mutate(endsAt);
  };
  const next = (): void => {
    form.reset();
    add.reset();
  };
  if (add.data) return <GuestSlip guest={add.data} next={next} />;
  const amount = money(credit);
  return (
    <Stack>
      <Form action={add} isReady={isReady} onSubmit={create}>
        <TextField label={say("guest.name")} {...form.bind("name")} autoFocus data-autofocus />
        <Allowed to="money.add">
          <MoneyInput least={0} label={say("guest.credit")} onAmount={form.set("credit")} />
        </Allowed>
        {credit > 0 && may("money.correct") && (
          <CreditOriginInput origins={newCreditOrigins} hasTill={payment.hasTill} {...form.bind("origin")} />
        )}
        <PayFormInput payment={payment} />
        <ExpiryInput label={say("guest.ends")} aria-required first={defaultEnd} change={form.set("endsAt")} />
        {payment.isReady && (
          <FormFoot label={credit > 0 ? say(`guest.make.${origin}`, { amount }) : say("guest.make")} />
        )}
      </Form>
      <TillStep payment={payment} place="beside" />
    </Stack>
  );
}

function GuestSlip({
  guest: { user, code },
  next,
}: {
  readonly guest: GuestView;
  readonly next: () => void;
}) {
  const { say, priceText, when } = useWords();
  const address = useLinkOrigin(useBoxOrigin());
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
              [say("guest.slip.credit"), priceText(user.balance)],
            ]}
          />
          <Text>{say("guest.slip.send", { page: address })}</Text>
          <Text>{say("guest.slip.print")}</Text>
          <Suspense>
            <QrCode text={address} label={address} className={classes.picture} />
          </Suspense>
        </Stack>
      </article>
      <Alert color="yellow">{say("guest.slip.hint")}</Alert>
      <Group>
        <Button leftSection={<IconPrinter aria-hidden />} onClick={() => window.print()}>
          {say("guest.slip.print.act")}
        </Button>
        <Button variant="default" onClick={next}>
          {say("guest.slip.next")}
        </Button>
      </Group>
    </Stack>
  );
}
