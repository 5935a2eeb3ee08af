// Header of the kiosk. It shows the user's name and credit, or else the printer's name. It also has a
// language switch, which applies only to the current session.
import { IconFlask } from "@tabler/icons-react";
import { callApi } from "#shared/api.ts";
import { payerLabel } from "#words/money/purses.ts";
import { TouchButton } from "./controls.tsx";
import head from "./head.module.css";
import { type HelpState, HelpToggle } from "./help/help.tsx";
import { PrinterStates } from "./jobs/printers.tsx";
import { type KioskScreen, type KioskView, type ListRow, type Order, showsCopier } from "./screens.ts";
import type { SimulationState } from "./simulation/simulation.tsx";
import { EstablishmentLogo } from "./start/establishment.tsx";
import { LanguageButtons } from "./start/language-buttons.tsx";
import { sanitizeText, useWording } from "./wording.ts";

export function KioskHeader({
  screen,
  view,
  simulation,
  help,
}: {
  readonly screen: KioskScreen;
  readonly view: KioskView;
  readonly simulation: SimulationState | undefined;
  readonly help: HelpState;
}) {
  const { say } = useWording();
  const isCopying = screen.state === "copying" || (screen.state === "paying" && screen.forCopies);
  return (
    <header className={head.head}>
      <EstablishmentLogo />
      {"inUse" in screen ? (
        <span className={head.inUse} role="alert">
          {say("kiosk.in-use")}
        </span>
      ) : isCopying ? (
        <span className={head.who}>{say("photocopy.title")}</span>
      ) : "person" in screen && screen.person !== "" ? (
        <UserSummary screen={showsCopier(screen) ? withoutCopier(screen) : screen} />
      ) : (
        <TerminalSummary view={view} />
      )}
      <div className={head.tools}>
        {"coins" in screen && !isCopying && !screen.inUse && <CoinReturnButton screen={screen} />}
        <HelpToggle state={help} />
        <LanguageButtons />
        {simulation && (
          <TouchButton
            className={head.tool}
            aria-label={say("kiosk.simulation")}
            aria-expanded={simulation.open}
            onClick={simulation.toggle}
          >
            <IconFlask aria-hidden />
          </TouchButton>
        )}
      </div>
    </header>
  );
}

type SignedInScreen = Extract<KioskScreen, { readonly person: string }>;

/** The copier's own screen counts the copies. Where it has keys for the payers, one of them shows the credit. */
function withoutCopier(screen: SignedInScreen) {
  const { copied: _copied, credit, ...rest } = screen;
  return "copyPayers" in screen || credit === undefined ? rest : { ...rest, credit };
}

function UserSummary({
  screen: { person, credit, debt, coins, copied, order, visitor },
}: {
  readonly screen: Pick<
    SignedInScreen,
    "person" | "credit" | "debt" | "coins" | "order" | "visitor" | "copied"
  >;
}) {
  const { say, money } = useWording();
  const budget = debt || coins || copied?.pages ? undefined : findPayingBudget(order);
  return (
    <>
      <span className={head.who} dir="auto">
        {visitor ? say("visit.name") : sanitizeText(person)}
      </span>
      {budget && <Budget {...budget} />}
      {!budget && (credit !== undefined || debt || coins || copied) && (
        <span className={head.credit} role="status">
          {debt && <Debt amount={money(debt)} />}{" "}
          {credit !== undefined && (credit > 0 || !debt) && <Credit credit={money(credit)} />}{" "}
          {coins && credit === undefined && (
            <b className={head.coins}>{say("screen.coins", { amount: money(coins.amount) })}</b>
          )}{" "}
          {copied && (
            <span className={head.copied}>
              {copied.pages === 0
                ? say(copied.obstacle ? "screen.copier-locked" : "screen.copier-open")
                : say("screen.copied", {
                    n: copied.pages,
                    amount: copied.offered ? say("offer.price") : money(copied.amount),
                  })}
            </span>
          )}
        </span>
      )}
    </>
  );
}

/** Returns the budget that pays for all that the green key would print, if the user may see what it has left. */
function findPayingBudget(order: Order | undefined): ListRow["paidBy"] {
  const first = order?.rows[0]?.paidBy;
  const paysAll = order?.rows.every(({ paidBy }) => paidBy?.purse === first?.purse);
  return paysAll && first?.spendable !== undefined ? first : undefined;
}

function Budget(budget: NonNullable<ListRow["paidBy"]>) {
  const { say, money, language } = useWording();
  return (
    <span className={`${head.credit} ${head.budget}`} role="status">
      <span>{say("screen.credit.budget", { name: payerLabel(language, budget) })}</span>{" "}
      <b>{money(budget.credit ?? budget.spendable ?? 0)}</b>
    </span>
  );
}

/** Shows the user's credit. Small screens show only the amount. */
function Credit({ credit }: { readonly credit: string }) {
  const { say } = useWording();
  return (
    <>
      <span className={head.wording}>{say("screen.credit", { credit })}</span>
      <span className={head.bare} aria-hidden>
        {credit}
      </span>
    </>
  );
}

function Debt({ amount }: { readonly amount: string }) {
  const { say } = useWording();
  return (
    <b className={head.debt}>
      <span className={head.whole}>{say("screen.debt", { amount })}</span>
      <span className={head.short} aria-hidden>
        {say("screen.debt.short", { amount })}
      </span>
    </b>
  );
}

/** Button that returns the coins inserted in this session, if the coin device can pay out. */
function CoinReturnButton({
  screen: { coins, credit },
}: {
  readonly screen: Pick<SignedInScreen, "coins" | "credit">;
}) {
  const { say } = useWording();
  if (!coins?.returnable || credit === 0) return undefined;
  return (
    <TouchButton
      className={`${head.tool} ${head.giveBack}`}
      aria-label={say("kiosk.coins.return")}
      onClick={() => void callApi("POST /api/v1/kiosk/coins/return").catch(() => undefined)}
    >
      <span className={head.whole}>{say("kiosk.coins.return")}</span>
      <span className={head.short}>{say("kiosk.coins.return.short")}</span>
    </TouchButton>
  );
}

function TerminalSummary({ view }: { readonly view: KioskView }) {
  const { printerName } = useWording();
  const names = view.printers.map(({ name }) => printerName(name));
  return (
    <>
      <span className={`${head.who} ${head.place}`}>{names.length === 1 ? names[0] : view.terminal}</span>
      <div className={names.length > 1 ? head.printers : undefined}>
        <PrinterStates named={names.length > 1} />
      </div>
    </>
  );
}
