/**
 * Participation records (参加记录), shared by the member, the home and the host. The host answers a member's dispute, and all three see the
 * answer.
 */
import type { z } from 'zod'
import { segmentKinds } from '#contract/party-life/meetings'
import {
  answerDispute,
  disputeOutcomes,
  listParticipations,
  type Participation as Shape,
  participationStates,
} from '#contract/party-life/participations'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { dynamicKey, translate, useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useToday } from '../../ui/field/today.ts'
import { usePermission } from '../../ui/permissions.ts'
import { useToast } from '../../ui/toast.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import type { Tone } from '../../ui/list/StatusBadge.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import { renderStatus, type Status, statusCell } from '../../ui/list/renderCell.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'

type Participation = z.output<typeof Shape>
type Attendance = Participation['attendance']

const attendanceTones: Record<Attendance, Tone> = { PRESENT: 'ok', LEAVE: 'calm', ABSENT: 'wait' }
/** Number of years in the filter, including this one. */
const yearsShown = 6

export function Participations({ organisation }: { organisation: Organisation }) {
  const t = useT()
  const thisYear = Number(useToday().slice(0, 4))
  const years = Array.from({ length: yearsShown }, (_, n) => String(thisYear - n))
  const filters = useFilters({
    year: {
      type: 'one of',
      label: t('console.floating.took.year'),
      none: t('console.floating.took.anyYear'),
      options: years,
      nameOf: (each) => t('console.papers.yearOf', { year: each }),
    },
    disputed: { type: 'yes', is: 'true', label: t('console.floating.took.disputed') },
  })
  const { year, disputed } = filters.chosen
  const request = usePagedOperation(listParticipations, {
    params: { organisationId: organisation.id },
    query: { ...(year ? { year } : {}), ...(disputed ? { disputed } : {}) },
  })
  const columns = useParticipationColumns()
  return (
    <ListPage
      label={t('console.floating.section.participations')}
      filters={filters}
      request={request}
      empty={t(disputed ? 'console.floating.took.noneDisputed' : year ? 'console.floating.took.noneInYear' : 'console.floating.took.none')}
      columns={columns}
      idOf={(row) => row.id}
      panes={{
        id: (openId) => {
          const open = request.data?.items.find(({ id }) => id === openId)
          return (
            open && {
              title: t('console.floating.took.record'),
              body: <ParticipationPane organisation={organisation} participation={open} />,
            }
          )
        },
      }}
    >
      <p className="quiet">{t('console.floating.took.note')}</p>
    </ListPage>
  )
}

/** Tells whether a record is disputed, and the outcome. */
function describeDispute({ dispute }: Pick<Participation, 'dispute'>): Status {
  if (dispute === null) return [undefined, '—']
  if (dispute.answer === null) return ['late', translate('console.floating.took.open')]
  return ['ok', translate(`console.floating.took.outcome.${dispute.answer.outcome}`)]
}

const describeAttendance = ({ attendance }: Participation): Status => [
  attendanceTones[attendance],
  translate(participationStates.words[attendance]),
]

/** Returns the gathering kinds, or nothing if the title already names them. */
function describeKinds({ title, kinds }: Participation): string {
  const names = kinds.map((kind) => translate(segmentKinds.words[kind]))
  return names.every((name) => title.includes(name)) ? '' : names.join(' · ')
}

export function useParticipationColumns(): ListColumn<Participation>[] {
  const t = useT()
  const language = useLanguage()
  return [
    { key: 'on', title: t('console.floating.took.on'), cell: (row) => formatDate(row.on, language) },
    { key: 'name', title: t('console.floating.name'), isBold: true, cell: (row) => row.name },
    {
      key: 'title',
      title: t('console.floating.took.what'),
      cell: (row) => (
        <>
          {row.title} {describeKinds(row) !== '' && <small>{describeKinds(row)}</small>}
        </>
      ),
      value: (row) => `${row.title} ${describeKinds(row)}`.trim(),
    },
    { key: 'attendance', title: t('console.floating.took.how'), ...statusCell(describeAttendance) },
    { key: 'dispute', title: t('console.floating.took.dispute'), ...statusCell(describeDispute) },
    { key: 'host', title: t('console.floating.host'), cell: (row) => placeName(row.hostName), hideWhenNarrow: true },
    { key: 'home', title: t('console.floating.homeBranch'), cell: (row) => placeName(row.homeName), hideWhenNarrow: true },
  ]
}

function ParticipationPane({ organisation, participation }: { organisation: Organisation; participation: Participation }) {
  const t = useT()
  const language = useLanguage()
  const may = usePermission()
  const { dispute, hostId, homeId } = participation
  const canAnswer = may('write:floating') && hostId !== null && (hostId === organisation.id || homeId !== organisation.id)
  return (
    <>
      <p>
        <b>{participation.name}</b> {participation.title}
      </p>
      <DescriptionList
        facts={[
          [t('console.floating.took.on'), formatDate(participation.on, language)],
          [t('console.floating.took.kinds'), participation.kinds.map((kind) => t(segmentKinds.words[kind])).join(' · ')],
          [t('console.floating.took.how'), renderStatus(describeAttendance(participation))],
          [t('console.floating.host'), participation.hostName],
          [t('console.floating.homeBranch'), participation.homeName],
          [t('console.floating.took.recordedBy'), participation.recordedByName],
        ]}
      />
      {dispute !== null && (
        <section className="card late-edge" aria-label={t('console.floating.took.dispute')}>
          <h3>{t('console.floating.took.saysMember')}</h3>
          <p className="prose">{dispute.text}</p>
          <p className="quiet">{formatDateTime(dispute.at, language)}</p>
          {dispute.answer !== null && (
            <>
              <h3>{t('console.floating.took.answered')}</h3>
              <p>{renderStatus(describeDispute({ dispute }))}</p>
              <p className="prose">{dispute.answer.text}</p>
              <p className="quiet">
                {dispute.answer.byName} · {formatDateTime(dispute.answer.at, language)}
              </p>
            </>
          )}
        </section>
      )}
      {dispute !== null &&
        dispute.answer === null &&
        (canAnswer ? (
          <DisputeAnswerForm organisationId={organisation.id} participation={participation} />
        ) : (
          <p className="quiet">{t('console.floating.took.hostAnswers', { host: participation.hostName })}</p>
        ))}
    </>
  )
}

interface DisputeAnswerValues {
  outcome: (typeof disputeOutcomes)[number] | ''
  attendance: Attendance | ''
  text: string
}

const blank: DisputeAnswerValues = { outcome: '', attendance: '', text: '' }

function DisputeAnswerForm({ organisationId, participation }: { organisationId: string; participation: Participation }) {
  const t = useT()
  const toast = useToast()
  const draft = useDraft<DisputeAnswerValues>(`float.answer.${participation.id}`, blank)
  const answering = useAction(answerDispute)
  const { outcome, attendance, text } = draft.value
  return (
    <Form
      label={t('console.floating.took.answer')}
      draft={draft}
      fields={{
        outcome: {
          type: 'one of',
          label: t('console.floating.took.decide'),
          none: t('console.floating.choose'),
          options: disputeOutcomes,
          nameOf: (each) => t(dynamicKey(`console.floating.took.decision.${each}`)),
        },
        attendance: outcome === 'CORRECTED' && {
          type: 'one of',
          label: t('console.floating.took.correctTo'),
          none: t('console.floating.choose'),
          options: participationStates.filter((each) => each !== participation.attendance),
          nameOf: (each) => t(participationStates.words[each as Attendance]),
        },
        text: {
          type: 'text',
          label: t('console.floating.took.text'),
          hint: t('console.floating.took.textHint'),
          wide: true,
          longest: 400,
          lines: 3,
        },
      }}
      ready={text.trim() !== '' && (outcome === 'STANDS' || (outcome === 'CORRECTED' && attendance !== ''))}
      action={answering}
      onSend={() =>
        answering.run({
          params: { organisationId, participationId: participation.id },
          body: { outcome: outcome || 'STANDS', text, attendance: outcome === 'CORRECTED' ? attendance || null : null },
        })
      }
      onDone={() => toast(t('console.floating.took.answerSent', { name: participation.name }))}
      submitLabel={t('console.floating.took.send', { name: participation.name })}
    />
  )
}
