// Screen of a document that does not print as it is: the reason, the day on which that ends, and the remedies.

import {
  IconAdjustmentsHorizontal,
  IconChevronLeft,
  IconCreditCard,
  IconLockOpen,
  IconTrash,
  IconUserCheck,
} from "@tabler/icons-react";
import { localeOf } from "#words/languages.ts";
import { priceOrOfferedText } from "#words/money/offered-pages.ts";
import { needsBlackKey, wayLabel } from "#words/printing/release-steps.ts";
import { Heading } from "../controls.tsx";
import { usePress } from "../input/keys.ts";
import type { Remedy, ScreenOf } from "../screens.ts";
import tiles from "../tiles.module.css";
import { IconKey, Mark, Tile, Tiles } from "../tiles.tsx";
import { useWording } from "../wording.ts";
import { useJobWording } from "./job-wording.ts";
import { listWarnings } from "./order-notices.tsx";
import { Payer } from "./payer.tsx";

type JobState = ScreenOf<"job">;

export const isHindered = ({ row, missing }: JobState): boolean =>
  (row.refusal ?? row.lock ?? missing) !== undefined;

interface RefusalScreenProps {
  readonly screen: JobState;
  readonly remedy: Remedy | undefined;
  readonly choose: (remedy: Remedy) => void;
  readonly showOptions: () => void;
}

export function RefusalScreen({ screen, remedy, choose, showOptions }: RefusalScreenProps) {
  const wording = useJobWording();
  const { say, title, facts, money, priceText, printerName, language, currency } = wording;
  const press = usePress();
  const { row, missing, ways = [] } = screen;
  const { refusal, nearest, lock } = row;
  const [reason, ...others] = listWarnings(screen, wording);
  const renews = refusal?.with?.renews;
  return (
    <div className={tiles.body}>
      <div className={tiles.notices}>
        <IconKey icon={IconChevronLeft} label={say("kiosk.back")} act={() => press("*")} />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by keyboard */}
        <div className={tiles.told} role="status" tabIndex={0}>
          {renews !== undefined && <CalendarLeaf day={renews} />}
          <div>
            <p className={tiles.reason}>{reason}</p>
            <Heading quiet>{[title(row.title), facts(row)].filter(Boolean).join(" · ")}</Heading>
            {others.map((text) => (
              <p key={text}>{text}</p>
            ))}
          </div>
        </div>
        <IconKey icon={IconAdjustmentsHorizontal} label={say("kiosk.options")} act={showOptions} />
      </div>
      <Tiles>
        {lock && <Tile act="#" lead={<IconLockOpen aria-hidden />} label={say(`lock.${lock}.type`)} />}
        {refusal?.refused === "rule-approval-needed" && (
          <Tile act="#" lead={<IconUserCheck aria-hidden />} label={say("print-approval.ask")} />
        )}
        {missing !== undefined && screen.cards && (
          <Tile
            act="#"
            lead={<IconCreditCard aria-hidden />}
            label={say("kiosk.by-card")}
            price={money(missing)}
          />
        )}
        {ways.map(
          (way) =>
            way.key && (
              <Tile
                key={way.key}
                act={way.impressions === undefined ? way.key : () => choose(way)}
                badge={way.key}
                lead={<Mark isRound />}
                isChosen={way === remedy}
                label={wayLabel(language, way.change, currency)}
                price={priceOrOfferedText(wording, way)}
              />
            ),
        )}
        {needsBlackKey(screen) && <Tile act="2" lead={<Mark isRound />} label={say("rule.do.black")} />}
        {refusal && nearest?.here && (
          <Tile
            act={{ on: "printer", printer: nearest.printer }}
            lead={<Mark isRound />}
            label={say("kiosk.job.nearest", { printer: printerName(nearest.printer) })}
            price={priceText(nearest.price)}
          />
        )}
        {ways.length === 0 && screen.payer?.keys && <Payer screen={screen} />}
        {ways.length === 0 && !row.owner && (
          <Tile act="4" lead={<IconTrash aria-hidden />} label={say("kiosk.delete")} />
        )}
      </Tiles>
    </div>
  );
}

/** `day` is an ISO date. The reason beside it has the same date in words. */
function CalendarLeaf({ day }: { readonly day: string }) {
  const { language } = useWording();
  const date = new Date(day);
  return (
    <span className={tiles.day} aria-hidden>
      <span>{date.toLocaleDateString(localeOf(language), { month: "short", timeZone: "UTC" })}</span>
      <b>{date.getUTCDate()}</b>
    </span>
  );
}
