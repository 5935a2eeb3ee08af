// Output tray of the simulated printers. Each page slides in as it is printed, and a touch enlarges it.
import { IconFile } from "@tabler/icons-react";
import { useState } from "react";
import type { SimulationView } from "#features/terminals/routes/simulation.ts";
import { useApi } from "#shared/queries.ts";
import { TouchButton } from "../controls.tsx";
import css from "../strip.module.css";
import { useWording } from "../wording.ts";

interface Side {
  readonly id: string;
  readonly printer: string;
  readonly at: number;
}

/** Number of pages that fit on a wide screen. */
const maxShown = 12;

export function OutputTray({ printers }: { readonly printers: SimulationView["printers"] }) {
  const { say, printerName } = useWording();
  const [enlarged, setEnlarged] = useState<Side>();
  const sides = printers
    .flatMap(({ name, sides: printerSides }): Side[] =>
      printerSides.map((side) => ({ ...side, printer: name })),
    )
    .sort((a, b) => b.at - a.at)
    .slice(0, maxShown);
  return (
    <fieldset className={`${css.part} ${css.tray}`}>
      <legend>{say("kiosk.simulation.paper")}</legend>
      {sides.length === 0 && <p className={css.none}>{say("kiosk.simulation.paper.none")}</p>}
      <div className={css.sides}>
        {sides.map((side, index) => (
          <TouchButton
            key={side.id}
            className={css.side}
            aria-label={say("kiosk.simulation.side", {
              n: sides.length - index,
              printer: printerName(side.printer),
            })}
            onClick={() => setEnlarged(side)}
          >
            <PageImage side={side} />
          </TouchButton>
        ))}
      </div>
      {enlarged && (
        <TouchButton
          className={css.large}
          aria-label={say("kiosk.back")}
          onClick={() => setEnlarged(undefined)}
        >
          <PageImage side={enlarged} />
        </TouchButton>
      )}
    </fieldset>
  );
}

function PageImage({ side }: { readonly side: Side }) {
  const { say } = useWording();
  const { data, isError } = useApi("GET /api/v1/kiosk/simulation/sides/{side}", {
    params: { side: side.id },
    // Never refetch, because the image of a printed page does not change.
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
  });
  if (!data)
    return (
      <span className={css.blank}>
        {isError && <IconFile aria-label={say("kiosk.simulation.side.none")} />}
      </span>
    );
  return (
    <img
      className={css.page}
      data-monochrome={data.monochrome}
      src={`data:${data.type};base64,${data.data}`}
      alt=""
    />
  );
}
