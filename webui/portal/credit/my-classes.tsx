// The classes of which the user is the teacher, with each pupil's pages. Renders nothing for anybody else.
import { Table, Text } from "@mantine/core";
import type { ClassesView } from "#features/reports/routes/classes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PeriodPicker, usePeriodChoice } from "#shared/period-picker.tsx";
import { useApi } from "#shared/queries.ts";
import { CollapsibleSection } from "../collapsible-section.tsx";

export function MyClasses() {
  const { say } = useWords();
  const { days, picker } = usePeriodChoice();
  const { data, error } = useApi("GET /api/v1/me/classes", { query: days, keepsPrevious: true });
  if (!data) return days.from === undefined ? null : <ProblemNotice error={error} />;
  return data.classes.map((each) => (
    <CollapsibleSection key={`${each.kind} ${each.name}`} title={say("portal.class", { name: each.title })}>
      {each.pupils.length === 0 ? (
        <Text>{say("portal.class.unmarked")}</Text>
      ) : (
        <>
          <div>
            <PeriodPicker period={data} {...picker} />
          </div>
          <PupilTable of={each} />
        </>
      )}
    </CollapsibleSection>
  ));
}

function PupilTable({ of }: { readonly of: ClassesView["classes"][number] }) {
  const { say, count } = useWords();
  const renderRow = (name: string, { pages, color }: (typeof of.pupils)[number], key?: number) => (
    <Table.Tr key={key}>
      <Table.Th scope="row" fw="inherit" className="wraps">
        <bdi>{name}</bdi>
      </Table.Th>
      <Table.Td ta="right">{count(pages)}</Table.Td>
      <Table.Td ta="right">{count(color)}</Table.Td>
    </Table.Tr>
  );
  return (
    <Table className="figures" aria-label={of.title}>
      <Table.Thead>
        <Table.Tr>
          <Table.Th scope="col">{say("portal.class.pupil")}</Table.Th>
          <Table.Th scope="col" ta="right">
            {say("portal.class.pages")}
          </Table.Th>
          <Table.Th scope="col" ta="right">
            {say("portal.class.color")}
          </Table.Th>
        </Table.Tr>
      </Table.Thead>
      <Table.Tbody>{of.pupils.map((pupil, index) => renderRow(pupil.name, pupil, index))}</Table.Tbody>
      <Table.Tfoot fw={650}>{renderRow(say("report.total"), of)}</Table.Tfoot>
    </Table>
  );
}
