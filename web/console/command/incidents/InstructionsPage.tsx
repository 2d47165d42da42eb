/** 督办事项: the instructions that the unit received or sent. */
import type { ReactElement } from 'react'
import { instructionBoxes, instructionStates, listInstructions } from '#contract/command/instructions'
import { liveUpdates } from '../../../shared/command/incidents/IncidentSummary.tsx'
import { InstructionList } from '../../../shared/command/incidents/Instructions.tsx'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'

const tones = { OPEN: 'wait', REPLIED: 'ok', WITHDRAWN: 'calm' } as const

export function InstructionsPage(): ReactElement {
  const t = useT()
  const all = t('incidents.instruction.all')
  const filters = useFilters({
    q: { type: 'text', label: t('incidents.instruction.search') },
    box: { type: 'one of', label: t('incidents.view'), options: instructionBoxes, none: all },
    state: { type: 'one of', label: t('incidents.state'), options: instructionStates, none: all },
  })
  const request = useList(listInstructions, { query: filters.chosen }, liveUpdates)
  return (
    <ListPage
      label={t('incidents.instruction.list')}
      filters={filters}
      request={request}
      empty={t('incidents.instruction.empty')}
      columns={[
        { key: 'text', title: t('incidents.instruction.text'), namesRow: true, cell: (row) => row.text },
        { key: 'unitName', title: t('incidents.instruction.unit'), cell: (row) => placeName(row.unitName) },
        {
          key: 'state',
          title: t('incidents.state'),
          cell: ({ state }) => t(instructionStates.words[state]),
          tone: ({ state }) => tones[state],
        },
        { key: 'dueAt', title: t('incidents.instruction.dueAt'), hideWhenNarrow: true, cell: (row) => dateTimeText(row.dueAt) },
        { key: 'sender', title: t('incidents.instruction.sender'), hideWhenNarrow: true, cell: (row) => row.sender },
        { key: 'reply', title: t('incidents.instruction.replyText'), hideWhenNarrow: true, cell: (row) => row.reply },
      ]}
      idOf={({ id }) => id}
      panes={{
        instruction(id) {
          const instructions = request.data?.items.filter((each) => each.id === id) ?? []
          const body = (
            <div className="incident">
              <InstructionList instructions={instructions} />
            </div>
          )
          return instructions.length > 0 && { title: t('incidents.instruction.title'), body }
        },
      }}
    />
  )
}
