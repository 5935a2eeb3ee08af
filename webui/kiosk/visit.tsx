// Maps a state to its screen, from the card to the last page. A new state of the box does not compile until it is drawn.
import { lazyComponent } from "../shared/lazy-component.tsx";
import { Basket, Deleting, PriceChanged } from "./basket.tsx";
import { CardSale } from "./card-sale.tsx";
import { Question } from "./question.tsx";
import { Choices } from "./choices.tsx";
import { HowMany, Job } from "./job.tsx";
import { Change, Paying } from "./paying.tsx";
import { List } from "./list.tsx";
import { MessageToRead, Notice, Opening } from "./notice.tsx";
import { Printing, Stopped } from "./printing.tsx";
import { Result } from "./result.tsx";
import type { DoorScreen, KioskScreen } from "./screens.ts";

const Secret = lazyComponent(() => import("./secret.tsx").then((file) => file.default));

export type VisitScreen = Exclude<KioskScreen, DoorScreen | { readonly state: "countdown" }>;

export default function Visit({ screen }: { readonly screen: VisitScreen }) {
  switch (screen.state) {
    case "opening":
      return <Opening screen={screen} />;
    case "told":
      return <MessageToRead screen={screen} />;
    case "list":
      return <List screen={screen} />;
    case "job":
      return <Job screen={screen} />;
    case "choices":
      return <Choices screen={screen} />;
    case "copies":
    case "pages":
      return <HowMany screen={screen} />;
    case "secret":
      return <Secret screen={screen} />;
    case "basket":
      return <Basket screen={screen} />;
    case "change":
      return <Change screen={screen} />;
    case "card-sale":
      return <CardSale screen={screen} />;
    case "paying":
      return <Paying screen={screen} />;
    case "deleting":
      return <Deleting screen={screen} />;
    case "notice":
      return <Notice screen={screen} />;
    case "releasing":
      return <Printing screen={screen} />;
    case "stopped":
      return <Stopped screen={screen} />;
    case "price-changed":
      return <PriceChanged screen={screen} />;
    case "question":
      return <Question screen={screen} />;
    case "result":
      return <Result screen={screen} />;
    default:
      return screen satisfies never;
  }
}
