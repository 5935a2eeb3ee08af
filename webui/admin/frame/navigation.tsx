// The console's main menu: up to eight entries without submenus.
import { Link, useLocation } from "wouter";
import { useWords } from "#shared/languages/words.tsx";
import { useInbox } from "../home/queries.ts";
import { findFix, findPlace, tabUrl } from "../pages.tsx";
import { Count } from "../parts/marks.tsx";
import classes from "./navigation.module.css";
import { useShownMenu } from "./shown-menu.ts";

export function Navigation({ chosen }: { readonly chosen: () => void }) {
  const { say } = useWords();
  const [path] = useLocation();
  const heads = useShownMenu();
  const current = findPlace(path, heads)?.head.key;
  return (
    <div className={classes.heads}>
      {heads.map(({ key, Icon, tabs }) => (
        <Link
          key={key}
          href={tabUrl(tabs[0])}
          className={classes.head}
          aria-current={key === current ? "true" : undefined}
          onClick={chosen}
        >
          <Icon size={16} stroke={1.8} aria-hidden />
          <span>{say(key)}</span>
          {key === "menu.home" && <TaskCount />}
        </Link>
      ))}
    </div>
  );
}

/** The number of tasks that wait on the home page. */
function TaskCount() {
  return <Count value={useInbox(findFix).total} isStrong />;
}
