// Date and time field for the expiry of an account or a card, in the site's time zone.
import { TextInput } from "@mantine/core";
import { useZone } from "#shared/languages/words.tsx";
import { formatLocalTime, parseLocalTime } from "#shared/time-zone.ts";

interface Props {
  readonly label: string;
  readonly description?: string;
  readonly disabled?: boolean;
  /** Initial value, in ms since 1970. Omit it for an empty field. */
  readonly first?: number | undefined;
  /** Called with the new time, or with undefined when the field is cleared. */
  readonly change: (end: number | undefined) => void;
}

export function ExpiryInput({ first, change, ...rest }: Props) {
  const zone = useZone();
  const reportChange = ({ value, validity }: HTMLInputElement): void => {
    if (validity.valid) change(value === "" ? undefined : parseLocalTime(zone, value));
  };
  return (
    <TextInput
      {...rest}
      type="datetime-local"
      defaultValue={first === undefined ? "" : formatLocalTime(zone, first)}
      onChange={(event) => reportChange(event.currentTarget)}
    />
  );
}
