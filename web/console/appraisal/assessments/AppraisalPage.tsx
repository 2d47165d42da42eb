/** Appraisal of secretaries (述职评议): the plan, the secretaries' reports, and the button that starts the next stage. */
import { Button } from 'antd'
import { type ReactNode, useState } from 'react'
import type { z } from 'zod'
import {
  type Appraisal,
  appraisalStates,
  type BandVotes,
  getAppraisal,
  moveAppraisal,
  putAppraisal,
  putComment,
} from '#contract/appraisal/appraisals'
import { bands } from '#contract/appraisal/assessments'
import { ReportFacts, AppraisalVotes } from '../../../shared/appraisal/assessments/appraisal/parts.tsx'
import { formatDate } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { DayField } from '../../ui/field/DayField.tsx'
import { Field } from '../../ui/field/Field.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { LongText } from '../../ui/field/LongText.tsx'
import { NumberField } from '../../ui/field/NumberField.tsx'
import { type Person, PersonField } from '../../ui/field/PersonField.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SplitView } from '../../ui/list/SplitView.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { type SelectedAssessment, WithAssessment } from './WithAssessment.tsx'
import { useFormValues } from '../../../shared/questions.ts'
import { EditConflict } from '../../../shared/form/EditConflict.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

type AppraisalData = z.output<typeof Appraisal>
type Report = AppraisalData['reports'][number]
type Band = (typeof bands)[number]
type PaperVotes = Record<string, z.output<typeof BandVotes>>
interface Props {
  params: SelectedAssessment['params']
  held: AppraisalData
}

const pollMilliseconds = 5000
const noVotes = { GOOD: 0, FAIRLY_GOOD: 0, AVERAGE: 0, POOR: 0 }

export const AppraisalPage = () => <WithAssessment>{({ params }) => <AppraisalLoader params={params} />}</WithAssessment>

function AppraisalLoader({ params }: Pick<Props, 'params'>) {
  const request = useOperation(getAppraisal, { params }, { refetchInterval: pollMilliseconds })
  return (
    <QueryBoundary request={request}>
      {({ appraisal }) => (appraisal ? <AppraisalProgress params={params} held={appraisal} /> : <PlanForm params={params} />)}
    </QueryBoundary>
  )
}

function PlanForm({ params, held, onDone }: Pick<Props, 'params'> & { held?: AppraisalData; onDone?: () => void }) {
  const t = useT()
  const language = useLanguage()
  const edit = useFormValues({
    focus: held?.focus ?? '',
    meetsOn: held?.meetsOn ?? null,
    voters: (held?.voters ?? []).map(({ id, name }): Person => ({ id, name })),
    version: held?.version,
  })
  const { focus, meetsOn, voters, version } = edit.value
  const setVoters = (next: Person[]) => edit.change({ voters: next })
  const { run, busy, problem } = useAction(putAppraisal)
  const body = { focus, meetsOn: meetsOn ?? '', voterIds: voters.map(({ id }) => id), version }
  return (
    <section className="card stack appraisal-plan">
      <p className="quiet">{t('appraisal.about')}</p>
      <Field label={t('appraisal.meetsOn')} error={problem?.of('body.meetsOn')}>
        <DayField value={meetsOn} onDay={(day) => edit.change({ meetsOn: day })} />
      </Field>
      <Field label={t('appraisal.focus')} error={problem?.of('body.focus')}>
        <LongText value={focus} onText={(text) => edit.change({ focus: text })} maxLength={500} />
      </Field>
      <Field label={t('appraisal.voters')} hint={t('appraisal.votersHint')}>
        <PersonField
          organisationId={params.organisationId}
          value={null}
          onPerson={(person) => person && setVoters([...voters.filter(({ id }) => id !== person.id), person])}
        />
      </Field>
      <div className="appraisal-voters">
        {voters.map(({ id, name }) => (
          <Button
            key={id}
            size="small"
            aria-label={t('appraisal.remove', { name })}
            onClick={() => setVoters(voters.filter((each) => each.id !== id))}
          >
            {name} ×
          </Button>
        ))}
      </div>
      <EditConflict
        edit={edit}
        problem={problem}
        labels={{
          meetsOn: { label: t('appraisal.meetsOn'), format: (day) => (day === null ? '' : formatDate(day, language)) },
          focus: t('appraisal.focus'),
          voters: t('appraisal.voters'),
        }}
      >
        <FormError problem={problem} except={['body.meetsOn', 'body.focus']} />
      </EditConflict>
      <div className="buttons">
        <Button type="primary" loading={busy} onClick={() => void run({ params, body }).then(onDone, () => {})}>
          {t(held ? 'appraisal.save' : 'appraisal.call')}
        </Button>
        {onDone && <Button onClick={onDone}>{t('appraisal.back')}</Button>}
      </div>
    </section>
  )
}

function AppraisalProgress({ params, held }: Props) {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const [planning, setPlanning] = useState(false)
  const [paper, setPaper] = useState<PaperVotes>()
  const { state, reports, voters, tokens, ballots, without } = held
  if (planning) return <PlanForm params={params} held={held} onDone={() => setPlanning(false)} />
  const open = reports.find(({ memberId }) => memberId === address.get('secretary'))
  const writtenBadge = (text: string) => (
    <StatusBadge tone={text === '' ? 'calm' : 'ok'}>{t(text === '' ? 'appraisal.unwritten' : 'appraisal.written')}</StatusBadge>
  )
  const tally = (band: Band, { memberId, name, votes }: Report) =>
    state === 'DURING' ? (
      <NumberField
        aria-label={`${name} ${t(bands.words[band])}`}
        min={0}
        precision={0}
        controls={false}
        size="small"
        value={paper?.[memberId]?.[band] ?? null}
        onChange={(count) => setPaper({ ...paper, [memberId]: { ...noVotes, ...paper?.[memberId], [band]: count ?? 0 } })}
      />
    ) : (
      (votes?.[band] ?? '—')
    )
  const tallies = bands.map((band) => ({
    key: band,
    title: t(bands.words[band]),
    number: true,
    cell: (report: Report) => tally(band, report),
  }))
  const columns: Column<Report>[] = [
    { key: 'unit', title: t('appraisal.unit'), cell: ({ unitName }) => placeName(unitName) },
    { key: 'name', title: t('appraisal.secretary'), cell: ({ name }) => name },
    state === 'BEFORE'
      ? { key: 'words', title: t('appraisal.words'), cell: ({ words }) => writtenBadge(words) }
      : { key: 'comment', title: t('appraisal.comment'), cell: ({ comment }) => writtenBadge(comment) },
    ...(state === 'BEFORE' || (state === 'DURING' && paper === undefined) ? [] : tallies),
    ...(state === 'AFTER' || state === 'TOLD'
      ? [{ key: 'band', title: t('appraisal.band'), cell: ({ band }: Report) => (band === null ? '—' : t(bands.words[band])) }]
      : []),
  ]
  const onPaper = voters.filter(({ hasAccount }) => !hasAccount).map(({ name }) => name)
  return (
    <SplitView
      list={
        <section className="stack">
          <ol className="appraisal-steps">
            {appraisalStates.map((each) => (
              <li key={each} aria-current={each === state ? 'step' : undefined}>
                {t(appraisalStates.words[each])}
              </li>
            ))}
          </ol>
          <p>
            {t('appraisal.plan', { day: formatDate(held.meetsOn, language), reports: reports.length, voters: voters.length })}
            {state === 'DURING' && t('appraisal.inBoxNow', { tokens, ballots: ballots ?? '?' })}
          </p>
          {without.length > 0 && <p className="note">{t('appraisal.without', { names: without.join(', ') })}</p>}
          {onPaper.length > 0 && ['BEFORE', 'DURING'].includes(state) && (
            <p className="note">{t('appraisal.onPaper', { names: onPaper.join(', ') })}</p>
          )}
          <NextStageButton params={params} held={held} paper={paper ?? {}}>
            {state === 'BEFORE' && <Button onClick={() => setPlanning(true)}>{t('appraisal.change')}</Button>}
            {state === 'DURING' && paper === undefined && <Button onClick={() => setPaper({})}>{t('appraisal.enterPaper')}</Button>}
          </NextStageButton>
          <DataTable
            label={t('appraisal.title')}
            columns={columns}
            rows={reports}
            idOf={({ memberId }) => memberId}
            openId={open?.memberId}
            onOpen={({ memberId }) => address.set({ secretary: memberId })}
          />
        </section>
      }
      record={
        open
          ? {
              key: `${open.memberId} ${state}`,
              title: `${open.name} · ${placeName(open.unitName)}`,
              body: <ReportDetail params={params} held={held} report={open} />,
            }
          : null
      }
      onClose={() => address.set({ secretary: undefined })}
    />
  )
}

function NextStageButton({ params, held: { state }, paper, children }: Props & { paper: PaperVotes; children: ReactNode }) {
  const t = useT()
  const [confirming, setConfirming] = useState<'step' | 'withoutPhones'>()
  const { run, busy, problem } = useAction(moveAppraisal)
  if (state === 'TOLD') return null
  const to = ({ BEFORE: 'DURING', DURING: 'AFTER', AFTER: 'TOLD' } as const)[state]
  const actionKey = confirming === 'withoutPhones' ? confirming : to
  const body = {
    to,
    paper: Object.entries(paper).map(([memberId, votes]) => ({ memberId, votes })),
    withoutPhones: confirming === 'withoutPhones',
  }

  function submit() {
    setConfirming(undefined)
    run({ params, body }).catch(() => {})
  }

  if (confirming !== undefined)
    return (
      <ConfirmPanel
        label={t(`appraisal.to.${actionKey}`)}
        submitLabel={t(`appraisal.to.${actionKey}`)}
        cancelLabel={t('appraisal.back')}
        busy={busy}
        onConfirm={submit}
        onCancel={() => setConfirming(undefined)}
      >
        <p>{t(`appraisal.follows.${actionKey}`)}</p>
      </ConfirmPanel>
    )
  return (
    <>
      <FormError problem={problem} />
      <div className="buttons">
        <Button type="primary" loading={busy} onClick={() => setConfirming('step')}>
          {t(`appraisal.to.${to}`)}
        </Button>
        {['TOO_FEW_BALLOTS', 'BALLOTS_FORGED'].includes(problem?.code ?? '') && (
          <Button onClick={() => setConfirming('withoutPhones')}>{t('appraisal.to.withoutPhones')}</Button>
        )}
        {children}
      </div>
    </>
  )
}

function ReportDetail({ params, held: { state }, report }: Props & { report: Report }) {
  const t = useT()
  const draft = useDraft(`appraisal.${params.assessmentId}.${report.memberId}.${state}`, {
    remark: report.remark,
    comment: report.comment,
    band: report.band,
    version: report.version,
  })
  const { run, busy, problem } = useAction(putComment)
  const { remark, comment, band, version } = draft.value
  const name = state === 'BEFORE' ? 'remark' : 'comment'
  const save = () => run({ params: { ...params, secretaryId: report.memberId }, body: { remark, comment, band, version } })
  return (
    <div className="stack">
      <p className="appraisal-words">{report.words || t(state === 'BEFORE' ? 'appraisal.unwritten' : 'appraisal.spoken')}</p>
      <ReportFacts facts={report.facts} open />
      {(state === 'AFTER' || state === 'TOLD') && <AppraisalVotes votes={report.votes} />}
      {state === 'TOLD' ? (
        <p className="appraisal-words">{comment}</p>
      ) : (
        <>
          <Field label={t(`appraisal.${name}`)} error={problem?.of(`body.${name}`)}>
            <LongText value={name === 'remark' ? remark : comment} lines={4} onText={(text) => draft.change({ [name]: text })} />
          </Field>
          {state === 'AFTER' && (
            <Field label={t('appraisal.band')}>
              <NativeSelect
                value={band ?? ''}
                none="—"
                options={bands}
                nameOf={(each) => t(bands.words[each])}
                onChoose={(each) => draft.change({ band: each ?? null })}
              />
            </Field>
          )}
          <EditConflict
            edit={draft}
            problem={problem}
            labels={{
              remark: t('appraisal.remark'),
              comment: t('appraisal.comment'),
              band: { label: t('appraisal.band'), format: (each) => (each === null ? '' : t(bands.words[each])) },
            }}
          >
            <FormError problem={problem} except={[`body.${name}`]} />
          </EditConflict>
          <div className="buttons">
            <Button
              type="primary"
              loading={busy}
              disabled={!draft.changed}
              onClick={() =>
                void save().then(
                  () => draft.clear(),
                  () => {},
                )
              }
            >
              {t('appraisal.save')}
            </Button>
          </div>
        </>
      )}
    </div>
  )
}
