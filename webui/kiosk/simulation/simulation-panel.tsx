// The demo's simulation panel: named cards, a keypad, printer controls and the printed pages. It exists only
// where devices are simulated.
import { type Icon, IconCheck, IconFileAlert, IconFileOff, IconId, IconPower } from "@tabler/icons-react";
import type { SimulationView } from "#features/terminals/routes/simulation.ts";
import { useApiAction } from "#shared/actions.ts";
import { useFields } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { TouchButton } from "../controls.tsx";
import { usePress } from "../input/keys.ts";
import css from "../strip.module.css";
import { useWording } from "../wording.ts";
import { OutputTray } from "./simulated-output-tray.tsx";

/** Poll quickly, so that each page appears as it is printed. */
const refreshMs = 400;

export default function SimulationPanel({ acted }: { readonly acted: () => void }) {
  const { say } = useWording();
  const { data, error } = useApi("GET /api/v1/kiosk/simulation", {
    refetchInterval: refreshMs,
    networkMode: "always",
  });
  const printers = data?.printers ?? [];
  return (
    <section className={css.strip} data-strip aria-label={say("kiosk.simulation")}>
      <SimulatedCards cards={data?.cards ?? []} acted={acted} />
      <SimulatedKeypad />
      {data?.coins && <SimulatedCoins />}
      {data?.copier && <SimulatedCopier />}
      {printers.length > 0 && <SimulatedPrinters printers={printers} />}
      {printers.length > 0 && <OutputTray printers={printers} />}
      {error && <p className={css.lost}>{say("kiosk.simulation.lost")}</p>}
    </section>
  );
}

function SimulatedCards({
  cards,
  acted,
}: {
  readonly cards: SimulationView["cards"];
  readonly acted: () => void;
}) {
  const { say } = useWording();
  const form = useFields({ number: "" });
  const { mutate, error } = useApiAction(
    "POST /api/v1/kiosk/card",
    (card: string) => ({ body: { number: card } }),
    { onSuccess: acted, refetch: false },
  );
  const presentCard = (card: string): void => {
    // Release the focus, so that key presses go to the terminal again.
    (document.activeElement as HTMLElement | null)?.blur();
    mutate(card);
  };
  return (
    <fieldset className={css.part}>
      <legend>{say("kiosk.simulation.cards")}</legend>
      <div className={css.cards}>
        {cards.map((card) => (
          <TouchButton key={card.number} className={css.chip} onClick={() => presentCard(card.number)}>
            {card.name}
          </TouchButton>
        ))}
        <form className={css.other} onSubmit={form.onSubmit(({ number }) => presentCard(number))}>
          <TextField
            aria-label={say("kiosk.simulation.card")}
            placeholder={say("kiosk.simulation.card")}
            classNames={{ input: css.field ?? "" }}
            {...form.bind("number")}
            autoCapitalize="characters"
            spellCheck={false}
            required
          />
          <TouchButton type="submit" className={css.chip} aria-label={say("kiosk.simulation.hold")}>
            <IconId aria-hidden />
          </TouchButton>
        </form>
      </div>
      <ProblemNotice error={error} />
    </fieldset>
  );
}

function SimulatedKeypad() {
  const { say } = useWording();
  const press = usePress();
  return (
    <fieldset className={css.part}>
      <legend>{say("kiosk.simulation.keys")}</legend>
      <div className={css.keys}>
        {[..."123456789*0#"].map((key) => (
          <TouchButton repeats key={key} className={css.chip} onClick={() => press(key)}>
            {key}
          </TouchButton>
        ))}
      </div>
    </fieldset>
  );
}

/** Values of the simulated coins, in ten-thousandths of the currency unit. */
const coins = [500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000];

function SimulatedCoins() {
  const { say, money } = useWording();
  const { mutate, error } = useApiAction(
    "POST /api/v1/kiosk/coins",
    (amount: number) => ({ body: { amount } }),
    { refetch: false },
  );
  return (
    <fieldset className={css.part}>
      <legend>{say("kiosk.simulation.coins")}</legend>
      <div className={css.coins}>
        {coins.map((coin) => (
          <TouchButton repeats key={coin} className={css.chip} onClick={() => mutate(coin)}>
            {money(coin)}
          </TouchButton>
        ))}
      </div>
      <ProblemNotice error={error} />
    </fieldset>
  );
}

const copierFunctions = ["copy", "copy-color", "scan", "fax"] as const;

/** Buttons of the simulated copier. Each press makes one page. */
function SimulatedCopier() {
  const { say } = useWording();
  const { mutate, error } = useApiAction(
    "POST /api/v1/kiosk/copies",
    (pressed: (typeof copierFunctions)[number]) => ({ body: { function: pressed, pages: 1 } }),
    { refetch: false },
  );
  return (
    <fieldset className={css.part}>
      <legend>{say("kiosk.simulation.copier")}</legend>
      <div className={css.cards}>
        {copierFunctions.map((each) => (
          <TouchButton key={each} className={css.chip} onClick={() => mutate(each)}>
            {say(`kiosk.simulation.copier.${each}`)}
          </TouchButton>
        ))}
      </div>
      <ProblemNotice error={error} />
    </fieldset>
  );
}

type Printer = SimulationView["printers"][number];

const states = [
  { trouble: undefined, word: "kiosk.simulation.mended", icon: IconCheck },
  { trouble: "jam", word: "kiosk.simulation.jam", icon: IconFileAlert },
  { trouble: "empty", word: "kiosk.simulation.empty", icon: IconFileOff },
  { trouble: "off", word: "kiosk.simulation.off", icon: IconPower },
] as const satisfies readonly { trouble: Printer["trouble"] | undefined; word: string; icon: Icon }[];

function SimulatedPrinters({ printers }: { readonly printers: readonly Printer[] }) {
  const { say } = useWording();
  return (
    <fieldset className={css.part}>
      <legend>{say("kiosk.simulation.printers")}</legend>
      {printers.map((printer) => (
        <PrinterFaultButtons key={printer.name} printer={printer} />
      ))}
    </fieldset>
  );
}

function PrinterFaultButtons({ printer: { name, trouble } }: { readonly printer: Printer }) {
  const { say, printerName } = useWording();
  const { mutate } = useApiAction(
    "PUT /api/v1/kiosk/simulation/printers/{printer}",
    (newTrouble: Printer["trouble"]) => ({
      params: { printer: name },
      body: newTrouble === undefined ? {} : { trouble: newTrouble },
    }),
    { refetch: "awaited" },
  );
  return (
    <fieldset className={css.printer} aria-label={printerName(name)}>
      <span className={css.name}>{printerName(name)}</span>
      {states.map(({ trouble: newTrouble, word, icon: Icon }) => (
        <TouchButton
          key={word}
          className={css.chip}
          aria-pressed={trouble === newTrouble}
          title={say(word)}
          aria-label={`${name} : ${say(word)}`}
          onClick={() => mutate(newTrouble)}
        >
          <Icon aria-hidden /> <span className={css.word}>{say(word)}</span>
        </TouchButton>
      ))}
    </fieldset>
  );
}
