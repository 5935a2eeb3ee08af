// The admin console: its frame, and the router that opens the pages which the operator may see.

import { Anchor, Button, Group, Text } from "@mantine/core";
import { Route, Switch, useLocation, useRouter } from "wouter";
import { HelpLink } from "#shared/help.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { PageTitleContext } from "#shared/layout/page-title.ts";
import { RefusalLinkContext } from "#shared/layout/states.tsx";
import { IsClosedContext } from "#shared/links.tsx";
import { ProofDialog } from "#shared/sign-in/reauthentication-dialog.tsx";
import { signOut, useSession } from "#shared/sign-in/session.tsx";
import { useSignOut } from "#shared/sign-in/sign-out-action.tsx";
import { SearchPalette } from "../find/find.tsx";
import { FindFixContext } from "../home/fixes.ts";
import { consolePages, findFix, findHelp, mayOpenPage, recordPages } from "../pages.tsx";
import { LonePage } from "../parts/frame/lone-page.tsx";
import { Shell } from "../parts/frame/shell.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { RefusalLink } from "../parts/settings/setting-link.tsx";
import { Navigation } from "./navigation.tsx";
import { NoSuchPage } from "./no-such-page.tsx";
import { PageTop } from "./page-top.tsx";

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
  const [path] = useLocation();
  const may = usePermissions();
  const { parser } = useRouter();
  const pages = [...consolePages, ...recordPages];
  const permittedPages = pages.filter((page) => mayOpenPage(page, may));
  const closedPaths = pages.filter((page) => !mayOpenPage(page, may)).map(({ at }) => parser(at).pattern);
  const isClosed = (address: string): boolean => {
    const [target = ""] = address.split(/[?#]/);
    return (
      closedPaths.some((pattern) => pattern.exec(target)) &&
      !permittedPages.some(({ at }) => parser(at).pattern.exec(target))
    );
  };
  return (
    <Shell menu={(close) => <Navigation chosen={close} />} search={<SearchPalette />} help={findHelp(path)}>
      <ProofDialog />
      <PageTop>
        <FindFixContext value={findFix}>
          <RefusalLinkContext value={RefusalLink}>
            <IsClosedContext value={isClosed}>
              <Switch>
                {permittedPages.map(({ at, title, Page }) => (
                  <Route key={at} path={at}>
                    <PageTitleContext value={title ? say(title) : ""}>
                      <Page />
                    </PageTitleContext>
                  </Route>
                ))}
                <Route>
                  <NoSuchPage />
                </Route>
              </Switch>
            </IsClosedContext>
          </RefusalLinkContext>
        </FindFixContext>
      </PageTop>
    </Shell>
  );
}

/** Notice for a signed-in user without a role. */
function NoAccessNotice() {
  const { say } = useWords();
  const { name, needsNewPassword } = useSession();
  const { leave, failure } = useSignOut(signOut);
  return (
    <LonePage title={say("admin.not-yours", { name })}>
      <Text>{say(needsNewPassword ? "roles.needs-new-password" : "admin.not-yours.hint")}</Text>
      <Group>
        {/* The portal is a separate app, so use a plain link instead of the router. */}
        <Button component="a" href="/">
          {say("admin.not-yours.portal")}
        </Button>
        <Anchor component="button" onClick={leave}>
          {say("admin.not-yours.other")}
        </Anchor>
        <HelpLink place="roles#administrators" />
      </Group>
      {failure}
    </LonePage>
  );
}
