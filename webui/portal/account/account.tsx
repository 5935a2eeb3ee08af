// The portal's account page: credit, usage and the user's own settings, in collapsed sections that fit a
// phone.
import { Button, Skeleton, Stack, Title } from "@mantine/core";
import { IconLogout } from "@tabler/icons-react";
import type { MeView } from "#features/people/routes/me.ts";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { ProofDialog } from "#shared/sign-in/reauthentication-dialog.tsx";
import { signOut, useSession } from "#shared/sign-in/session.tsx";
import { useSignOut } from "#shared/sign-in/sign-out-action.tsx";
import { CollapsibleSection } from "../collapsible-section.tsx";
import { CreditSummary } from "../credit/credit.tsx";
import { MyBudgetStatements } from "../credit/my-budget-statements.tsx";
import { Usage } from "../credit/usage.tsx";
import { InsecureContextHint } from "../devices/untrusted.tsx";
import { SignedInBrowsers } from "./browsers.tsx";
import { MyCards } from "./cards.tsx";
import { CodeAndPin } from "./code-and-pin.tsx";
import { MyData } from "./my-data.tsx";
import { NotificationSettings } from "./notification-preferences.tsx";
import { PasswordForm } from "./password.tsx";
import { Profile } from "./profile.tsx";
import { MyRightsOnHold } from "./rights-on-hold.tsx";
import { SecondFactorSection } from "./second-factor-section.tsx";

const AddCreditSection = lazySection(
  () => import("../credit/add-credit.tsx").then((file) => file.AddCreditSection),
  0,
);
const CopierCode = lazySection(() => import("./copier-code.tsx").then((file) => file.CopierCode), 0);
const MyBudgets = lazySection(() => import("../credit/my-budgets.tsx").then((file) => file.MyBudgets), 0);
const MyClasses = lazySection(() => import("../credit/my-classes.tsx").then((file) => file.MyClasses), 0);
const ScanSettings = lazySection(() => import("../scan-settings.tsx").then((file) => file.ScanSettings), 0);
const MyQuotas = lazySection(() => import("../credit/quotas.tsx").then((file) => file.MyQuotas), 0);
const VoucherForm = lazySection(() => import("../credit/voucher.tsx").then((file) => file.VoucherForm), 160);
const MyTaughtNames = lazySection(
  () => import("../devices/my-taught-names.tsx").then((file) => file.MyTaughtNames),
  0,
);
const MyDelegations = lazySection(() => import("./delegations.tsx").then((file) => file.MyDelegations), 160);

/** True if the user has no credit and never pays from it, so that a balance of zero is not worth showing. */
const hasNoUseForCredit = ({ balance, payer, offered }: MeView): boolean =>
  balance === 0 && (payer !== undefined || offered?.beyond === "refuse");

export function MyAccountPage({ me }: { readonly me: MeView | undefined }) {
  const { say, charges } = useWords();
  const { leave, failure } = useSignOut(signOut);
  const { name, needsSecondFactor } = useSession();
  return (
    <Stack component="section" gap="sm">
      <Title order={1} size="h3" dir="auto" lineClamp={2} className="wraps">
        {name}
      </Title>
      {me?.untrusted && <MyRightsOnHold untrusted={me.untrusted} />}
      {me?.offered && <MyQuotas />}
      {(charges ? !(me && hasNoUseForCredit(me)) : Boolean(me?.own)) && <CreditSummary me={me} />}
      {charges && <AddCreditSection />}
      {!needsSecondFactor && <MyBudgets />}
      {!needsSecondFactor && <MyClasses />}
      {!me?.offered && <MyQuotas />}
      {charges && me?.vouchers && (
        <CollapsibleSection title={say("voucher.use")} open>
          <VoucherForm />
        </CollapsibleSection>
      )}
      {!needsSecondFactor && <MyBudgetStatements />}
      <Usage />
      {me ? (
        <>
          <Profile me={me} />
          <CodeAndPin me={me} />
        </>
      ) : (
        <Skeleton h={124} />
      )}
      <CopierCode />
      <MyCards />
      <CollapsibleSection title={say("delegation.title")}>
        <MyDelegations />
      </CollapsibleSection>
      <ScanSettings />
      <NotificationSettings />
      {me?.password && <PasswordForm />}
      <SecondFactorSection />
      <MyTaughtNames />
      <SignedInBrowsers />
      <MyData />
      <Button variant="default" size="md" leftSection={<IconLogout size={20} aria-hidden />} onClick={leave}>
        {say("portal.leave")}
      </Button>
      {failure}
      <InsecureContextHint />
      <ProofDialog />
    </Stack>
  );
}
