// Date and time field for the expiry of an account or a card, in the site's time zone.

import { useState } from "react";
import { ComingDateField } from "#shared/forms/coming-date-field.tsx";
import { TextField } from "#shared/forms/form.tsx";
import { useZone } from "#shared/languages/words.tsx";
import { formatLocalTime, parseLocalTime } from "#shared/time-zone.ts";

interface Props {
  readonly label: string;
  readonly description?: string;
  /** Set where a review asks before a past time is saved. */
  readonly mayBePast?: boolean;
  readonly "aria-required"?: boolean;
  /** Initial value, in ms since 1970. Omit it for an empty field. */
  readonly first?: number | undefined;
  /** Called with the new time, or with undefined when the field is cleared or half typed. */
  readonly change: (end: number | undefined) => void;
}

export function ExpiryInput({ first, mayBePast, change, ...rest }: Props) {
  const zone = useZone();
  const [typed, setTyped] = useState(first === undefined ? "" : formatLocalTime(zone, first));
  const reportChange = (text: string): void => {
    setTyped(text);
    change(text === "" ? undefined : parseLocalTime(zone, text));
  };
  const Field = mayBePast ? TextField : ComingDateField;
  return <Field {...rest} type="datetime-local" value={typed} change={reportChange} />;
}
