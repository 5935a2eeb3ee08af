// Searches the network for printers on request, and keeps searching while the page is open. A printer that is
// not found can be entered by address.
import { Button, Group, Loader, Stack, Text, UnstyledButton } from "@mantine/core";
import { IconCircleCheck, IconCircleCheckFilled, IconPrinter, IconSearch } from "@tabler/icons-react";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useLocation } from "wouter";
import type { FoundPrinter } from "#features/printers/routes/discovery.ts";
import { useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useFields } from "#shared/forms/fields.ts";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { derivedKey } from "#shared/queries.ts";
import { printerUrl } from "../parts/urls.ts";
import classes from "./find-printer.module.css";

interface Props {
  readonly chosen: string;
  readonly choose: (printer: FoundPrinter) => void;
}

/** Pause between searches, short enough to find a newly plugged-in printer within a minute. */
const searchIntervalMs = 20_000;
const foundKey = derivedKey("GET /api/v1/discovery/printers");

/** Returns all printers found so far. A printer stays in the list even if a later search misses it. */
function useFoundPrinters(isSearching: boolean) {
  const client = useQueryClient();
  return useQuery({
    queryKey: foundKey,
    queryFn: async () => {
      const { printers } = await callApi("GET /api/v1/discovery/printers");
      return mergePrinters(printers, client.getQueryData<readonly FoundPrinter[]>(foundKey) ?? []);
    },
    enabled: isSearching,
    refetchInterval: searchIntervalMs,
    gcTime: 0,
  });
}

const mergePrinters = (
  first: readonly FoundPrinter[],
  others: readonly FoundPrinter[],
): readonly FoundPrinter[] => [
  ...first,
  ...others.filter(({ uri }) => !first.some((printer) => printer.uri === uri)),
];

export function PrinterSearch({ chosen, choose }: Props) {
  const { say } = useWords();
  const [isSearching, setSearching] = useState(false);
  const found = useFoundPrinters(isSearching);
  const [typed, setTyped] = useState<readonly FoundPrinter[]>([]);
  const allPrinters = mergePrinters(typed, found.data ?? []);
  return (
    <Stack gap="sm">
      <Group justify="space-between" mih={36}>
        {isSearching && <Text fw={550}>{say("discovery.title")}</Text>}
        {isSearching && !found.isFetched && (
          <Group gap="xs" role="status">
            <Loader size="xs" aria-hidden />
            <Text size="sm">{say("discovery.looking")}</Text>
          </Group>
        )}
        {isSearching && found.isFetched && <Hint>{say("discovery.repeats")}</Hint>}
        {!isSearching && (
          <Button
            variant="default"
            leftSection={<IconSearch aria-hidden />}
            onClick={() => setSearching(true)}
          >
            {say("discovery.search")}
          </Button>
        )}
      </Group>
      <ProblemNotice error={found.error} />
      {isSearching && found.data && allPrinters.length === 0 && (
        <Text role="status">
          {say("discovery.none")} {say("discovery.none.hint")}
        </Text>
      )}
      <Stack component="ul" gap="xs" className={classes.list} aria-label={say("discovery.title")}>
        {allPrinters.map((printer) => (
          <li key={printer.uri}>
            {printer.moved ? (
              <MovedPrinter uri={printer.uri} name={printer.moved.printer} />
            ) : (
              <FoundPrinterButton
                printer={printer}
                chosen={printer.uri === chosen}
                choose={() => choose(printer)}
              />
            )}
          </li>
        ))}
      </Stack>
      <AddressLookup
        found={(printers) => {
          setTyped(printers);
          const [first] = printers;
          if (first && first.added === undefined && !first.moved) choose(first);
        }}
      />
    </Stack>
  );
}

/**
 * Looks for a printer at a typed address. The component uses no <form> element, because it may be rendered
 * inside another form.
 */
function AddressLookup({ found }: { readonly found: (printers: readonly FoundPrinter[]) => void }) {
  const { say, labelled } = useWords();
  const form = useFields({ address: "" });
  const { address } = form.values;
  const probe = useApiAction(
    "POST /api/v1/discovery/printers",
    { body: { address } },
    { onSuccess: ({ printers }) => found(printers), refetch: false },
  );
  return (
    <>
      <Group align="flex-end" gap="xs">
        <TextField
          flex={1}
          {...labelled("discovery.address")}
          data-autofocus
          {...form.bind("address")}
          onKeyDown={(event) => {
            if (event.key !== "Enter" || address.trim() === "") return;
            event.preventDefault();
            probe.mutate();
          }}
          maxLength={maxLengthOf("POST /api/v1/discovery/printers", "address")}
          isVerbatim
        />
        <ActionButton action={probe} disabled={address.trim() === ""}>
          {say("discovery.ask")}
        </ActionButton>
      </Group>
      {probe.data?.sentence && <Text role="status">{probe.data.sentence}</Text>}
      <ProblemNotice error={probe.error} />
    </>
  );
}

/** A printer of the site that was found at a new address, which one click takes. */
function MovedPrinter({ name, uri }: { readonly name: string; readonly uri: string }) {
  const { say, printerName } = useWords();
  const [, navigate] = useLocation();
  const named = { name: printerName(name) };
  const move = useApiAction(
    "PUT /api/v1/printers/{printer}",
    { params: { printer: name }, body: { uri } },
    {
      onSuccess: () => navigate(printerUrl(name)),
      toast: ({ sentence }) => sentence ?? say("discovery.moved.done", named),
    },
  );
  return (
    <>
      <div className={classes.found}>
        <IconPrinter aria-hidden />
        <div className={classes.about}>
          <Text fw={550}>{say("discovery.moved", named)}</Text>
          <Hint truncate>{uri}</Hint>
        </div>
        <ActionButton action={move}>{say("discovery.moved.act")}</ActionButton>
      </div>
      <ProblemNotice error={move.error} />
    </>
  );
}

interface FoundPrinterButtonProps {
  readonly printer: FoundPrinter;
  readonly chosen: boolean;
  readonly choose: () => void;
}

function FoundPrinterButton({ printer, chosen, choose }: FoundPrinterButtonProps) {
  const { say } = useWords();
  const { name, model, place, added } = printer;
  const details = [model === name ? undefined : model, place]
    .filter((part) => part !== undefined)
    .join(" · ");
  return (
    <UnstyledButton
      className={classes.found}
      aria-pressed={chosen}
      disabled={added !== undefined}
      onClick={choose}
    >
      <IconPrinter aria-hidden />
      <div className={classes.about}>
        <Text fw={550} truncate>
          {name}
        </Text>
        <Hint truncate>{details === "" ? printer.uri : details}</Hint>
        {added !== undefined && (
          <Group gap={6} wrap="nowrap">
            <IconCircleCheck size={16} aria-hidden />
            <Text size="sm">{say("discovery.added", { name: added })}</Text>
          </Group>
        )}
      </div>
      {chosen && <IconCircleCheckFilled aria-hidden />}
    </UnstyledButton>
  );
}
