// Lists the hosts and ports that the site's firewall and proxy must let the box reach.
import { Table, Text } from "@mantine/core";
import { useApi } from "../../shared/queries.ts";
import { Pending } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

export function NetworkHosts() {
  const { say } = useWords();
  const { data, error } = useApi("GET /api/v1/network/hosts");
  if (!data) return <Pending error={error} />;
  if (data.hosts.length === 0) return <Text c="dimmed">{say("network.hosts.none")}</Text>;
  return (
    <>
      <Text c="dimmed">{say("network.hosts.hint")}</Text>
      <Table horizontalSpacing={6}>
        <Table.Thead>
          <Table.Tr>
            <Table.Th>{say("network.hosts.host")}</Table.Th>
            <Table.Th>{say("network.hosts.port")}</Table.Th>
            <Table.Th>{say("network.hosts.where")}</Table.Th>
          </Table.Tr>
        </Table.Thead>
        <Table.Tbody>
          {data.hosts.map(({ host, port, protocol, purposes, throughProxy }) => (
            <Table.Tr key={`${host} ${port} ${protocol}`}>
              <Table.Td style={{ overflowWrap: "anywhere" }}>
                {host}
                <Text size="sm" c="dimmed">
                  {purposes.map((purpose) => say(`network.purpose.${purpose}`)).join(", ")}
                </Text>
              </Table.Td>
              <Table.Td>{`${port}/${protocol}`}</Table.Td>
              <Table.Td>{say(throughProxy ? "network.proxy" : "network.hosts.firewall")}</Table.Td>
            </Table.Tr>
          ))}
        </Table.Tbody>
      </Table>
    </>
  );
}
