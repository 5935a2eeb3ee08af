// Link from a message to the setting that it speaks of.
import { Anchor } from "@mantine/core";
import { Link, useLocation } from "wouter";
import type { Problem } from "../../shared/api.ts";
import { useWords } from "../../shared/words.tsx";
import { usePermissions } from "./permissions.tsx";
import { findRefusalLink, findSettingLink } from "./setting-links.ts";

/** Renders nothing for a reader who may not change settings, or who is on that page already. */
function LinkTo({ at }: { readonly at: string | undefined }) {
  const { say } = useWords();
  const [path] = useLocation();
  if (!usePermissions()("settings.change") || at === undefined || at === path) return null;
  return (
    <>
      {" "}
      <Anchor component={Link} href={at} inherit underline="always">
        {say("admin.fix.setting")}
      </Anchor>
    </>
  );
}

/** Link to the setting that a text mentions. `after` is the translation key of that text. */
export const SettingLink = ({ after }: { readonly after: string }) => <LinkTo at={findSettingLink(after)} />;

export const RefusalLink = ({ problem }: { readonly problem: Problem }) => (
  <LinkTo at={findRefusalLink(problem.code, problem.with)} />
);
