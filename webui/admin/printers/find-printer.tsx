// Searches printers on the network when a person asks for it, and goes on while the page is open; with a field for the address of one that
// is not found.
import { Button, Group, Loader, Stack, Text, TextInput, UnstyledButton } from "@mantine/core";
import { IconCircleCheck, IconCircleCheckFilled, IconPrinter, IconSearch } from "@tabler/icons-react";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { FoundPrinter } from "../../../daemon/features/printers/routes/discovery.ts";
import { ask } from "../../shared/api.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import classes from "./find-printer.module.css";

interface Props {
  readonly chosen: string;
  readonly choose: (printer: FoundPrinter) => void;
}

/** Pause between two searches: a printer that is plugged in later is found within a minute. */
const againMs = 20_000;
const foundKey = ["found-printers"];

/** Printers found so far: one that misses a search stays in the list. */
function useFoundPrinters(isSearching: boolean) {
  const client = useQueryClient();
  return useQuery({
    queryKey: foundKey,
    queryFn: async () => {
      const { printers } = await ask("GET /api/v1/discovery/printers");
      return withOthers(printers, client.getQueryData<readonly FoundPrinter[]>(foundKey) ?? []);
    },
    enabled: isSearching,
    refetchInterval: againMs,
    gcTime: 0,
  });
}

const withOthers = (
  first: readonly FoundPrinter[],
  others: readonly FoundPrinter[],
): readonly FoundPrinter[] => [
  ...first,
  ...others.filter(({ uri }) => !first.some((one) => one.uri === uri)),
];

export function FindPrinter({ chosen, choose }: Props) {
  const { say } = useWords();
  const [isSearching, setSearching] = useState(false);
  const found = useFoundPrinters(isSearching);
  const [typed, setTyped] = useState<readonly FoundPrinter[]>([]);
  const all = withOthers(typed, found.data ?? []);
  return (
    <Stack gap="sm">
      <Group justify="space-between" mih={36}>
        <Text fw={550} id="found-printers">
          {say("discovery.title")}
        </Text>
        {isSearching ? (
          <Group gap="xs" role="status">
            <Loader size="xs" aria-hidden />
            <Text size="sm">{say("discovery.looking")}</Text>
          </Group>
        ) : (
          <Button
            variant="default"
            leftSection={<IconSearch size={16} aria-hidden />}
            onClick={() => setSearching(true)}
          >
            {say("discovery.search")}
          </Button>
        )}
      </Group>
      <ProblemNotice error={found.error} />
      {found.data && all.length === 0 && (
        <Text role="status">
          {say("discovery.none")} {say("discovery.none.hint")}
        </Text>
      )}
      <Stack component="ul" gap="xs" className={classes.list} aria-labelledby="found-printers">
        {all.map((printer) => (
          <li key={printer.uri}>
            <Found printer={printer} chosen={printer.uri === chosen} choose={() => choose(printer)} />
          </li>
        ))}
      </Stack>
      <AtAddress
        found={(printers) => {
          setTyped(printers);
          const [first] = printers;
          if (first && first.added === undefined) choose(first);
        }}
      />
    </Stack>
  );
}

/** Asks one address. It is no form, since it may be inside one. */
function AtAddress({ found }: { readonly found: (printers: readonly FoundPrinter[]) => void }) {
  const { say } = useWords();
  const [address, setAddress] = useState("");
  const { mutate, data, error, isPending } = useMutation({
    mutationFn: () => ask("POST /api/v1/discovery/printers", { body: { address } }),
    onSuccess: ({ printers }) => found(printers),
  });
  return (
    <>
      <Group align="flex-end" gap="xs">
        <TextInput
          flex={1}
          label={say("discovery.address")}
          description={say("discovery.address.hint")}
          value={address}
          onChange={(event) => setAddress(event.currentTarget.value)}
          onKeyDown={(event) => {
            if (event.key !== "Enter" || address.trim() === "") return;
            event.preventDefault();
            mutate();
          }}
          maxLength={1000}
          spellCheck={false}
          autoCapitalize="none"
          autoComplete="off"
        />
        <Button
          variant="default"
          loading={isPending}
          disabled={address.trim() === ""}
          onClick={() => mutate()}
        >
          {say("discovery.ask")}
        </Button>
      </Group>
      {data?.sentence && <Text role="status">{data.sentence}</Text>}
      <ProblemNotice error={error} />
    </>
  );
}

interface FoundProps {
  readonly printer: FoundPrinter;
  readonly chosen: boolean;
  readonly choose: () => void;
}

function Found({ printer, chosen, choose }: FoundProps) {
  const { say } = useWords();
  const { name, model, place, added } = printer;
  const about = [model === name ? undefined : model, place].filter((part) => part !== undefined).join(" · ");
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
        <Text size="sm" c="dimmed" truncate>
          {about === "" ? printer.uri : about}
        </Text>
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
