// Shows a time in relative form, such as "3 min ago". Its tooltip gives the exact time.
import { Text } from "@mantine/core";
import { useSyncExternalStore } from "react";
import { formatRecent } from "#words/recent.ts";
import { useWords, useZone } from "./languages/words.tsx";
import { minuteMs } from "./time-units.ts";

export function RelativeTime({ at, mayWrap }: { readonly at: number; readonly mayWrap?: boolean }) {
  const { date, language } = useWords();
  const now = useSyncExternalStore(subscribe, currentMinute);
  return (
    <Text className="figures" title={date(at)} style={{ whiteSpace: mayWrap ? "normal" : "nowrap" }}>
      {formatRecent(language, at, Math.max(now, at), useZone())}
    </Text>
  );
}

/**
 * The current time rounded down to the minute, so that "3 min ago" is re-rendered when it stops being true.
 */
const currentMinute = (): number => Math.floor(Date.now() / minuteMs) * minuteMs;

function subscribe(onChange: () => void): () => void {
  const timer = setInterval(onChange, minuteMs / 2);
  return () => clearInterval(timer);
}
