// Form that adds one person as a list would: with a login made of their name, their class's groups, and a
// slip.
import { Button, Stack, Text } from "@mantine/core";
import { useRef, useState } from "react";
import { useLocation } from "wouter";
import type { UserView } from "#features/people/routes/users.ts";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi, newIdempotencyKey } from "#shared/api.ts";
import { useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot, ifNoMistakes } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import { useSchoolGroups } from "../parts/school-groups.ts";
import { giveOneSlip, useGivesSlips } from "../parts/slips-form.tsx";
import { accountUrl } from "../parts/urls.ts";
import { TillStep, usePaymentTill } from "../tills/payment-till.tsx";
import { addNewcomer, bookFirstCredit, emptyNewcomer } from "./newcomer.ts";
import { IdentityFields, RareFields } from "./newcomer-fields.tsx";

interface Props {
  /** The terminal whose reader fills in the card. */
  readonly reader?: string | undefined;
  /** Called instead of opening the person's page. */
  readonly done?: () => void;
}

export function AddAccountForm({ reader, done }: Props) {
  const { say } = useWords();
  const [, navigate] = useLocation();
  const showToast = useToast();
  const school = useSchoolGroups();
  const givesSlips = useGivesSlips();
  const form = useFields(emptyNewcomer);
  const payment = usePaymentTill((form.values.credit ?? 0) > 0 && form.values.origin === "taken");
  // Set once the user is created, so that a retry after a later step failed (adding the card, say) does not
  // create the user again.
  const [added, setAdded] = useState<UserView>();
  const key = useRef(newIdempotencyKey());
  const add = async (withSlip: boolean): Promise<UserView | undefined> => {
    const user = added ?? (await addNewcomer(school, form.values));
    if (!user) return undefined;
    setAdded(user);
    const params = { login: user.login };
    const { card, code, credit = 0, origin } = form.values;
    if (card.trim() !== "")
      await callApi("POST /api/v1/users/{login}/cards", { params, body: { number: card.trim() } });
    if (code !== "") await callApi("PUT /api/v1/users/{login}/code", { params, body: { code } });
    const body = { amount: credit, reason: say("admin.accounts.first-credit") };
    if (credit > 0 && origin)
      await bookFirstCredit(origin, payment.paidAt, { params, body, key: key.current });
    if (withSlip) await giveOneSlip(user.login);
    return user;
  };
  const create = useAction(add, (user, withSlip) => {
    if (!user) return form.setFieldError("last", say("admin.accounts.add.no-login"));
    if (done) done();
    else navigate(accountUrl(user.login));
    if (withSlip) showToast({ sentence: say("admin.accounts.add.slip", { name: user.name }) });
  });
  const rareFields = (
    <RareFields form={form} isAdded={added !== undefined} reader={reader} payment={payment} />
  );
  return (
    <Stack>
      <Form
        action={create}
        isReady={school !== undefined && payment.isReady && !create.isPending}
        onSubmit={() => create.mutate(givesSlips)}
      >
        <IdentityFields form={form} isAdded={added !== undefined} />
        {done ? rareFields : <AdvancedSection>{rareFields}</AdvancedSection>}
        {create.error && added && (
          <Text role="status">{say("admin.accounts.added-partly", { login: added.name })}</Text>
        )}
        {payment.isReady && (
          <FormFoot
            label={say(givesSlips ? "admin.accounts.add.with-slip" : "admin.accounts.add")}
            loading={create.isPending && create.variables === givesSlips}
            row={{ gap: "xs" }}
          >
            {givesSlips && (
              <Button
                variant="default"
                disabled={!school || create.isPending}
                loading={create.isPending && !create.variables}
                onClick={ifNoMistakes(() => create.mutate(false))}
              >
                {say("admin.accounts.add.without")}
              </Button>
            )}
          </FormFoot>
        )}
      </Form>
      <TillStep payment={payment} place="beside" />
    </Stack>
  );
}
