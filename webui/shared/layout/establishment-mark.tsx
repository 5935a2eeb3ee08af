// Shows the establishment's logo and name, or Quoin's if the administrator has set none.
import { useQuery } from "@tanstack/react-query";
import type { EstablishmentView } from "#features/settings/routes/establishment.ts";
import { establishmentQuery } from "../establishment-query.ts";
import classes from "./establishment-mark.module.css";
import { Logo } from "./logo.tsx";

export { establishmentQuery };

/** Returns the origin for a link that leaves this browser: the place's public address, else `fallback`. */
export const useLinkOrigin = (fallback = location.origin): string =>
  useQuery(establishmentQuery).data?.publicAddress ?? fallback;

interface MarkProps {
  /** The logo's height in pixels. The name takes its size from the surrounding text. */
  readonly size?: number;
  /** Puts the logo above the name and centres both, for a page without a header. */
  readonly isStacked?: boolean;
  /** The element that holds the name. */
  readonly as?: "span" | "h1";
}

export function EstablishmentMark(props: MarkProps) {
  const { data, isPending } = useQuery(establishmentQuery);
  // Quoin's name must not flash before the establishment's.
  if (isPending) return <div style={{ height: props.size ?? 28 }} />;
  return <Mark {...props} establishment={data ?? {}} />;
}

/** Draws the mark of a given name and logo, such as those that a form has not saved yet. */
export function Mark({
  establishment: { name = "Quoin", subtitle, logo },
  size = 28,
  isStacked = false,
  as: Name = "span",
}: MarkProps & { readonly establishment: Pick<EstablishmentView, "name" | "subtitle" | "logo"> }) {
  return (
    <div className={classes["mark"]} data-stacked={isStacked || undefined}>
      {logo ? (
        <img
          src={logo.url}
          alt=""
          height={size}
          width={Math.round(size * Math.min(isStacked ? 4 : 2.5, logo.width / logo.height))}
        />
      ) : (
        <Logo size={size} />
      )}
      <div className={classes["lines"]}>
        <Name className={classes["name"]} title={name}>
          {name}
        </Name>
        {subtitle && <span className={classes["subtitle"]}>{subtitle}</span>}
      </div>
    </div>
  );
}
