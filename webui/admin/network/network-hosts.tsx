// Lists the hosts and ports that the site's firewall and proxy must let the box reach.
import { Table, Text } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, Pending } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";

export function NetworkHosts() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/network/hosts");
  if (!data) return <Pending error={error} />;
  if (data.hosts.length === 0) return <Text c="dimmed">{say("network.hosts.none")}</Text>;
  const head = [say("network.hosts.host"), say("network.hosts.port"), say("network.hosts.where")];
  const body = data.hosts.map(({ host, port, protocol, purposes, throughProxy }) => [
    <div key={host} className="wraps">
      {host}
      <Hint>{purposes.map((purpose) => say(`network.purpose.${purpose}`)).join(", ")}</Hint>
    </div>,
    `${port}/${protocol}`,
    say(throughProxy ? "network.proxy" : "network.hosts.firewall"),
  ]);
  return (
    <>
      <Text c="dimmed">{say("network.hosts.hint")}</Text>
      <Table horizontalSpacing={6} data={{ head, body }} />
    </>
  );
}
