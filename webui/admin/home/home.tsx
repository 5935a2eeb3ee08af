// The console's home page, which fits on one screen: the operator's tasks, the month's cost, and the
// printers.
import { Button } from "@mantine/core";
import { IconCashRegister, IconPlus } from "@tabler/icons-react";
import { useEffect } from "react";
import { Link, Redirect } from "wouter";
import { dateFormat } from "../../../daemon/words/format.ts";
import { lazySection } from "../../shared/lazy-section.tsx";
import { useSession } from "../../shared/session.tsx";
import { useWords, useZone } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { UnfinishedSetupNotice } from "./first-steps.tsx";
import classes from "./home.module.css";
import { Inbox } from "./inbox.tsx";
import { PrinterTiles } from "./printer-tiles.tsx";

const MonthCost = lazySection(() => import("./month-cost.tsx").then((file) => file.MonthCost), 300);

/** True if the console was opened at its home URL, until that first page has been shown. */
let isArrival = /^\/admin\/?$/.test(globalThis.location?.pathname ?? "");

/**
 * An operator who is only a cashier is sent to the cash desk on opening the console, but can still open the
 * home page from the menu.
 */
export function HomePage() {
  const may = usePermissions();
  useEffect(() => {
    isArrival = false;
  }, []);
  return isArrival && may("money.add") && !may("jobs.see") ? (
    <Redirect to="/admin/cash-desk" replace />
  ) : (
    <Home />
  );
}

function Home() {
  const { say, language } = useWords();
  const today = dateFormat(language, { weekday: "long", day: "numeric", month: "long" }, useZone()).format(
    Date.now(),
  );
  const { name } = useSession();
  return (
    <>
      <PageHead title={say("admin.home.hello", { name })} beside={today}>
        <Allowed to="people.change">
          <Button
            component={Link}
            href="/admin/accounts?add=1"
            variant="default"
            leftSection={<IconPlus size={16} aria-hidden />}
          >
            {say("home.add-person")}
          </Button>
        </Allowed>
        <Allowed to="money.add">
          <Button
            component={Link}
            href="/admin/cash-desk"
            leftSection={<IconCashRegister size={16} aria-hidden />}
          >
            {say("home.take-payment")}
          </Button>
        </Allowed>
      </PageHead>
      <div className={classes.home}>
        <Allowed to="settings.change">
          <UnfinishedSetupNotice />
        </Allowed>
        <div className={classes.columns}>
          <Inbox />
          <Allowed to="reports.see">
            <MonthCost />
          </Allowed>
        </div>
        <Allowed to="printers.see">
          <PrinterTiles />
        </Allowed>
      </div>
    </>
  );
}
