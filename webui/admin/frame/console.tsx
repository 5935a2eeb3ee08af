// Layout of the admin console: the menu on the left (a drawer on narrow screens), and a header with the
// search, the signed-in user and the language.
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
import { Logo } from "../../shared/logo.tsx";
import { ProofDialog } from "../../shared/reauthentication-dialog.tsx";
import { useSession, useSignOut } from "../../shared/session.tsx";
import { useWords } from "../../shared/words.tsx";
import { SearchPalette } from "../find/find.tsx";
import { FindFixContext } from "../home/fixes.ts";
import {
  consolePages,
  filterMenu,
  findFix,
  findHelp,
  findMenuEntry,
  mayOpenPage,
  recordPages,
} from "../pages.tsx";
import { Aside } from "../parts/drawer.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { OwnAccountButton } from "../sign-in/own-account.tsx";
import classes from "./console.module.css";
import { MyLanguage } from "./my-language.tsx";
import { Navigation } from "./navigation.tsx";
import { NoSuchPage } from "./no-such-page.tsx";
import { PageTabs } from "./page-tabs.tsx";
import { RefusalLink } from "../parts/setting-link.tsx";
import { RefusalLinkContext } from "../../shared/states.tsx";

const NeedsSecondFactor = lazySection(() =>
  import("../sign-in/needs-second-factor.tsx").then((file) => file.SecondFactorRequiredPage),
);

export function Console() {
  const { needsSecondFactor } = useSession();
  const may = usePermissions();
  if (needsSecondFactor) return <NeedsSecondFactor />;
  return may("console.open") ? <ConsoleLayout /> : <NoAccessNotice />;
}

function ConsoleLayout() {
  const { say } = useWords();
  const [opened, { toggle, close }] = useDisclosure(false);
  const may = usePermissions();
  const permittedPages = [...consolePages, ...recordPages].filter((page) => mayOpenPage(page, may));
  const firstPageUrl = filterMenu(may)[0]?.entries[0]?.pages[0]?.at;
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
          <Logo />
          <Text fw={650} size="lg" c="var(--mantine-color-text)" visibleFrom="sm" component="span">
            Quoin
          </Text>
        </Link>
        <SearchPalette />
        <UserControls />
      </header>
      <nav className={classes.side} aria-label={say("admin.menu")}>
        <Navigation />
      </nav>
      <Aside title="Quoin" opened={opened} close={close} side="left" size={288}>
        <nav aria-label={say("admin.menu")}>
          <Navigation chosen={close} />
        </nav>
        <Stack mt="lg" align="flex-start">
          <OwnAccountButton />
          <MyLanguage />
        </Stack>
      </Aside>
      <ProofDialog />
      <main className={classes.main}>
        <CurrentPageTabs />
        <FindFixContext value={findFix}>
          <RefusalLinkContext value={RefusalLink}>
            <Switch>
              {permittedPages.map(({ at, Page }) => (
                <Route key={at} path={at}>
                  <Page />
                </Route>
              ))}
              {firstPageUrl !== undefined && firstPageUrl !== "/admin" && (
                <Route path="/admin">
                  <Redirect to={firstPageUrl} replace />
                </Route>
              )}
              <Route>
                <NoSuchPage />
              </Route>
            </Switch>
          </RefusalLinkContext>
        </FindFixContext>
      </main>
    </Box>
  );
}

function CurrentPageTabs() {
  const [path] = useLocation();
  const entry = findMenuEntry(path, usePermissions());
  return entry && entry.pages.length > 1 ? <PageTabs entry={entry} /> : null;
}

function UserControls() {
  const { say } = useWords();
  const signOut = useSignOut();
  return (
    <Group gap="xs" wrap="nowrap" className={classes.who}>
      <Box visibleFrom="md">
        <MyLanguage />
      </Box>
      <Box visibleFrom="sm">
        <OwnAccountButton />
      </Box>
      <PageHelpButton />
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

/** Help button that opens the manual at the section about the current page. */
function PageHelpButton() {
  const [path] = useLocation();
  return <HelpButton place={findHelp(path)} />;
}

/** Notice for a signed-in user without a role. */
function NoAccessNotice() {
  const { say } = useWords();
  const { name, needsNewPassword } = useSession();
  const signOut = useSignOut();
  return (
    <Center mih="100dvh" p="md" component="main">
      <Card bg="var(--quoin-card)" shadow="sm" p="lg" maw={440}>
        <Stack>
          <Group c="teal">
            <Logo size={36} />
          </Group>
          <Title order={1} size="h3">
            {say("admin.not-yours", { name })}
          </Title>
          <Text>{say(needsNewPassword ? "roles.needs-new-password" : "admin.not-yours.hint")}</Text>
          <Group>
            {/* The portal is a separate app, so use a plain link instead of the router. */}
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
