// The console's main menu: eight entries without submenus.
import { Link, useLocation } from "wouter";
import { useWords } from "../../shared/words.tsx";
import { useInbox } from "../home/queries.ts";
import { filterMenu, findFix, findPlace } from "../pages.tsx";
import { Count } from "../parts/marks.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import classes from "./navigation.module.css";

export function Navigation({ chosen }: { readonly chosen: () => void }) {
  const { say } = useWords();
  const [path] = useLocation();
  const may = usePermissions();
  const current = findPlace(path, may)?.head.key;
  return (
    <div className={classes.heads}>
      {filterMenu(may).map(({ key, Icon, tabs }) => (
        <Link
          key={key}
          href={tabs[0]?.pages[0]?.at ?? "/admin"}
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
