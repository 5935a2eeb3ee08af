// Account and credit: what is left to print for, what was used, and what a person may change of their own; folded, so that all fits a phone.
import { Button, Skeleton, Stack, Title } from "@mantine/core";
import { IconLogout } from "@tabler/icons-react";
import type { MeView } from "../../daemon/features/people/routes/me.ts";
import { useSession, useSignOut } from "../shared/session.tsx";
import { useWords } from "../shared/words.tsx";
import { Browsers } from "./browsers.tsx";
import { lazySection } from "../shared/lazy-section.tsx";
import { Cards } from "./cards.tsx";
import { Credit } from "./credit.tsx";
import { Folded } from "./folded.tsx";
import { Profile } from "./profile.tsx";
import { MyData } from "./my-data.tsx";
import { Notices } from "./notices.tsx";
import { Password } from "./password.tsx";
import { CodeAndPin } from "./secrets.tsx";
import { TwoSteps } from "./two-steps.tsx";
import { Untrusted } from "./untrusted.tsx";
import { Usage } from "./usage.tsx";

const AddCredit = lazySection(() => import("./add-credit.tsx").then((file) => file.AddCredit), 0);
const CopierCode = lazySection(() => import("./copier-code.tsx").then((file) => file.CopierCode), 0);
const Quotas = lazySection(() => import("./quotas.tsx").then((file) => file.Quotas), 0);
const Voucher = lazySection(() => import("./voucher.tsx").then((file) => file.Voucher), 160);
const MyDelegations = lazySection(() => import("./delegations.tsx").then((file) => file.MyDelegations), 160);

export function Account({ me }: { readonly me: MeView | undefined }) {
  const { say } = useWords();
  const { name } = useSession();
  const signOut = useSignOut();
  return (
    <Stack component="section" gap="sm">
      <Title order={1} size="h3" dir="auto" lineClamp={2} style={{ overflowWrap: "anywhere" }}>
        {name}
      </Title>
      <Credit me={me} />
      <AddCredit />
      <Quotas />
      <Folded title={say("voucher.use")}>
        <Voucher />
      </Folded>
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
      <Cards />
      <Folded title={say("delegation.title")}>
        <MyDelegations />
      </Folded>
      <Notices />
      <Password />
      <TwoSteps />
      <Browsers />
      <MyData />
      <Button
        variant="default"
        size="md"
        leftSection={<IconLogout size={20} aria-hidden />}
        onClick={() => void signOut()}
      >
        {say("portal.leave")}
      </Button>
      <Untrusted />
    </Stack>
  );
}
