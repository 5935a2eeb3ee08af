// The one way in which a form outside the cash desk takes a payment. Where this box has a till, the money goes into
// it, unless the cashier chooses otherwise.
import { Alert, Button, Group, Input, SegmentedControl, Stack } from "@mantine/core";
import { useState } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { useSession } from "#shared/sign-in/session.tsx";
import { payForms } from "#words/choices.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { OpenedBy, OpeningForm, TakenTillNotice } from "./desk.tsx";
import { useTills } from "./own-till.ts";

export type PaymentTill = ReturnType<typeof usePaymentTill>;

/** `isPaying` is false while the form takes no money, so that no till is in its way. */
export function usePaymentTill(isPaying = true) {
  const { till: found, isTaken, isLoading } = useTills(usePermissions()("tills.see"));
  const [isOutside, setOutside] = useState(false);
  const [form, setForm] = useState<(typeof payForms)[number]>("cash");
  const till = isPaying && !isOutside ? found : undefined;
  const isUsable = till?.open !== undefined && !isTaken;
  return {
    till,
    isTaken,
    /** Whether a payment would go into a till. */
    hasTill: found !== undefined && !isOutside,
    /** False until the till is open, or the cashier has chosen to do without it. */
    isReady: till ? isUsable : !(isPaying && isLoading),
    /** What a request says of the till. */
    paidAt: till && isUsable ? { name: till.name, form } : undefined,
    setForm,
    goOutside: () => setOutside(true),
  };
}

interface Props {
  readonly payment: PaymentTill;
}

/** Offers to open the till, or to do without it. It is a form of its own, so it stands outside that of the payment. */
export function TillStep({ payment, place }: Props & { readonly place: "before" | "beside" }) {
  const { say } = useWords();
  const { login } = useSession();
  const { till, isTaken, goOutside } = payment;
  if (!till || till.open?.by === login) return null;
  return (
    <Stack>
      {!till.open && <OpeningForm till={till} place={place} />}
      {isTaken ? <TakenTillNotice till={till} /> : <OpenedBy till={till} />}
      <Group>
        <Button variant="default" onClick={goOutside}>
          {say("till.outside")}
        </Button>
      </Group>
    </Stack>
  );
}

/** Names the till, and asks how the person pays. If it can't be used, points to `TillStep`, which may be a screen away. */
export function PayFormInput({ payment: { till, paidAt, setForm } }: Props) {
  const { say, optionsOf } = useWords();
  if (!till) return null;
  if (!paidAt) return <Alert color="yellow">{say("till.offer.below", { name: till.title })}</Alert>;
  return (
    <Input.Wrapper label={say("till.named", { name: till.title })} labelElement="div">
      <SegmentedControl
        fullWidth
        aria-label={say("till.form")}
        value={paidAt.form}
        onChange={(chosen) => setForm(chosen as typeof paidAt.form)}
        data={optionsOf("till.form", payForms)}
      />
    </Input.Wrapper>
  );
}
