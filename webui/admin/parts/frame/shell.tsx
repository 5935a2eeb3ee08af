// The layout of the console and of the setup wizard: a side bar, and one panel that holds the page.
import { ActionIcon, Anchor, Burger, Tooltip } from "@mantine/core";
import { useDisclosure } from "@mantine/hooks";
import { IconArrowUpRight, IconLogout } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { Link } from "wouter";
import type { HelpAddress } from "#help/chapters.ts";
import { useApiAction } from "#shared/actions.ts";
import { HelpLink } from "#shared/help.tsx";
import { languageNames } from "#shared/languages/language-names.ts";
import { type Language, languages, useWords } from "#shared/languages/words.tsx";
import { EstablishmentMark } from "#shared/layout/establishment-mark.tsx";
import { Logo } from "#shared/layout/logo.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { signOut } from "#shared/sign-in/session.tsx";
import { useSignOut } from "#shared/sign-in/sign-out-action.tsx";
import { Allowed } from "../permissions.tsx";
import { SettingsDrawer } from "../settings/settings-drawer.tsx";
import { Aside } from "./drawer.tsx";
import { OwnAccountButton } from "./own-account.tsx";
import classes from "./shell.module.css";

interface Props {
  /**
   * Renders the console's menu or the wizard's steps. Each entry calls `close`, which closes the menu on a
   * phone.
   */
  readonly menu: (close: () => void) => ReactNode;
  readonly search?: ReactNode;
  /** Where "Help" opens the manual. */
  readonly help: HelpAddress;
  readonly children: ReactNode;
}

export function Shell({ menu, search, help, children }: Props) {
  const { say } = useWords();
  const [opened, { toggle, close }] = useDisclosure(false);
  const menuAndFoot = (
    <>
      <nav aria-label={say("admin.menu")}>{menu(close)}</nav>
      <Foot help={help} close={close} />
    </>
  );
  return (
    <div className={classes.frame}>
      <header className={classes.side}>
        <div className={classes.top}>
          <Burger
            className={classes.burger}
            opened={opened}
            onClick={toggle}
            size="sm"
            aria-label={say("admin.menu")}
          />
          <Link href="/admin" className={classes.school}>
            <EstablishmentMark size={32} />
          </Link>
          {search}
        </div>
        <div className={classes.wide}>{menuAndFoot}</div>
      </header>
      <Aside title="Quoin" opened={opened} close={close} side="left" size={288}>
        {menuAndFoot}
      </Aside>
      <main className={classes.sheet}>{children}</main>
      <SettingsDrawer />
    </div>
  );
}

function Foot({ help, close }: Pick<Props, "help"> & { readonly close: () => void }) {
  const { say } = useWords();
  const { leave, failure } = useSignOut(signOut);
  const languageChange = useApiAction("PATCH /api/v1/me", (language: Language) => ({ body: { language } }));
  return (
    <div className={classes.foot}>
      {/* The portal is a separate app, which the router does not know. */}
      <Anchor href="/" size="sm" className={classes.portal}>
        {say("admin.portal")}
        <IconArrowUpRight size={14} aria-hidden />
      </Anchor>
      <div className={classes.me}>
        <OwnAccountButton />
        <Tooltip label={say("portal.leave")}>
          <ActionIcon
            variant="subtle"
            color="gray"
            size={32}
            onClick={leave}
            aria-label={say("portal.leave")}
          >
            <IconLogout size={16} aria-hidden />
          </ActionIcon>
        </Tooltip>
      </div>
      {failure}
      <ProblemNotice error={languageChange.error} />
      <div className={classes.brand}>
        <b>
          <Logo size={20} />
          Quoin
        </b>
        <OtherLanguages save={languageChange.mutate} />
        <HelpLink place={help} />
      </div>
      <Allowed to="box.see">
        <PageLink
          href="/admin/about"
          onClick={close}
          display="block"
          size="sm"
          c="dimmed"
          ta="right"
          px={8}
          py={3}
        >
          {say("settings.version")}
        </PageLink>
      </Allowed>
    </div>
  );
}

/** Offers the languages that are not in use. */
function OtherLanguages({ save }: { readonly save: (language: Language) => void }) {
  const { language: current, choose } = useWords();
  return languages
    .filter((language) => language !== current)
    .map((language) => (
      <Anchor
        key={language}
        component="button"
        lang={language}
        onClick={() => {
          choose(language);
          save(language);
        }}
      >
        {languageNames[language]}
      </Anchor>
    ));
}
