// The console's home page. Each of the operator's roles has its question answered first; then come the tasks, and
// each role's details.
import { Stack } from "@mantine/core";
import { IconCashRegister, IconPlus, IconUserPlus } from "@tabler/icons-react";
import { useWords, useZone } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { LinkButton } from "#shared/links.tsx";
import { useSession } from "#shared/sign-in/session.tsx";
import { dateFormat } from "#words/format.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { newGuestUrl } from "../parts/urls.ts";
import classes from "./home.module.css";
import { Inbox } from "./inbox.tsx";
import { PrinterTiles } from "./printer-tiles.tsx";

const MonthCost = lazySection(() => import("./month-cost.tsx").then((file) => file.MonthCost), 300);
const BudgetVerdict = lazySection(() => import("./head-home.tsx").then((file) => file.BudgetVerdict), 32);
const HeadHome = lazySection(() => import("./head-home.tsx").then((file) => file.HeadHome));
const Verification = lazySection(() => import("../credit/ledger.tsx").then((file) => file.Verification), 32);
const AuditHome = lazySection(() => import("./audit-home.tsx").then((file) => file.AuditHome));
const MonthTable = lazySection(() => import("./month-table.tsx").then((file) => file.MonthTable));
const HomeDesk = lazySection(() => import("../tills/desk.tsx").then((file) => file.HomeDesk));

export function HomePage() {
  const { say, language } = useWords();
  const today = dateFormat(language, { weekday: "long", day: "numeric", month: "long" }, useZone()).format(
    Date.now(),
  );
  const { name, roles } = useSession();
  const may = usePermissions();
  // These three roles ask about money. Where there is none, they get everybody's home page.
  const has = (role: (typeof roles)[number]): boolean => roles.includes(role) && may("money.shown");
  const isHead = has("director") || has("department-head");
  const isAuditor = has("auditor");
  const isCashier = has("cashier");
  return (
    <>
      <PageHead title={say("admin.home.hello", { name })} beside={today}>
        <Allowed to="people.change">
          <LinkButton href={newGuestUrl} leftSection={<IconUserPlus aria-hidden />}>
            {say("guest.add")}
          </LinkButton>
          <LinkButton href="/admin/accounts?add=1" leftSection={<IconPlus aria-hidden />}>
            {say("home.add-person")}
          </LinkButton>
        </Allowed>
        {may("money.add") && !isCashier && (
          <LinkButton variant="filled" href="/admin/cash-desk" leftSection={<IconCashRegister aria-hidden />}>
            {say("home.take-payment")}
          </LinkButton>
        )}
      </PageHead>
      <div className={classes.home}>
        {isHead && <BudgetVerdict />}
        {isAuditor && may("ledger.verify") && <Verification />}
        <div className={classes.columns}>
          <Stack>
            {isCashier ? <HomeDesk /> : <Inbox isQuiet={isHead || isAuditor} />}
            {isAuditor && <AuditHome />}
          </Stack>
          {isCashier || isAuditor ? (
            <Stack>
              {isCashier && <Inbox />}
              {isAuditor && <MonthTable />}
            </Stack>
          ) : (
            may("reports.see") && !isHead && <MonthCost />
          )}
        </div>
        {isHead && <HeadHome />}
        {may("printers.see") && <PrinterTiles />}
      </div>
    </>
  );
}
