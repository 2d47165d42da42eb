import { Button, Input } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import {
  admittedStates,
  decideEnrolments,
  enrolmentActions,
  getClass,
  type Learner,
  putClassSettings,
  substituteLearner,
} from '#contract/education/classes'
import { call } from '../../../shared/client.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { type Person, PersonField } from '../../ui/field/PersonField.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { workPath } from '../../ui/urls.ts'
import { AddLearners } from './AddLearners.tsx'
import { useBatch, useSelection } from './batch.tsx'
import type { ClassTabProps } from './classProps.ts'
import { PaperButtons } from './PaperButtons.tsx'
import { QuotaFields, toQuotas, formatQuotas } from './QuotaFields.tsx'

export function LearnersTab({ params, detail, heading }: ClassTabProps): ReactElement {
  const t = useT()
  const request = useOperation(getClass, { params })
  const { learners, isOrganiser, quotas } = detail
  const selection = useSelection(learners)
  const batch = useBatch()
  const [reason, setReason] = useState('')
  const decide = (action: (typeof enrolmentActions)[number]) =>
    void batch
      .run(selection.selected, (memberIds) => call(decideEnrolments, { params, body: { memberIds, action, reason } }))
      .then(selection.clear)
  return (
    <ListPage<Learner, 'learner' | 'new' | 'settings'>
      above={heading}
      label={t('classes.tabs.learners')}
      request={{ ...request, data: { items: learners } }}
      empty={t('classes.learners.empty')}
      idOf={(row) => row.caseId}
      columns={[
        ...(isOrganiser ? [selection.column] : []),
        { key: 'name', title: t('classes.name'), namesRow: true, isBold: true, cell: (row) => row.name },
        { key: 'unit', title: t('classes.unit'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
        {
          key: 'state',
          title: t('classes.state'),
          cell: (row) => t(row.stateName),
          tone: (row) => (admittedStates.includes(row.state) ? 'ok' : 'wait'),
        },
      ]}
      renderActions={(open) =>
        isOrganiser && (
          <>
            <Button onClick={() => open('settings', 'yes')}>{t('classes.settings.title')}</Button>
            <PaperButtons params={params} kinds={['ROSTER', 'NAME_CARDS']} />
          </>
        )
      }
      adds={detail.state === 'ANNOUNCED' && { words: t('classes.learners.add') }}
      panes={{
        learner(caseId, open) {
          const learner = learners.find((each) => each.caseId === caseId)
          return (
            learner && {
              title: learner.name,
              body: <LearnerRecord params={params} learner={learner} isOrganiser={isOrganiser} onDone={() => open()} />,
            }
          )
        },
        new: () => ({ title: t('classes.learners.add'), wide: true, body: <AddLearners params={params} detail={detail} /> }),
        settings: (_id, open) => ({
          title: t('classes.settings.title'),
          body: <SettingsForm params={params} detail={detail} onClose={() => open()} />,
        }),
      }}
    >
      {quotas.length > 0 && <p className="quiet note">{quotas.map((quota) => t('classes.settings.taken', quota)).join(' · ')}</p>}
      {selection.selected.length > 0 && (
        <div className="line">
          <Input
            aria-label={t('classes.learners.removalReason')}
            placeholder={t('classes.learners.removalReason')}
            maxLength={200}
            value={reason}
            onChange={({ target }) => setReason(target.value)}
          />
          {enrolmentActions.map((action) => (
            <Button key={action} disabled={batch.busy || (action === 'REMOVE' && reason.trim() === '')} onClick={() => decide(action)}>
              {t(enrolmentActions.words[action])}
            </Button>
          ))}
        </div>
      )}
      {batch.report}
    </ListPage>
  )
}

interface LearnerRecordProps extends Pick<ClassTabProps, 'params'> {
  learner: Learner
  isOrganiser: boolean
  onDone: () => void
}

function LearnerRecord({ params, learner, isOrganiser, onDone }: LearnerRecordProps): ReactElement {
  const t = useT()
  const saving = useAction(substituteLearner)
  const draft = useDraft(`substitute.${learner.caseId}`, { person: null as Person | null, reason: '' })
  const field = (
    <PersonField organisationId={params.organisationId} value={draft.value.person} onPerson={(person) => draft.change({ person })} />
  )
  return (
    <div className="stack">
      <p>{`${learner.organisationName} · ${t(learner.stateName)}`}</p>
      <Link href={`${workPath('education', 'enrolment')}&case=${learner.caseId}`}>{t('classes.learners.showCase')}</Link>
      {isOrganiser && learner.state === 'PLACED' && (
        <Form
          draft={draft}
          fields={{
            person: { type: 'own', label: t('classes.learners.substituteName'), field, wide: true },
            reason: { type: 'text', label: t('classes.reason'), longest: 200, wide: true },
          }}
          ready={draft.value.person !== null}
          action={saving}
          onSend={({ person, reason }) =>
            saving.run({ params, body: { memberId: learner.memberId, substituteId: person?.id ?? '', reason } })
          }
          onDone={onDone}
          submitLabel={t('classes.learners.substitute')}
        />
      )}
    </div>
  )
}

function SettingsForm({ params, detail, onClose }: Omit<ClassTabProps, 'heading'> & { onClose: () => void }): ReactElement {
  const t = useT()
  const saving = useAction(putClassSettings)
  const { minAttendancePercent, version } = detail
  const draft = useDraft(`class-settings.${detail.id}`, {
    minAttendancePercent,
    version,
    quotas: detail.quotas.map(({ taken: _taken, ...quota }) => quota),
  })
  return (
    <Form
      draft={draft}
      fields={{ minAttendancePercent: { type: 'count', label: t('classes.settings.attendance'), most: 100, wide: true } }}
      conflictLabels={{ quotas: { label: t('classes.settings.quotas'), format: formatQuotas } }}
      action={saving}
      onSend={(values) => saving.run({ params, body: { ...values, quotas: toQuotas(values.quotas) } })}
      onDone={onClose}
      onLeave={onClose}
      submitLabel={t('classes.save')}
    >
      <QuotaFields quotas={draft.value.quotas} onChange={(quotas) => draft.change({ quotas })} />
    </Form>
  )
}
