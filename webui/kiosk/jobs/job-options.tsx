// The options of one document. All values of an option are shown together, so that no key steps through them.
import {
  IconBriefcase,
  IconChevronRight,
  IconEye,
  IconFileText,
  IconMinus,
  IconPlus,
  IconStack2,
  IconTrash,
} from "@tabler/icons-react";
import { useState } from "react";
import { lazyComponent } from "#shared/layout/lazy-component.tsx";
import { payerLabel, purseAmount } from "#words/money/purses.ts";
import { TouchButton } from "../controls.tsx";
import { usePress } from "../input/keys.ts";
import type { ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { IconKey, Mark, Tile, TileGroup, Tiles, TitleBar } from "../tiles.tsx";
import { useWording, type Wording } from "../wording.ts";
import { useJobWording } from "./job-wording.ts";
import { OrderNotices } from "./order-notices.tsx";
import { Payer } from "./payer.tsx";

const SidePreview = lazyComponent(() => import("./side-preview.tsx").then((file) => file.SidePreview));

type JobState = ScreenOf<"job">;

/** An option whose values have a screen of their own. */
interface ListedOption {
  readonly on: "sides" | "finishing" | "layout";
  readonly badge: string;
  readonly label: string;
  readonly chosen: string;
  /** The label of each value. */
  readonly values: ReadonlyMap<string, string>;
}

export function JobOptions({
  screen,
  showRemedies,
}: {
  readonly screen: JobState;
  readonly showRemedies: () => void;
}) {
  const wording = useJobWording();
  const { say, title, amount, offer } = wording;
  const press = usePress();
  const [opened, setOpened] = useState<ListedOption>();
  // Bystanders may see the screen, so the preview shows only for the document for which it was requested.
  const [previewed, setPreviewed] = useState<string>();
  const { row, options, payer, ways = [] } = screen;
  const { pages, printOptions, payers } = options;
  // While a remedy is offered, its keypad key applies it. The option that has the same key then leads to it.
  const actOf = (key: string) => (ways.some((way) => way.key === key) ? showRemedies : key);
  const showPreview = (): void => {
    setPreviewed(row.job);
    press({ on: "stay" });
  };
  if (screen.hasPreview && previewed === row.job)
    return <SidePreview screen={screen} close={() => setPreviewed(undefined)} />;
  if (opened) return <OptionValues option={opened} close={() => setOpened(undefined)} />;
  return (
    <div className={tiles.body}>
      <TitleBar title={title(row.title)} note={amount(row)}>
        {screen.hasPreview && (
          <TouchButton
            className={tiles.shortKey}
            aria-label={say("portal.preview.show")}
            onClick={showPreview}
          >
            <IconEye aria-hidden />
            <span>{say("portal.preview.show")}</span>
          </TouchButton>
        )}
      </TitleBar>
      <Tiles columns="wide">
        {options.color && <Colors screen={screen} />}
        {options.sides && <Sides options={options} />}
        {!row.owner && <Copies copies={options.copies} type={actOf("1")} />}
        {payer && (payers ? <TwoPayers screen={screen} /> : <Payer screen={screen} />)}
        {screen.activityKeys && (
          <Tile
            act={screen.activityKeys}
            lead={<IconBriefcase aria-hidden />}
            label={say("job.activity.label")}
            note={row.activity ?? ""}
          />
        )}
        {pages !== undefined && (
          <Tile
            act={actOf("7")}
            lead={<IconFileText aria-hidden />}
            label={say("screen.option.pages")}
            note={pages || say("ticket.pages.all")}
          />
        )}
        {!row.owner && <Tile act="4" lead={<IconTrash aria-hidden />} label={say("kiosk.delete")} />}
        {printOptions && (
          <Tile
            act={actOf("9")}
            lead={<IconStack2 aria-hidden />}
            label={say("option.title")}
            note={
              printOptions.length > 0
                ? say("kiosk.choices.set", { n: printOptions.length })
                : say("option.auto")
            }
          />
        )}
        {listFurtherOptions(options, wording).map((option) => (
          <Tile
            key={option.on}
            act={() => setOpened(option)}
            badge={option.badge}
            lead={<IconChevronRight aria-hidden />}
            label={option.label}
            note={option.values.get(option.chosen) ?? option.chosen}
          />
        ))}
      </Tiles>
      <OrderNotices screen={screen} remarks={offer(row)} showRemedies={showRemedies} />
    </div>
  );
}

function Colors({ screen: { row, options } }: { readonly screen: JobState }) {
  const { say, priceText, price } = useJobWording();
  const otherPrice = options.otherColorPrice === undefined ? undefined : priceText(options.otherColorPrice);
  return (
    <TileGroup>
      {(["monochrome", "color"] as const).map((value) => {
        const isChosen = (value === "monochrome") === (options.color === "monochrome");
        return (
          <Tile
            key={value}
            act={{ on: "color", value }}
            disabled={!isChosen && options.imposed?.includes("color") === true}
            badge={isChosen ? undefined : "2"}
            isChosen={isChosen}
            label={say(`kiosk.job.${value}`)}
            note={isChosen ? price(row) : otherPrice}
          />
        );
      })}
    </TileGroup>
  );
}

function Sides({ options: { sides, sheets, imposed } }: Pick<JobState, "options">) {
  const { say } = useWording();
  return (
    <TileGroup>
      {(["one-sided", "two-sided-long-edge"] as const).map((value) => {
        const isChosen = (value === "one-sided") === (sides === "one-sided");
        return (
          <Tile
            key={value}
            act={{ on: "sides", value }}
            disabled={!isChosen && imposed?.includes("sides") === true}
            badge={isChosen ? undefined : "3"}
            isChosen={isChosen}
            label={say(value === "one-sided" ? "kiosk.job.one-sided" : "kiosk.job.two-sided")}
            note={isChosen && sheets !== undefined && say("kiosk.job.sheets", { n: sheets })}
          />
        );
      })}
    </TileGroup>
  );
}

function Copies({ copies, type }: { readonly copies: number; readonly type: string | (() => void) }) {
  const { say } = useWording();
  const press = usePress();
  return (
    <TileGroup>
      <IconKey
        icon={IconMinus}
        label={say("kiosk.job.one-less")}
        disabled={copies === 1}
        repeats
        act={() => press({ on: "copies", by: -1 })}
      />
      <Tile act={type} label={say("kiosk.job.copy-count", { n: copies })} />
      <IconKey
        icon={IconPlus}
        label={say("kiosk.job.one-more")}
        repeats
        act={() => press({ on: "copies", by: 1 })}
      />
    </TileGroup>
  );
}

function TwoPayers({ screen: { options, payer } }: { readonly screen: JobState }) {
  const { money, language } = useWording();
  return (
    <TileGroup>
      {options.payers?.map((choice) => {
        const { purse } = choice;
        const isChosen = purse === payer?.pays?.purse;
        return (
          <Tile
            key={purse}
            act={{ on: "payer", purse }}
            badge={isChosen ? undefined : payer?.keys}
            isChosen={isChosen}
            label={payerLabel(language, choice)}
            note={purseAmount(language, choice, money)}
          />
        );
      })}
    </TileGroup>
  );
}

/** These tiles come last, because the choice of the edge comes and goes with two-sided printing. */
function listFurtherOptions(
  { sides, finishing, finishings = [], layout }: JobState["options"],
  { say }: Wording,
): ListedOption[] {
  const options: ListedOption[] = [];
  if (finishing) {
    const values = new Map(finishings.map((each) => [each, say(`ticket.finishing.${each}`)]));
    options.push({ on: "finishing", badge: "6", label: say("ticket.finishing"), chosen: finishing, values });
  }
  if (layout) {
    const values = new Map(["1", "2", "4"].map((each) => [each, each])).set(
      "booklet",
      say("ticket.layout.booklet"),
    );
    options.push({ on: "layout", badge: "8", label: say("ticket.layout"), chosen: layout, values });
  }
  if (sides && sides !== "one-sided") {
    const values = new Map([
      ["two-sided-long-edge", say("kiosk.job.long-edge")],
      ["two-sided-short-edge", say("kiosk.job.short-edge")],
    ]);
    options.push({ on: "sides", badge: "3", label: say("kiosk.job.edge"), chosen: sides, values });
  }
  return options;
}

function OptionValues({ option, close }: { readonly option: ListedOption; readonly close: () => void }) {
  const press = usePress();
  return (
    <div className={tiles.body}>
      <TitleBar title={option.label} back={close} />
      <Tiles columns="two">
        {[...option.values].map(([value, label]) => (
          <Tile
            key={value}
            lead={<Mark isRound />}
            label={label}
            isChosen={value === option.chosen}
            act={() => {
              press({ on: option.on, value });
              close();
            }}
          />
        ))}
      </Tiles>
    </div>
  );
}
