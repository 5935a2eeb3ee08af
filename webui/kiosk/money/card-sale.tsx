// Screen that sells a card to someone without an account: insert coins, press the button, take the card from
// the slot.
import { IconCoins, IconId } from "@tabler/icons-react";
import {
  BackButton,
  ButtonBar,
  ContinueButton,
  Emblem,
  Heading,
  KeyButton,
  ScreenBody,
  Spinner,
} from "../controls.tsx";
import css from "../kiosk.module.css";
import type { ScreenOf } from "../screens.ts";
import { useWording } from "../wording.ts";

export function CardSaleScreen({ screen }: { readonly screen: ScreenOf<"card-sale"> }) {
  const { say, money } = useWording();
  const { price, ready, busy, login, balance, coins } = screen;
  if (busy)
    return (
      <ScreenBody>
        <Spinner />
        <Heading>{say("screen.card-sale.busy")}</Heading>
      </ScreenBody>
    );
  if (login !== undefined && balance !== undefined)
    return (
      <>
        <ScreenBody>
          <Emblem icon={IconId} />
          <Heading>{say("kiosk.card-sale.sold")}</Heading>
          <p className={css.figure}>{say("kiosk.card-sale.credit", { credit: money(balance) })}</p>
          <p className={css.text}>{say("kiosk.card-sale.login", { login })}</p>
        </ScreenBody>
        <ButtonBar>
          <ContinueButton />
        </ButtonBar>
      </>
    );
  return (
    <>
      <ScreenBody>
        <Emblem icon={IconCoins} />
        <Heading>{say("kiosk.card-sale")}</Heading>
        <p className={css.figure}>{money(coins?.amount ?? 0)}</p>
        <p className={css.text}>
          {price > 0 ? say("kiosk.card-sale.price", { price: money(price) }) : say("kiosk.card-sale.free")}
        </p>
      </ScreenBody>
      <ButtonBar>
        <KeyButton keys="#" kind="main" icon={IconId} label={say("kiosk.card-sale.act")} disabled={!ready} />
        <BackButton />
      </ButtonBar>
    </>
  );
}
