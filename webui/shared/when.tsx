// Time in a list as people say it, on one line, however many columns are beside it; to the second under the pointer.
import { Text } from "@mantine/core";
import { useSyncExternalStore } from "react";
import { formatRecent } from "../../daemon/words/recent.ts";
import { useWords, useZone } from "./words.tsx";
import { minuteMs } from "./time-units.ts";

export function When({ at }: { readonly at: number }) {
  const { date, language } = useWords();
  const now = useSyncExternalStore(follow, minute);
  return (
    <Text className="figures" title={date(at)} style={{ whiteSpace: "nowrap" }}>
      {formatRecent(language, at, Math.max(now, at), useZone())}
    </Text>
  );
}

/** Changes once a minute: "3 min ago" is true for as long as it is shown. */
const minute = (): number => Math.floor(Date.now() / minuteMs) * minuteMs;

function follow(changed: () => void): () => void {
  const timer = setInterval(changed, minuteMs / 2);
  return () => clearInterval(timer);
}
