// The frame of the console: the menu on the left, a drawer where there is no room; on top the search, who is here, the language.
import {
  ActionIcon,
  Anchor,
  Box,
  Burger,
  Button,
  Card,
  Center,
  Group,
  Stack,
  Text,
  Title,
  Tooltip,
} from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { IconLogout } from "@tabler/icons-react";
import { Link, Redirect, Route, Switch, useLocation } from "wouter";
import { HelpButton, HelpLink } from "../../shared/help.tsx";
import { lazySection } from "../../shared/lazy-section.tsx";
import { Mark } from "../../shared/mark.tsx";
import { Proof } from "../../shared/proof-dialog.tsx";
import { useSession, useSignOut } from "../../shared/session.tsx";
import { useWords } from "../../shared/words.tsx";
import { Aside } from "../parts/aside.tsx";
import classes from "./console.module.css";
import { Find } from "../find/find.tsx";
import { FindFixContext } from "../home/fixes.ts";
import { OwnAccount } from "../sign-in/own-account.tsx";
import { MyLanguage } from "./my-language.tsx";
import { Navigation } from "./navigation.tsx";
import { NoSuchPage } from "./no-such-page.tsx";
import { PageTabs } from "./page-tabs.tsx";
import { entryOf, findFix, findHelp, isOpen, menuFor, pages, records } from "../pages.tsx";
import { usePermissions } from "../parts/permissions.tsx";

const NeedsSecondFactor = lazySection(() =>
  import("../sign-in/needs-second-factor.tsx").then((file) => file.NeedsSecondFactor),
);

export function Console() {
  const { needsSecondFactor } = useSession();
  const may = usePermissions();
  if (needsSecondFactor) return <NeedsSecondFactor />;
  return may("console.open") ? <Frame /> : <NotYours />;
}

function Frame() {
  const { say } = useWords();
  const [opened, { toggle, close }] = useDisclosure(false);
  const may = usePermissions();
  const shown = [...pages, ...records].filter((page) => isOpen(page, may));
  const first = menuFor(may)[0]?.entries[0]?.pages[0]?.at;
  return (
    <Box className={classes.frame}>
      <header className={classes.head}>
        <Burger
          className={classes.burger}
          opened={opened}
          onClick={toggle}
          size="sm"
          aria-label={say("admin.menu")}
        />
        <Link href="/admin" className={classes.mark} aria-label="Quoin">
          <Mark />
          <Text fw={650} size="lg" c="var(--mantine-color-text)" visibleFrom="sm" component="span">
            Quoin
          </Text>
        </Link>
        <Find />
        <Who />
      </header>
      <nav className={classes.side} aria-label={say("admin.menu")}>
        <Navigation />
      </nav>
      <Aside title="Quoin" opened={opened} close={close} side="left" size={288}>
        <nav aria-label={say("admin.menu")}>
          <Navigation chosen={close} />
        </nav>
        <Stack mt="lg" align="flex-start">
          <OwnAccount />
          <MyLanguage />
        </Stack>
      </Aside>
      <Proof />
      <main className={classes.main}>
        <Tabs />
        <FindFixContext value={findFix}>
          <Switch>
            {shown.map(({ at, Page }) => (
              <Route key={at} path={at}>
                <Page />
              </Route>
            ))}
            {first !== undefined && first !== "/admin" && (
              <Route path="/admin">
                <Redirect to={first} replace />
              </Route>
            )}
            <Route>
              <NoSuchPage />
            </Route>
          </Switch>
        </FindFixContext>
      </main>
    </Box>
  );
}

function Tabs() {
  const [here] = useLocation();
  const entry = entryOf(here, usePermissions());
  return entry && entry.pages.length > 1 ? <PageTabs entry={entry} /> : null;
}

function Who() {
  const { say } = useWords();
  const signOut = useSignOut();
  return (
    <Group gap="xs" wrap="nowrap" className={classes.who}>
      <Box visibleFrom="md">
        <MyLanguage />
      </Box>
      <Box visibleFrom="sm">
        <OwnAccount />
      </Box>
      <Help />
      <Tooltip label={say("portal.leave")}>
        <ActionIcon
          variant="subtle"
          color="gray"
          size={44}
          onClick={() => void signOut()}
          aria-label={say("portal.leave")}
        >
          <IconLogout aria-hidden />
        </ActionIcon>
      </Tooltip>
    </Group>
  );
}

/** Opens the manual at the page that is shown. */
function Help() {
  const [here] = useLocation();
  return <HelpButton place={findHelp(here)} />;
}

/** Notice for a signed-in user without a role. */
function NotYours() {
  const { say } = useWords();
  const { name } = useSession();
  const signOut = useSignOut();
  return (
    <Center mih="100dvh" p="md" component="main">
      <Card bg="var(--quoin-card)" shadow="sm" p="lg" maw={440}>
        <Stack>
          <Group c="teal">
            <Mark size={36} />
          </Group>
          <Title order={1} size="h3">
            {say("admin.not-yours", { name })}
          </Title>
          <Text>{say("admin.not-yours.hint")}</Text>
          <Group>
            {/* Another face, another page: not the router's to open. */}
            <Button component="a" href="/">
              {say("admin.not-yours.portal")}
            </Button>
            <Anchor component="button" onClick={() => void signOut()}>
              {say("admin.not-yours.other")}
            </Anchor>
            <HelpLink place="roles#administrators" />
          </Group>
        </Stack>
      </Card>
    </Center>
  );
}
