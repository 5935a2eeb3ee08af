// Top line: the user and their credit, or the name of the printer; the language of this visit.
import { UnstyledButton } from "@mantine/core";
import head from "./head.module.css";
import { IconArrowBackUp, IconCoins, IconFlask } from "@tabler/icons-react";
import { ask } from "../shared/api.ts";
import { languageNames } from "../shared/language-names.ts";
import { Mark } from "../shared/mark.tsx";
import { languages } from "../shared/words.tsx";
import { still } from "./act.tsx";
import { HelpKey, type HelpState } from "./help.tsx";
import { PrinterStates } from "./printers.tsx";
import type { KioskScreen, KioskView } from "./screens.ts";
import type { SimulationState } from "./simulation.tsx";
import { legible, useWording } from "./wording.ts";

export function Head({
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
  return (
    <header className={head.head}>
      <span className={head.mark}>
        <Mark size={32} />
      </span>
      {"person" in screen ? (
        <Person screen={isCopierShown(screen) ? { ...screen, copied: undefined } : screen} />
      ) : (
        <Place view={view} />
      )}
      <div className={head.tools}>
        {"coins" in screen && <CoinReturn coins={screen.coins} />}
        <HelpKey state={help} />
        <Languages />
        {simulation && (
          <UnstyledButton
            {...still}
            className={head.tool}
            aria-label={say("kiosk.simulation")}
            aria-expanded={simulation.open}
            onClick={simulation.toggle}
          >
            <IconFlask aria-hidden />
          </UnstyledButton>
        )}
      </div>
    </header>
  );
}

/** The list says it itself where no document waits. */
const isCopierShown = (screen: SignedInScreen): boolean => screen.state === "list" && screen.jobs === 0;

type SignedInScreen = Extract<KioskScreen, { readonly person: string }>;

function Person({
  screen: { person, credit, coins, copied },
}: {
  readonly screen: Pick<SignedInScreen, "person" | "credit" | "coins"> & {
    readonly copied?: SignedInScreen["copied"] | undefined;
  };
}) {
  const { say, money } = useWording();
  return (
    <>
      <span className={head.who} dir="auto">
        {legible(person)}
      </span>
      {(credit !== undefined || coins || copied) && (
        <span className={head.credit} role="status">
          {credit !== undefined && <Credit credit={money(credit)} />}{" "}
          {coins && (
            <b className={head.coins} title={say("screen.coins", { amount: money(coins.amount) })}>
              +{money(coins.amount)}
            </b>
          )}{" "}
          {copied && (
            <span className={head.copied}>
              {copied.pages === 0
                ? say("screen.copier-open")
                : say("screen.copied", { n: copied.pages, amount: money(copied.amount) })}
            </span>
          )}
        </span>
      )}
    </>
  );
}

/** Without its word where the screen is small. */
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

/** Gives the coins of this visit back, where the device has change. */
function CoinReturn({ coins }: Pick<SignedInScreen, "coins">) {
  const { say } = useWording();
  if (!coins?.returnable) return undefined;
  return (
    <UnstyledButton
      {...still}
      className={head.tool}
      aria-label={say("kiosk.coins.return")}
      title={say("kiosk.coins.return")}
      onClick={() => void ask("POST /api/v1/kiosk/coins/return").catch(() => undefined)}
    >
      <IconCoins className={head.wording} aria-hidden />
      <IconArrowBackUp aria-hidden />
    </UnstyledButton>
  );
}

function Place({ view }: { readonly view: KioskView }) {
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

/** Language for this visit only; the page's own returns with the next user. */
function Languages() {
  const { language, lend } = useWording();
  return languages
    .filter((each) => each !== language)
    .map((each) => (
      <UnstyledButton {...still} key={each} className={head.tool} lang={each} onClick={() => lend(each)}>
        <span className={head.whole}>{languageNames[each]}</span>
        <span className={head.short}>{each.toUpperCase()}</span>
      </UnstyledButton>
    ));
}
