// Field for the end of an account or a card, by the clock of the site.
import { TextInput } from "@mantine/core";
import { useZone } from "../../shared/words.tsx";
import { momentIn, wallClock } from "../../shared/zone.ts";

interface Props {
  readonly label: string;
  readonly description?: string;
  readonly disabled?: boolean;
  /** ms since 1970. Absent: none. */
  readonly first?: number | undefined;
  /** undefined: the field is empty. */
  readonly change: (end: number | undefined) => void;
  /** Tells the end when the field is left, and not at each digit. */
  readonly whenLeft?: boolean;
}

export function EndInput({ first, change, whenLeft = false, ...rest }: Props) {
  const zone = useZone();
  const tell = ({ value, validity }: HTMLInputElement): void => {
    if (validity.valid) change(value === "" ? undefined : momentIn(zone, value));
  };
  return (
    <TextInput
      {...rest}
      type="datetime-local"
      defaultValue={first === undefined ? "" : wallClock(zone, first)}
      {...{
        [whenLeft ? "onBlur" : "onChange"]: (event: { currentTarget: HTMLInputElement }) =>
          tell(event.currentTarget),
      }}
    />
  );
}
