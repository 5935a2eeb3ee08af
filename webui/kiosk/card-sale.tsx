// Screen that sells a card to someone without an account: insert coins, press the button, take the card from
// the slot.
import { Loader } from "@mantine/core";
import { IconArrowLeft, IconArrowRight, IconCoins, IconId } from "@tabler/icons-react";
import { ButtonBar, Heading, KeyButton, ScreenBody } from "./controls.tsx";
import css from "./kiosk.module.css";
import type { ScreenOf } from "./screens.ts";
import { useWording } from "./wording.ts";

export function CardSaleScreen({ screen }: { readonly screen: ScreenOf<"card-sale"> }) {
  const { say, money } = useWording();
  const { price, ready, busy, login, balance, coins } = screen;
  if (busy)
    return (
      <ScreenBody center>
        <Loader aria-hidden color="var(--k-strong)" size="xl" />
        <Heading>{say("screen.card-sale.busy")}</Heading>
      </ScreenBody>
    );
  if (login !== undefined && balance !== undefined)
    return (
      <>
        <ScreenBody center>
          <IconId aria-hidden className={css.emblem} data-tone="card" stroke={1.5} />
          <Heading>{say("kiosk.card-sale.sold")}</Heading>
          <p className={css.figure}>{say("kiosk.card-sale.credit", { credit: money(balance) })}</p>
          <p className={css.text}>{say("kiosk.card-sale.login", { login })}</p>
        </ScreenBody>
        <ButtonBar>
          <KeyButton keys="*" kind="main" icon={IconArrowRight} label={say("kiosk.on")} />
        </ButtonBar>
      </>
    );
  return (
    <>
      <ScreenBody center>
        <IconCoins aria-hidden className={css.emblem} data-tone="card" stroke={1.5} />
        <Heading>{say("kiosk.card-sale")}</Heading>
        <p className={css.figure}>{money(coins?.amount ?? 0)}</p>
        <p className={css.text}>
          {price > 0 ? say("kiosk.card-sale.price", { price: money(price) }) : say("kiosk.card-sale.free")}
        </p>
      </ScreenBody>
      <ButtonBar>
        <KeyButton keys="#" kind="main" icon={IconId} label={say("kiosk.card-sale.act")} disabled={!ready} />
        <KeyButton keys="*" icon={IconArrowLeft} label={say("kiosk.back")} />
      </ButtonBar>
    </>
  );
}
