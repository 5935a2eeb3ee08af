// The choice of a printer: each of the terminal's printers, with its state and the price of the documents there.
import { refusedPriceKey } from "#words/money/missing-price.ts";
import { Heading } from "../controls.tsx";
import { usePress } from "../input/keys.ts";
import type { Order } from "../screens.ts";
import tiles from "../tiles.module.css";
import { Tile, Tiles } from "../tiles.tsx";
import { useWording } from "../wording.ts";
import { PrinterWhereabouts } from "./printers.tsx";

export const PrinterPicture = ({ isJammed = false }: { readonly isJammed?: boolean }) => (
  <span className={tiles.picture} data-jammed={isJammed} />
);

/** Returns the function that writes what documents cost at a printer, or why they do not print there. */
export function usePriceAtPrinter(): (choice: Order["printers"][number]) => string | undefined {
  const { say, priceText } = useWording();
  return ({ price, refusal }) =>
    price === undefined ? refusal && say(refusedPriceKey(refusal, "screen.impossible")) : priceText(price);
}

interface PrinterChoiceProps {
  readonly order: Order;
  readonly chosen: readonly string[];
  readonly close: () => void;
}

export function PrinterChoice({ order, chosen, close }: PrinterChoiceProps) {
  const { say, printerName } = useWording();
  const press = usePress();
  const priceAt = usePriceAtPrinter();
  const { impressions, count, rows } = order;
  return (
    <div className={tiles.body}>
      <div className={tiles.heading}>
        <Heading quiet>
          {count > 0 && count === rows.length
            ? say("kiosk.where.pages", { n: impressions })
            : say("kiosk.where")}
        </Heading>
      </div>
      <Tiles columns="wide" isTall>
        {order.printers.map((choice) => (
          <Tile
            key={choice.printer}
            lead={<PrinterPicture />}
            label={printerName(choice.printer)}
            note={<PrinterWhereabouts name={choice.printer} />}
            price={priceAt(choice)}
            isChosen={chosen.includes(choice.printer)}
            act={() => {
              press({ on: "printer", printer: choice.printer });
              close();
            }}
          />
        ))}
      </Tiles>
    </div>
  );
}
