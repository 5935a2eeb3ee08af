// Layout of the portal, designed for phones. The header shows who pays and the notifications; four tabs are
// at the bottom.
import { Anchor, Box, MantineThemeProvider, UnstyledButton } from "@mantine/core";
import { IconBell, IconCreditCard, IconHistory, IconPrinter, IconStack2 } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Link, Route, Switch, useLocation } from "wouter";
import type { MeView } from "#features/people/routes/me.ts";
import { HelpButton } from "#shared/help.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EstablishmentMark } from "#shared/layout/establishment-mark.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { ErrorAlert, PageSpinner } from "#shared/layout/states.tsx";
import { ToastProvider } from "#shared/layout/toast.tsx";
import { smallWindowPath } from "#shared/live.ts";
import { useSession } from "#shared/sign-in/session.tsx";
import { describeWhatPays } from "./credit/what-pays.tsx";
import { ShortAddress } from "./devices/short-address.tsx";
import { helpByTab } from "./help.ts";
import { WaitingJobs } from "./jobs/waiting-jobs.tsx";
import { meQuery } from "./me-query.ts";
import { Messages, useMessages } from "./messages.tsx";
import classes from "./portal.module.css";

const MyAccountPage = lazySection(() => import("./account/account.tsx").then((file) => file.MyAccountPage));
const ApprovalsPage = lazySection(() => import("./jobs/approvals.tsx").then((file) => file.ApprovalsPage));
const HistoryPage = lazySection(() => import("./credit/history.tsx").then((file) => file.HistoryPage));
const MyDevicePage = lazySection(() => import("./devices/devices.tsx").then((file) => file.MyDevicePage));
const MyPrintersPage = lazySection(() => import("./jobs/printers.tsx").then((file) => file.MyPrintersPage));
const OrderPage = lazySection(() => import("./orders/order-page.tsx").then((file) => file.OrderPage));
const ReceiptPage = lazySection(() => import("./credit/receipt.tsx").then((file) => file.ReceiptPage));
const SmallWindow = lazySection(
  () => import("./small-window/small-window.tsx").then((file) => file.SmallWindow),
  260,
);

const tabs = [
  { at: "/", key: "portal.to-print", Icon: IconStack2 },
  { at: "/my/history", key: "portal.history", Icon: IconHistory },
  { at: "/my/printers", key: "portal.printers", Icon: IconPrinter },
  { at: "/my/account", key: "portal.account", Icon: IconCreditCard },
] as const;

/** Controls that get a larger default size, so that no touch target is under 40 px. */
const sizedControls = [
  "Button",
  "NativeSelect",
  "NumberInput",
  "PasswordInput",
  "SegmentedControl",
  "Select",
  "TextInput",
];
const touchTheme = {
  components: Object.fromEntries(sizedControls.map((name) => [name, { defaultProps: { size: "md" } }])),
};

export function Portal() {
  const { visit } = useSession();
  // Payment providers return every payer to the account page. A visitor without an account is redirected from
  // there to the guest page.
  if (!visit) return location.pathname === smallWindowPath ? <SmallWindow /> : <PortalLayout />;
  location.replace(`/guest${location.search}`);
  return <PageSpinner />;
}

function PortalLayout() {
  const { say } = useWords();
  const { data: me } = useQuery(meQuery);
  const { permissions } = useSession();
  const [showsMessages, setShowsMessages] = useState(false);
  return (
    <Box className={classes.page}>
      <PortalHeader me={me} isReading={showsMessages} read={() => setShowsMessages(!showsMessages)} />
      <main className={classes.main}>
        <MantineThemeProvider theme={touchTheme} inherit>
          <ToastProvider>
            <Switch>
              <Route path="/my/receipt/:of">{({ of }) => <ReceiptPage of={decodeURIComponent(of)} />}</Route>
              <Route>
                {me?.suspension && <ErrorAlert className="wraps">{me.suspension}</ErrorAlert>}
                <Messages all={showsMessages} />
                <Switch>
                  <Route path="/my/account">
                    <MyAccountPage me={me} />
                  </Route>
                  <Route path="/my/approvals">
                    <ApprovalsPage />
                  </Route>
                  <Route path="/my/order/:job" component={OrderPage} />
                  <Route path="/my/history">
                    <HistoryPage />
                  </Route>
                  <Route path={/^\/(me|moi)\/?$/}>
                    <ShortAddress />
                  </Route>
                  <Route path="/my/device">
                    <MyDevicePage me={me} />
                  </Route>
                  <Route path="/my/printers">
                    <MyPrintersPage />
                  </Route>
                  <Route>
                    <WaitingJobs me={me} />
                  </Route>
                </Switch>
              </Route>
            </Switch>
          </ToastProvider>
        </MantineThemeProvider>
        {permissions.includes("console.open") && (
          <Anchor href="/admin" className={classes.console}>
            {say("portal.console")}
          </Anchor>
        )}
      </main>
      <nav className={classes.tabs} aria-label={say("portal.tabs")}>
        {tabs.map((tab) => (
          <Tab key={tab.at} at={tab.at} Icon={tab.Icon} label={say(tab.key)} />
        ))}
      </nav>
    </Box>
  );
}

interface PortalHeaderProps {
  readonly me: MeView | undefined;
  readonly isReading: boolean;
  readonly read: () => void;
}

function PortalHeader({ me, isReading, read }: PortalHeaderProps) {
  const words = useWords();
  const [path] = useLocation();
  const [payer, figure] = me ? describeWhatPays(words, me) : [];
  return (
    <header className={classes.head}>
      <div className={classes.mark}>
        <EstablishmentMark size={32} />
      </div>
      {figure && (
        <UnstyledButton component={Link} href="/my/account" className={classes.credit}>
          <span>{payer}</span>
          <b className={me?.payer?.purse === "establishment" ? classes.payer : "figures"}>{figure}</b>
        </UnstyledButton>
      )}
      <Bell isOpen={isReading} toggle={read} />
      <HelpButton
        place={Object.hasOwn(helpByTab, path) ? helpByTab[path as keyof typeof helpByTab] : "portal"}
      />
    </header>
  );
}

/** Bell button with the number of notifications not yet dismissed. */
function Bell({ isOpen, toggle }: { readonly isOpen: boolean; readonly toggle: () => void }) {
  const { say } = useWords();
  const n = useMessages().length;
  return (
    <UnstyledButton
      className={classes.bell}
      aria-expanded={isOpen}
      aria-label={n === 0 ? say("portal.messages") : say("portal.messages.count", { n })}
      onClick={toggle}
    >
      <IconBell size={24} stroke={1.6} aria-hidden />
      {n > 0 && <span aria-hidden>{n}</span>}
    </UnstyledButton>
  );
}

function Tab({
  at,
  label,
  Icon,
}: {
  readonly at: string;
  readonly label: string;
  readonly Icon: typeof IconPrinter;
}) {
  const [path] = useLocation();
  const isCurrent = (path === "/my/device" ? "/my/printers" : path) === at;
  return (
    <UnstyledButton
      component={Link}
      href={at}
      className={classes.tab}
      data-here={isCurrent}
      aria-current={isCurrent ? "page" : undefined}
    >
      <Icon aria-hidden size={24} stroke={isCurrent ? 2.2 : 1.6} />
      <span>{label}</span>
    </UnstyledButton>
  );
}
