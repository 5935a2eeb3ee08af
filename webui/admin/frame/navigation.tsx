// Menu of the console: its heads, the open one with its pages, and counts of open tasks.
import { Badge } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "wouter";
import { useWords } from "../../shared/words.tsx";
import { statusAsked } from "../parts/queries.ts";
import classes from "./console.module.css";
import type { MenuEntry } from "../parts/console-page.ts";
import { type MenuHead, menuFor } from "../pages.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";

interface Props {
  readonly chosen?: () => void;
}

export function Navigation(props: Props) {
  const may = usePermissions();
  return (
    <div className={classes.heads}>
      {menuFor(may).map((head) => (
        <Head key={head.key} head={head} {...props} />
      ))}
    </div>
  );
}

/** An entry leads to its first page. */
const addressOf = (entry: MenuEntry | undefined): string => entry?.pages[0]?.at ?? "/admin";

const isWithin = (here: string, { pages }: MenuEntry): boolean =>
  pages.some(({ at }) => here === at || (at !== "/admin" && here.startsWith(`${at}/`)));

function Head({ head: { key, Icon, entries }, chosen }: Props & { readonly head: MenuHead }) {
  const { say } = useWords();
  const [here] = useLocation();
  const isOpen = entries.some((entry) => isWithin(here, entry));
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
            <Unclaimed />
          </Allowed>
        )}
      </Link>
      {entries.length > 1 && (
        <ul className={classes.pages} hidden={!isOpen}>
          {entries.map((entry) => (
            <li key={entry.key}>
              <Entry entry={entry} isHere={isWithin(here, entry)} chosen={chosen} />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

interface EntryProps {
  readonly entry: MenuEntry;
  readonly isHere: boolean;
  readonly chosen: (() => void) | undefined;
}

function Entry({ entry, isHere, chosen }: EntryProps) {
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

/** Count of jobs that an administrator has to assign. */
function Unclaimed() {
  const { count } = useWords();
  const { data } = useQuery(statusAsked);
  if (!data || data.jobs.unclaimed === 0) return null;
  return (
    <Badge variant="light" color="gray" c="var(--mantine-color-text)" className="figures" ml="auto">
      {count(data.jobs.unclaimed)}
    </Badge>
  );
}
