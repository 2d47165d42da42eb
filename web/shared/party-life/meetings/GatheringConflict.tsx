/** Shows what another user has saved meanwhile in a gathering's plan or record, and merges it as the server merges an offline edit. */
import type { ReactElement } from 'react'
import { ballots, gatheringModes, resolutionKinds, segmentKinds } from '#contract/party-life/meetings'
import { type Fields, merge, same } from '#contract/portal/merge'
import { nameOfField, planned } from '#contract/portal/sync'
import { type ConflictRow, ConflictTable } from '../../form/ConflictTable.tsx'
import { translate } from '../../i18n.ts'
import { type Edit, optionLabel } from '../../questions.ts'
import type { Gathering } from './gathering.ts'
import { type PlanFormState, type PlanValues, toPlanValues } from './plan.ts'
import { type Item, type RecordFormState, type RecordValues, snapshotRecord } from './record.ts'

interface ConflictProps<Values> {
  /** The fields of the request body: when editing began, as typed, and as stored now. */
  bodies: Record<'base' | 'mine' | 'theirs', Fields>
  /** The form's values, as typed and as stored now. */
  values: Pick<Edit<Values>, 'value' | 'saved'>
  /** For each field of the body except the agenda: the form values that it is made from, and its text. */
  describe: (values: Values) => Record<string, [part: Partial<Values>, text: string]>
  /** Gets the values that the form takes over. */
  onResolve: (part: Partial<Values>) => void
}

const formatItem = (item: Item | undefined): string =>
  item === undefined ? translate('formFields.conflict.removed') : `${item.title}\n${item.note}`.trim()

/** Lists the agenda items that the other user has changed. @param ifMine the merged agenda if this user's changes win */
function listAgendaChanges(typed: Item[], ifMine: Item[], ifTheirs: Item[]): ConflictRow[] {
  const name = translate(nameOfField('agenda'))
  const rows = [...new Set([...ifTheirs, ...typed].map(({ id }) => id))].flatMap((id): ConflictRow[] => {
    const [own, mine, theirs] = [typed, ifMine, ifTheirs].map((items) => items.find((item) => item.id === id))
    return same(own, theirs) ? [] : [{ key: id, name, mine: same(mine, theirs) ? null : formatItem(own), theirs: formatItem(theirs) }]
  })
  if (rows.length > 0) return rows
  const titlesOf = (items: Item[]) => items.map(({ title }) => title).join('\n')
  return [{ key: 'order', name, mine: same(ifMine, ifTheirs) ? null : titlesOf(typed), theirs: titlesOf(ifTheirs) }]
}

function Conflict<Values extends { agenda: Item[] }>({ bodies, values, describe, onResolve }: ConflictProps<Values>): ReactElement {
  const [mine, theirs] = [describe(values.value), describe(values.saved)]
  const { fields, taken, conflicts } = merge(bodies.base, bodies.mine, bodies.theirs)
  const contested = conflicts.map(({ field }) => field)
  const agendaIfTheirs = fields['agenda'] as Item[]
  const agendaIfMine = (conflicts.find(({ field }) => field === 'agenda')?.mine ?? agendaIfTheirs) as Item[]
  const rows = [...contested, ...taken].flatMap((key): ConflictRow[] => {
    if (key === 'agenda') return listAgendaChanges(bodies.mine['agenda'] as Item[], agendaIfMine, agendaIfTheirs)
    const [own = '', stored] = [mine[key]?.[1], theirs[key]?.[1]]
    return stored === undefined
      ? []
      : [{ key, name: translate(nameOfField(key)), mine: contested.includes(key) ? own : null, theirs: stored }]
  })
  function resolve(adopted: readonly string[], agenda: Item[]): void {
    const isAgendaMerged = [...contested, ...taken].includes('agenda')
    onResolve(Object.assign({}, ...adopted.map((key) => theirs[key]?.[0]), isAgendaMerged && { agenda }) as Partial<Values>)
  }
  return (
    <ConflictTable
      fields={rows}
      onKeepMine={() => resolve(taken, agendaIfMine)}
      onTake={() => resolve([...taken, ...contested], agendaIfTheirs)}
    />
  )
}

/** @param saved the stored record as form values */
export function RecordConflict({ recording, saved }: { recording: RecordFormState; saved: RecordValues }): ReactElement {
  const { gathering, record, change } = recording
  const upon = snapshotRecord(gathering)
  const nameOf = (id: string) => gathering.roster.find(({ memberId }) => memberId === id)?.name ?? ''
  const formatVote = ({ title, kind, ballot, agree, against, abstain, writtenOpinions, papers }: RecordValues['votes'][number]) => {
    const counts = [agree, against, abstain, writtenOpinions, ...Object.values(papers ?? {})]
    return [title, translate(resolutionKinds.words[kind]), translate(ballots.words[ballot]), counts.join('/')].join(' · ')
  }
  return (
    <Conflict<RecordValues>
      bodies={{ base: record.upon, mine: recording.body(), theirs: upon }}
      values={{ value: record, saved }}
      describe={({ day, from, until, hostId, speeches, minutes, votes, files, lateReason }) => ({
        actualStart: [{ day, from }, `${day} ${from}`],
        actualEnd: [{ until }, until],
        hostId: [{ hostId }, nameOf(hostId)],
        speeches: [{ speeches }, speeches.map(({ memberId, gist }) => `${nameOf(memberId)} ${gist}`).join('\n')],
        minutes: [{ minutes }, minutes],
        resolutions: [{ votes }, votes.map(formatVote).join('\n')],
        fileIds: [{ files }, files.map(({ name }) => name).join('\n')],
        lateReason: [{ lateReason }, lateReason],
      })}
      onResolve={(part) => change({ ...part, upon })}
    />
  )
}

interface PlanConflictProps {
  planning: PlanFormState
  /** The stored plan when editing began. */
  upon: Fields
  gathering: Gathering
  onResolve: (part: Partial<PlanValues>) => void
}

export function PlanConflict({ planning, upon, gathering, onResolve }: PlanConflictProps): ReactElement {
  const groups = planning.fields.groupId
  return (
    <Conflict<PlanValues>
      bodies={{ base: upon, mine: planning.body(), theirs: planned(gathering) }}
      values={{ value: planning.plan, saved: toPlanValues(gathering) }}
      describe={({ title, segments, groupId, mode, place, day, from, until, hostId, hostName, guests }) => ({
        title: [{ title }, title ?? ''],
        segments: [{ segments }, segments.map(({ kind }) => translate(segmentKinds.words[kind])).join('\n')],
        groupId: [{ groupId }, groups ? optionLabel(groups, groupId) : ''],
        mode: [{ mode }, translate(gatheringModes.words[mode])],
        place: [{ place }, place],
        plannedStart: [{ day, from }, `${day} ${from}`],
        plannedEnd: [{ until }, until],
        hostId: [{ hostId, hostName }, gathering.roster.find(({ memberId }) => memberId === hostId)?.name ?? hostName],
        guests: [{ guests }, guests.map(({ name }) => name).join('\n')],
      })}
      onResolve={onResolve}
    />
  )
}
