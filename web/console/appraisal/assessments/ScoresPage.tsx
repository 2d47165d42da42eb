/**
 * Progress of each session, in area order. The office sees which experts have submitted marks, but sees no marks until all have submitted.
 */
import { Suspense, useState } from 'react'
import { sessionStates } from '#contract/appraisal/assessments'
import type { ReturnsOf } from '#contract/operation'
import { goOnWithout, listProgress } from '#contract/appraisal/sessions'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { RoomRecord } from '../../../shared/core/rooms/lazy.ts'
import { PanelMarks } from '../../../shared/appraisal/assessments/sessions/Calibration.tsx'
import { PanelProgress, SessionStepLog } from '../../../shared/appraisal/assessments/sessions/parts.tsx'
import { followMilliseconds, isLive, tones } from '../../../shared/appraisal/assessments/sessions/translations.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { useUrlState } from '../../ui/urls.ts'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { QueryTable } from '../../ui/list/QueryTable.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { type SelectedAssessment, WithAssessment } from './WithAssessment.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

type Row = ReturnsOf<typeof listProgress>['items'][number]
type Expert = Row['panel'][number]

export const ScoresPage = () => <WithAssessment>{(chosen) => <SessionProgress {...chosen} />}</WithAssessment>

const hasEnded = (row: Row) => row.state !== 'WAITING' && !isLive(row)
const isCounted = ({ standing }: Expert) => standing === 'GIVEN' || standing === 'AWAITED'

function SessionProgress(chosen: SelectedAssessment) {
  const t = useT()
  const address = useUrlState()
  const request = useOperation(listProgress, { params: chosen.params }, { refetchInterval: 2 * followMilliseconds })
  const open = request.data?.items.find(({ id }) => id === address.get('session'))
  const formatSubmitted = ({ panel }: Row) =>
    `${panel.filter(({ standing }) => standing === 'GIVEN').length} / ${panel.filter(isCounted).length}`
  const stateOf = ({ state }: Row) => <StatusBadge tone={tones[state]}>{t(sessionStates.words[state])}</StatusBadge>
  const pendingNames = (row: Row) => (hasEnded(row) ? row.panel.filter(({ owes }) => owes).map(({ name }) => name) : [])
  return (
    <SplitView
      list={
        <QueryTable
          request={request}
          empty={t('sessions.office.none')}
          label={t('sessions.office.title')}
          idOf={({ id }) => id}
          openId={open?.id}
          onOpen={({ id }) => address.set({ session: id })}
          columns={[
            { key: 'unit', title: t('sessions.office.unit'), cell: ({ unitName }) => placeName(unitName) },
            {
              key: 'time',
              hideWhenNarrow: true,
              title: t('sessions.office.time'),
              cell: ({ startsAt }) => startsAt && dateTimeText(startsAt),
            },
            {
              key: 'state',
              title: t('sessions.office.state'),
              cell: stateOf,
            },
            { key: 'given', title: t('sessions.office.given'), cell: formatSubmitted },
            {
              key: 'awaited',
              hideWhenNarrow: true,
              title: t('sessions.office.awaited'),
              cell: (row) => pendingNames(row).join(t('sessions.and')),
            },
          ]}
        />
      }
      record={open ? { key: open.id, title: placeName(open.unitName), wide: true, body: <SessionDetail {...chosen} row={open} /> } : null}
      onClose={() => address.set({ session: undefined })}
    />
  )
}

function SessionDetail({ assessment, params, row }: SelectedAssessment & { row: Row }) {
  const t = useT()
  const { id: sessionId, state, panel, steps, calibration, heldSeconds, minutes } = row
  const isAwaited = ({ owes, chairs, standing, missed }: Expert) =>
    !missed && (state === 'CALIBRATING' ? owes || (chairs && standing === 'GIVEN') : state === 'SCORING' && owes)
  return (
    <div className="session">
      {hasEnded(row) && <p className="quiet">{t('sessions.clock.held', { held: Math.floor(heldSeconds / 60), minutes })}</p>}
      <PanelProgress
        panel={panel}
        renderAct={(expert) => isAwaited(expert) && <SkipExpertForm params={{ ...params, sessionId }} expert={expert} />}
      />
      {calibration === null ? (
        <p className="quiet">{t('sessions.office.blind')}</p>
      ) : (
        <PanelMarks calibration={calibration} indicators={assessment.scheme.indicators} panel={panel} />
      )}
      <SessionStepLog steps={steps} />
      <Suspense>{hasEnded(row) && <RoomRecord roomId={sessionId} />}</Suspense>
    </div>
  )
}

function SkipExpertForm({
  params,
  expert: { accountId, name, standing },
}: {
  params: SelectedAssessment['params'] & { sessionId: string }
  expert: Expert
}) {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  const draft = useDraft(`skipExpert.${params.sessionId}.${accountId}`, { reason: '' })
  const skipping = useAction(goOnWithout)
  if (!isOpen)
    return (
      <button type="button" className="text" onClick={() => setOpen(true)}>
        {t('sessions.office.goOn')}
        <span className="unseen"> {name}</span>
      </button>
    )
  return (
    <Form
      className="inset"
      layout="compact"
      draft={draft}
      fields={{
        reason: {
          type: 'text',
          label: t('sessions.office.why', { name }),
          hint: t(standing === 'GIVEN' ? 'sessions.office.stillCounts' : 'sessions.office.lateNot'),
          longest: 200,
          wide: true,
        },
      }}
      action={skipping}
      submitLabel={t('sessions.office.goOnSure')}
      onSend={({ reason }) => skipping.run({ params, body: { accountId, reason } })}
      onLeave={() => setOpen(false)}
    />
  )
}
