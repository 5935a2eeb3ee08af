// Tabs, the console's only sub-navigation. Each tab is a link, so that it has an address.
import { type ReactNode, useEffect, useRef } from "react";
import { Link, useLocation, useSearchParams } from "wouter";
import { Count } from "../marks.tsx";
import classes from "./tabs.module.css";

interface TabLink {
  readonly at: string;
  readonly label: string;
  readonly count?: number | undefined;
}

interface TabLinksProps {
  /** Name of the tabs, for screen readers. */
  readonly name: string;
  readonly tabs: readonly TabLink[];
  /** The address of the open tab. */
  readonly current: string | undefined;
  /** Draws the links as a segmented control, for the views of one tab. */
  readonly areSegments?: boolean;
}

export function TabLinks({ name, tabs, current, areSegments }: TabLinksProps) {
  const row = useRef<HTMLElement>(null);
  // On a phone the later tabs are off-screen, so scroll the row until the open one is in its middle.
  useEffect(() => {
    const nav = row.current;
    const tab = current && nav?.querySelector<HTMLElement>("[aria-current]");
    if (!nav || !tab) return;
    const observer = new ResizeObserver(() => {
      nav.scrollLeft = tab.offsetLeft + (tab.offsetWidth - nav.clientWidth) / 2;
    });
    observer.observe(nav);
    return () => observer.disconnect();
  }, [current]);
  return (
    <nav ref={row} className={classes.tabs} aria-label={name} data-segments={areSegments}>
      {tabs.map(({ at, label, count }) => (
        <Link key={at} href={at} className={classes.tab} aria-current={at === current ? "page" : undefined}>
          {label}
          {count !== undefined && <Count value={count} />}
        </Link>
      ))}
    </nav>
  );
}

interface RecordTab extends Omit<TabLink, "at"> {
  /** The tab's name in the address, as in `?tab=cost`. */
  readonly key: string;
  readonly panel: ReactNode;
}

interface RecordTabsProps {
  readonly name: string;
  /** The first tab is open by default. `false` stands for a tab that this operator may not see. */
  readonly tabs: readonly (RecordTab | false)[];
}

/** Shows the tabs of a record, and the panel of the tab that the address names. */
export function RecordTabs({ name, tabs }: RecordTabsProps) {
  const [path] = useLocation();
  const [search] = useSearchParams();
  const links = tabs
    .filter((tab) => tab !== false)
    .map((tab, index) => ({ ...tab, at: index === 0 ? path : `${path}?tab=${tab.key}` }));
  const current = links.find(({ key }) => key === search.get("tab")) ?? links[0];
  return (
    <>
      {links.length > 1 && <TabLinks name={name} tabs={links} current={current?.at} />}
      <div key={current?.key}>{current?.panel}</div>
    </>
  );
}
