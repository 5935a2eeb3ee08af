// Tabs above pages that differ only by state or part; each has an address of its own.
import { useEffect, useRef } from "react";
import { Link, useLocation } from "wouter";
import { useWords } from "../../shared/words.tsx";
import classes from "./page-tabs.module.css";
import type { MenuEntry } from "../parts/console-page.ts";

export function PageTabs({ entry }: { readonly entry: MenuEntry }) {
  const { say } = useWords();
  const [here] = useLocation();
  const tabs = useRef<HTMLElement>(null);
  // On a phone the later ones are beyond the edge.
  useEffect(() => {
    if (here)
      tabs.current?.querySelector("[aria-current]")?.scrollIntoView({ inline: "center", block: "nearest" });
  }, [here]);
  return (
    <nav ref={tabs} className={classes.tabs} aria-label={say(entry.key)}>
      {entry.pages.map(({ at, label }) => (
        <Link
          key={at}
          href={at}
          className={classes.tab}
          data-here={here === at}
          aria-current={here === at ? "page" : undefined}
        >
          {say(label)}
        </Link>
      ))}
    </nav>
  );
}
