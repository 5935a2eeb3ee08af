// The console's menu: its sections, the pages of the open section, and counts of open tasks.
import { Badge } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "wouter";
import { useWords } from "../../shared/words.tsx";
import { filterMenu, type MenuSectionSpec } from "../pages.tsx";
import type { MenuEntry } from "../parts/console-page.ts";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { statusQuery } from "../parts/queries.ts";
import classes from "./console.module.css";

interface Props {
  readonly chosen?: () => void;
}

export function Navigation(props: Props) {
  const may = usePermissions();
  return (
    <div className={classes.heads}>
      {filterMenu(may).map((head) => (
        <MenuSection key={head.key} head={head} {...props} />
      ))}
    </div>
  );
}

/** A menu entry links to its first page. */
const addressOf = (entry: MenuEntry | undefined): string => entry?.pages[0]?.at ?? "/admin";

const isWithin = (path: string, { pages }: MenuEntry): boolean =>
  pages.some(({ at }) => path === at || (at !== "/admin" && path.startsWith(`${at}/`)));

function MenuSection({ head: { key, Icon, entries }, chosen }: Props & { readonly head: MenuSectionSpec }) {
  const { say } = useWords();
  const [path] = useLocation();
  const isOpen = entries.some((entry) => isWithin(path, entry));
  const isPage = entries.length === 1 && isOpen;
  return (
    <div>
      <Link
        href={addressOf(entries[0])}
        className={classes.entry}
        data-here={isPage}
        data-open={isOpen}
        aria-current={isPage ? "page" : undefined}
        onClick={() => entries.length === 1 && chosen?.()}
      >
        <Icon size={20} stroke={isOpen ? 2 : 1.6} aria-hidden />
        <span>{say(key)}</span>
        {key === "menu.jobs" && (
          <Allowed to="jobs.change">
            <UnclaimedBadge />
          </Allowed>
        )}
      </Link>
      {entries.length > 1 && (
        <ul className={classes.pages} hidden={!isOpen}>
          {entries.map((entry) => (
            <li key={entry.key}>
              <MenuLink entry={entry} isHere={isWithin(path, entry)} chosen={chosen} />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

interface MenuLinkProps {
  readonly entry: MenuEntry;
  readonly isHere: boolean;
  readonly chosen: (() => void) | undefined;
}

function MenuLink({ entry, isHere, chosen }: MenuLinkProps) {
  const { say } = useWords();
  return (
    <Link
      href={addressOf(entry)}
      className={classes.page}
      data-here={isHere}
      aria-current={isHere ? "page" : undefined}
      onClick={() => chosen?.()}
    >
      {say(entry.key)}
    </Link>
  );
}

/** Badge with the number of jobs that have no owner, which an administrator has to assign to users. */
function UnclaimedBadge() {
  const { count } = useWords();
  const { data } = useQuery(statusQuery);
  if (!data || data.jobs.unclaimed === 0) return null;
  return (
    <Badge variant="light" color="gray" c="var(--mantine-color-text)" className="figures" ml="auto">
      {count(data.jobs.unclaimed)}
    </Badge>
  );
}
