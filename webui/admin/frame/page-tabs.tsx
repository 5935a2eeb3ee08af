// Tabs that link the related pages of one menu entry, each with its own URL.
import { useEffect, useRef } from "react";
import { Link, useLocation } from "wouter";
import { useWords } from "../../shared/words.tsx";
import type { MenuEntry } from "../parts/console-page.ts";
import classes from "./page-tabs.module.css";

export function PageTabs({ entry }: { readonly entry: MenuEntry }) {
  const { say } = useWords();
  const [path] = useLocation();
  const tabs = useRef<HTMLElement>(null);
  // Scroll the current tab into view, because on a phone the later tabs are off-screen.
  useEffect(() => {
    if (path)
      tabs.current?.querySelector("[aria-current]")?.scrollIntoView({ inline: "center", block: "nearest" });
  }, [path]);
  return (
    <nav ref={tabs} className={classes.tabs} aria-label={say(entry.key)}>
      {entry.pages.map(({ at, label }) => (
        <Link
          key={at}
          href={at}
          className={classes.tab}
          data-here={path === at}
          aria-current={path === at ? "page" : undefined}
        >
          {say(label)}
        </Link>
      ))}
    </nav>
  );
}
