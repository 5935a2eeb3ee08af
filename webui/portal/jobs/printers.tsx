// Portal page that lists the printers with their prices.
import { Card, Group, Skeleton, Stack, Text, Title } from "@mantine/core";
import { useState } from "react";
import { SearchField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { EmptyState } from "#shared/layout/empty.tsx";
import { Hint, StatusBadge, toneOfPrinter, UnreachableNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { containsAllWords, foldForSearch } from "#words/index.ts";
import { reasonSentence } from "#words/reasons.ts";
import { DeviceOffer } from "../devices/device-offer.tsx";
import { toKnownPrinterState } from "./printer-choice.tsx";

const maxShown = 20;

export function MyPrintersPage() {
  const { say, money, charges, language } = useWords();
  const { data, error } = useApi("GET /api/v1/me/printers");
  const caveats = useApi("GET /api/v1/me").data?.caveats ?? [];
  const [search, setSearch] = useState("");
  if (error && !data) return <UnreachableNotice />;
  const words = foldForSearch(search).split(" ");
  const found = (data?.printers ?? []).filter(({ name, title = "", makeModel = "" }) =>
    containsAllWords(foldForSearch(`${name} ${title} ${makeModel}`), words),
  );
  return (
    <Stack component="section" gap="sm">
      <Title order={1} size="h3">
        {say("portal.printers")}
      </Title>
      <DeviceOffer isPermanent />
      {caveats.length > 0 && <Hint>{caveats.map((each) => say(`caveat.${each}`)).join(" ")}</Hint>}
      {!data && <Skeleton h={100} />}
      {data?.printers.length === 0 && (
        <EmptyState title={say("portal.printers.none")}>{say("portal.printers.none.hint")}</EmptyState>
      )}
      {(data?.printers.length ?? 0) > maxShown && <SearchField size="md" value={search} change={setSearch} />}
      {search !== "" && found.length === 0 && <Text>{say("table.none")}</Text>}
      {found
        .slice(0, maxShown)
        .map(({ name, title = name, makeModel, color, duplex, state, reasons, mono, colorPrice, sheet }) => (
          <Card key={name} withBorder>
            <Group justify="space-between" wrap="nowrap" align="flex-start">
              <div>
                <Text fw={600}>{title}</Text>
                <Hint>{makeModel}</Hint>
                <Text size="sm" className="figures">
                  {[
                    ...(charges
                      ? [
                          mono !== undefined && say("portal.price.black", { price: money(mono) }),
                          color &&
                            colorPrice !== undefined &&
                            say("portal.price.color", { price: money(colorPrice) }),
                          sheet !== undefined && say("portal.price.sheet", { price: money(sheet) }),
                        ]
                      : [color && say("screen.color")]),
                    duplex && say("portal.two-sided"),
                  ]
                    .filter(Boolean)
                    .join(" · ")}
                </Text>
                {state === "stopped" && (
                  <Text size="sm" c="red">
                    {reasons.flatMap((reason) => reasonSentence(language, reason) ?? []).join(", ")}
                  </Text>
                )}
              </div>
              <StatusBadge tone={toneOfPrinter(state)}>
                {say(`printer.${toKnownPrinterState(state)}`)}
              </StatusBadge>
            </Group>
          </Card>
        ))}
      {found.length > maxShown && (
        <Text size="sm" role="status">
          {say("table.capped", { n: maxShown, total: found.length })}
        </Text>
      )}
    </Stack>
  );
}
