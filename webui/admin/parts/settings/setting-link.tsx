// Links to a group of settings, and from a message to the setting that it speaks of.
import { useLocation, useSearchParams } from "wouter";
import type { Problem } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PageLink } from "#shared/links.tsx";
import { wizardUrl } from "../first-steps.ts";
import { MainBoxLink } from "../main-box.tsx";
import { usePermissions } from "../permissions.tsx";
import { type SettingGroupName, settingGroups } from "./setting-groups.ts";
import { findRefusalLink, findSettingLink } from "./setting-links.ts";

interface GroupLinkProps {
  readonly group: SettingGroupName;
  /** Replaces the group's title. */
  readonly label?: string;
}

/** Opens a group of settings, for those who may change them. On the group's own page, the filters stay. */
export function SettingGroupLink({ group, label }: GroupLinkProps) {
  const { say } = useWords();
  const [path] = useLocation();
  const [search] = useSearchParams();
  // The first run keeps its step open beneath the drawer.
  const at = path.startsWith(wizardUrl) ? path : settingGroups[group].at;
  const query = new URLSearchParams({ ...(at === path && Object.fromEntries(search)), settings: group });
  if (!usePermissions()("settings.change")) return null;
  return (
    <PageLink href={`${at}?${query}`} size="sm" fw={500} w="fit-content">
      {label ?? say(`settings.group.${group}`)}
    </PageLink>
  );
}

/** Renders nothing for a reader who may not change settings, or who is on that page already. */
function LinkTo({ at }: { readonly at: string | undefined }) {
  const { say } = useWords();
  const [path] = useLocation();
  if (!usePermissions()("settings.change") || at === undefined || at === path) return null;
  return (
    <>
      {" "}
      <PageLink href={at} inherit underline="always">
        {say("admin.fix.setting")}
      </PageLink>
    </>
  );
}

/** Link to the setting that a text mentions. `after` is the translation key of that text. */
export const SettingLink = ({ after }: { readonly after: string }) => <LinkTo at={findSettingLink(after)} />;

export const RefusalLink = ({ problem }: { readonly problem: Problem }) =>
  problem.code === "box-observes" ? (
    <div>
      <MainBoxLink />
    </div>
  ) : (
    <LinkTo at={findRefusalLink(problem.code, problem.with)} />
  );
