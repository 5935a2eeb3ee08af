// Sale of a card to a person without an account: coins first, then one button, then the card in the slot.
import { Loader } from "@mantine/core";
import { IconArrowLeft, IconArrowRight, IconCoins, IconId } from "@tabler/icons-react";
import { Act, Body, Heading, Rail } from "./act.tsx";
import css from "./kiosk.module.css";
import type { ScreenOf } from "./screens.ts";
import { useWording } from "./wording.ts";

export function CardSale({ screen }: { readonly screen: ScreenOf<"card-sale"> }) {
  const { say, money } = useWording();
  const { price, ready, busy, login, balance, coins } = screen;
  if (busy)
    return (
      <Body center>
        <Loader aria-hidden color="var(--k-strong)" size="xl" />
        <Heading>{say("screen.card-sale.busy")}</Heading>
      </Body>
    );
  if (login !== undefined && balance !== undefined)
    return (
      <>
        <Body center>
          <IconId aria-hidden className={css.emblem} data-tone="card" stroke={1.5} />
          <Heading>{say("kiosk.card-sale.sold")}</Heading>
          <p className={css.figure}>{say("kiosk.card-sale.credit", { credit: money(balance) })}</p>
          <p className={css.text}>{say("kiosk.card-sale.login", { login })}</p>
        </Body>
        <Rail>
          <Act keys="*" kind="main" icon={IconArrowRight} label={say("kiosk.on")} />
        </Rail>
      </>
    );
  return (
    <>
      <Body center>
        <IconCoins aria-hidden className={css.emblem} data-tone="card" stroke={1.5} />
        <Heading>{say("kiosk.card-sale")}</Heading>
        <p className={css.figure}>{money(coins?.amount ?? 0)}</p>
        <p className={css.text}>
          {price > 0 ? say("kiosk.card-sale.price", { price: money(price) }) : say("kiosk.card-sale.free")}
        </p>
      </Body>
      <Rail>
        <Act keys="#" kind="main" icon={IconId} label={say("kiosk.card-sale.act")} disabled={!ready} />
        <Act keys="*" icon={IconArrowLeft} label={say("kiosk.back")} />
      </Rail>
    </>
  );
}
