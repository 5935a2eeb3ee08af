// The console's menu: eight heads that never unfold.
import { useQuery } from "@tanstack/react-query";
import { Link, useLocation } from "wouter";
import { useWords } from "../../shared/words.tsx";
import { filterMenu, findPlace } from "../pages.tsx";
import { Count } from "../parts/marks.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { statusQuery } from "../parts/queries.ts";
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
          {key === "menu.jobs" && (
            <Allowed to="jobs.change">
              <UnclaimedCount />
            </Allowed>
          )}
        </Link>
      ))}
    </div>
  );
}

/** The number of jobs that have no owner, which an administrator has to assign to users. */
function UnclaimedCount() {
  const { data } = useQuery(statusQuery);
  return <Count value={data?.jobs.unclaimed ?? 0} />;
}
