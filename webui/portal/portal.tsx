// The portal: credit and messages in its head, four tabs below. A phone first.
import { Box, Indicator, MantineThemeProvider, Text, UnstyledButton } from "@mantine/core";
import { IconBell, IconCreditCard, IconHistory, IconPrinter, IconStack2 } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Link, Route, Switch, useLocation } from "wouter";
import type { MeView } from "../../daemon/features/people/routes/me.ts";
import { ask } from "../shared/api.ts";
import { HelpButton } from "../shared/help.tsx";
import { lazySection } from "../shared/lazy-section.tsx";
import { Mark } from "../shared/mark.tsx";
import { useSession } from "../shared/session.tsx";
import { Opening } from "../shared/states.tsx";
import { Undoing } from "../shared/undo.tsx";
import { useWords } from "../shared/words.tsx";
import { helpOf } from "./help.ts";
import { Messages, useMessages } from "./messages.tsx";
import classes from "./portal.module.css";
import { Waiting } from "./waiting.tsx";

const Account = lazySection(() => import("./account.tsx").then((file) => file.Account));
const History = lazySection(() => import("./history.tsx").then((file) => file.History));
const Printers = lazySection(() => import("./printers.tsx").then((file) => file.Printers));
const Receipt = lazySection(() => import("./receipt.tsx").then((file) => file.Receipt));

const tabs = [
  { at: "/", key: "portal.to-print", Icon: IconStack2 },
  { at: "/my/history", key: "portal.history", Icon: IconHistory },
  { at: "/my/printers", key: "portal.printers", Icon: IconPrinter },
  { at: "/my/account", key: "portal.account", Icon: IconCreditCard },
] as const;

/** Control sizes for thumbs: nothing to press below 40 px. */
const sized = [
  "Button",
  "NativeSelect",
  "NumberInput",
  "PasswordInput",
  "SegmentedControl",
  "Select",
  "TextInput",
];
const forThumbs = {
  components: Object.fromEntries(sized.map((name) => [name, { defaultProps: { size: "md" } }])),
};

export function Portal() {
  const { visit } = useSession();
  // A provider's page leads everybody to their account.
  if (!visit) return <Tabs />;
  location.replace(`/guest${location.search}`);
  return <Opening />;
}

function Tabs() {
  const { say } = useWords();
  const { data: me } = useQuery({ queryKey: ["me"], queryFn: () => ask("GET /api/v1/me") });
  const [isReading, setReading] = useState(false);
  return (
    <Box className={classes.page}>
      <Head me={me} isReading={isReading} read={() => setReading(!isReading)} />
      <main className={classes.main}>
        <MantineThemeProvider theme={forThumbs} inherit>
          <Undoing>
            <Switch>
              <Route path="/my/receipt/:of">{({ of }) => <Receipt of={decodeURIComponent(of)} />}</Route>
              <Route>
                <Messages all={isReading} />
                <Switch>
                  <Route path="/my/account">
                    <Account me={me} />
                  </Route>
                  <Route path="/my/history">
                    <History />
                  </Route>
                  <Route path="/my/printers">
                    <Printers />
                  </Route>
                  <Route>
                    <Waiting me={me} />
                  </Route>
                </Switch>
              </Route>
            </Switch>
          </Undoing>
        </MantineThemeProvider>
      </main>
      <nav className={classes.tabs} aria-label={say("portal.tabs")}>
        {tabs.map((tab) => (
          <Tab key={tab.at} at={tab.at} Icon={tab.Icon} label={say(tab.key)} />
        ))}
      </nav>
    </Box>
  );
}

interface HeadProps {
  readonly me: MeView | undefined;
  readonly isReading: boolean;
  readonly read: () => void;
}

function Head({ me, isReading, read }: HeadProps) {
  const { say, money } = useWords();
  const [here] = useLocation();
  return (
    <header className={classes.head}>
      <span className={classes.mark}>
        <Mark />
        <Text fw={650} size="lg" c="var(--mantine-color-text)">
          Quoin
        </Text>
      </span>
      {me && (
        <UnstyledButton component={Link} href="/my/account" className={classes.credit}>
          <span>{say("portal.credit")}</span>
          <b className="figures">{me.limited ? money(me.spendable) : say("portal.unlimited")}</b>
        </UnstyledButton>
      )}
      <Bell isOpen={isReading} toggle={read} />
      <HelpButton
        place={tabs.some(({ at }) => at === here) ? helpOf[here as keyof typeof helpOf] : "portal"}
      />
    </header>
  );
}

/** Rings for what came and was not closed yet. */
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
      <Indicator disabled={n === 0} label={n} size={18} offset={3} color="teal" aria-hidden>
        <IconBell size={24} stroke={1.6} />
      </Indicator>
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
  const [here] = useLocation();
  const isHere = here === at;
  return (
    <UnstyledButton
      component={Link}
      href={at}
      className={classes.tab}
      data-here={isHere}
      aria-current={isHere ? "page" : undefined}
    >
      <Icon aria-hidden size={24} stroke={isHere ? 2.2 : 1.6} />
      <span>{label}</span>
    </UnstyledButton>
  );
}
