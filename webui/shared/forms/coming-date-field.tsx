// Field for a day or a time that is still to come, in the site's time zone.
import { type ComponentProps, useState } from "react";
import { useWords, useZone } from "../languages/words.tsx";
import { formatLocalTime } from "../time-zone.ts";
import { TextField } from "./form.tsx";
import { mistakeOf } from "./mistakes.ts";

/** The value with which the field opened may have passed, so that the rest of its form can still be saved. */
export function ComingDateField({ type = "date", ...props }: ComponentProps<typeof TextField>) {
  const { say } = useWords();
  const now = formatLocalTime(useZone(), Date.now());
  const [first] = useState(props.value);
  const min = type === "date" ? now.slice(0, 10) : now;
  const isPast = props.value !== "" && props.value < min;
  if (isPast && props.value === first) return <TextField type={type} {...props} />;
  const mistake = isPast && say(type === "date" ? "mistake.past-day" : "mistake.past");
  return <TextField type={type} min={min} {...mistakeOf(mistake)} {...props} />;
}
