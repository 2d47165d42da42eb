/** Assessment scheme (考核方案): the next step with its button, then tabs for indicators, units, simulation, comments and versions. */
import { Button } from 'antd'
import { useRef, useState } from 'react'
import { listAssessments } from '#contract/appraisal/assessments'
import {
  consultOnScheme,
  draftAssessment,
  getScheme,
  publishScheme,
  putScheme,
  schemeSources,
  schemeSteps,
  simulateScheme,
} from '#contract/appraisal/schemes'
import { reportingYear } from '#rules'
import { DuplicateEntryMeter } from '../../../../shared/appraisal/assessments/assessed/DuplicateEntryMeter.tsx'
import { call } from '../../../../shared/client.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'
import { type Draft, useDraft } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useSaveKey } from '../../../../shared/form/useSaveKey.ts'
import { useToday } from '../../../ui/field/today.ts'
import { useUrlState } from '../../../ui/urls.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { TabLinks } from '../../../ui/TabLinks.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { type SelectedAssessment, WithAssessment } from '../WithAssessment.tsx'
import { type SchemeInput, useSchemeFaults, type SchemeDetail } from './edit.ts'
import { SchemeEditor } from './SchemeEditor.tsx'
import { CommentsTab, EditionsTab, UnitsTab } from './tabs.tsx'
import { SimulationResults } from './SimulationResults.tsx'
import { requestId } from '../../../../shared/requestId.ts'
import './scheme.css'

const tabs = ['indicators', 'units', 'simulation', 'comments', 'editions'] as const

/** Creates a draft assessment. The form starts expanded if the current year, or until March the last one, has none. */
function NewAssessmentForm() {
  const [t, address] = [useT(), useUrlState()]
  const organisationId = useSession().post?.organisationId ?? ''
  const items = useOperation(listAssessments, { params: { organisationId } }).data?.items ?? []
  const today = useToday()
  const now = Number(today.slice(0, 4))
  const availableYears = [now, now + 1, now - 1].filter((each) => items.every(({ year }) => year !== each))
  const proposed = availableYears.includes(reportingYear(today)) ? reportingYear(today) : now
  const [wanted, setWanted] = useState<number>()
  const { run, busy, problem } = useAction(draftAssessment)
  const year = availableYears.find((each) => each === (wanted ?? proposed))
  if (availableYears.length === 0) return null
  if (year === undefined) return <Button onClick={() => setWanted(availableYears[0])}>{t('schemes.begin.another')}</Button>
  const hasFormer = items.some((each) => each.year < year && each.state !== 'DRAFT' && each.state !== 'CONSULTING')
  const begin = (from: 'FORMER' | 'STANDARD') =>
    void run({ params: { organisationId, assessmentId: requestId('scheme', organisationId, year, from) }, body: { year, from } }).then(
      ({ assessment }) => address.set({ assessment: assessment.id, part: undefined }),
      () => {},
    )
  return (
    <div className="buttons">
      <NativeSelect
        aria-label={t('schemes.begin.which')}
        value={String(year)}
        options={availableYears.map(String)}
        nameOf={(each) => t('schemes.begin.year', { year: each })}
        onChoose={(each) => setWanted(Number(each))}
      />
      {hasFormer && (
        <Button type="primary" disabled={busy} onClick={() => begin('FORMER')}>
          {t(schemeSources.words.FORMER)}
        </Button>
      )}
      <Button type={hasFormer ? 'default' : 'primary'} disabled={busy} onClick={() => begin('STANDARD')}>
        {t(schemeSources.words.STANDARD)}
      </Button>
      <FormError problem={problem} />
    </div>
  )
}

interface Props {
  work: SchemeDetail
  params: SelectedAssessment['params']
}

const steps = { SIMULATE: simulateScheme, CONSULT: consultOnScheme, PUBLISH: publishScheme }

function NextStep({ work: { next, edition, assessment }, params }: Props) {
  const [t, address] = [useT(), useUrlState()]
  const { run, busy, problem } = useAsyncAction((step: keyof typeof steps) => call(steps[step], { params, body: { edition } }))
  const step = next?.step
  const show = (part: (typeof tabs)[number]) => address.set({ part })
  return (
    <div className="card scheme-next">
      <div className="apart">
        <p role="status" className={step === 'MEND' ? 'late' : undefined}>
          {next === null ? t(assessment.state === 'PUBLISHED' ? 'schemes.next.published' : 'schemes.next.locked') : t(next.says)}
        </p>
        {(step === 'SIMULATE' || step === 'CONSULT' || step === 'PUBLISH') && (
          <Button
            type="primary"
            loading={busy}
            onClick={() =>
              void run(step).then(
                () => step !== 'PUBLISH' && show(step === 'SIMULATE' ? 'simulation' : 'comments'),
                () => {},
              )
            }
          >
            {t(schemeSteps.words[step])}
          </Button>
        )}
      </div>
      <FormError problem={problem} />
    </div>
  )
}

/** Offers to save or discard changes. Warns if another user has saved a newer version, which stays in the version history. */
function UnsavedChanges({ work, draft, save }: { work: SchemeDetail; draft: Draft<SchemeInput>; save: ReturnType<typeof useSave> }) {
  const [t, toast] = [useT(), useToast()]
  const [{ value }, [newest]] = [draft, work.editions]
  const messageKey = work.assessment.state === 'DRAFT' ? 'draft' : work.assessment.state === 'PUBLISHED' ? 'published' : 'seen'
  return (
    <div className="card scheme-next wait-edge">
      <div className="apart">
        <p role="status">
          {value.edition === work.edition ? t(`schemes.unsaved.${messageKey}`) : t('schemes.unsaved.newer', { ...newest })}
        </p>
        <div className="buttons">
          <Button type="primary" loading={save.busy} onClick={save.run}>
            {t('schemes.unsaved.save', { number: work.edition + 1 })}
          </Button>
          <Button
            onClick={() => {
              draft.clear()
              toast(t('console.draft.dropped'), () => draft.set(value))
            }}
          >
            {t('schemes.unsaved.drop')}
          </Button>
        </div>
      </div>
      <FormError problem={save.problem} />
    </div>
  )
}

function useSave({ work, params }: Props, draft: Draft<SchemeInput>) {
  const { run, busy, problem } = useAction(putScheme)
  const sent = draft.value
  const save = () =>
    void run({ params, body: { ...sent, edition: work.edition } }).then(
      () => draft.clear(sent),
      () => {},
    )
  return { run: save, busy, problem }
}

function SchemeTabs({ work, params }: Props) {
  const [t, address] = [useT(), useUrlState()]
  const { assessment, edition, units, comments } = work
  const { title, scheme, state } = assessment
  const isLocked = state === 'BEGUN' || state === 'CLOSED'
  const unitIds = units.filter(({ isChosen }) => isChosen).map(({ id }) => id)
  const draft = useDraft<SchemeInput>(`scheme.${assessment.id}`, { title, scheme, unitIds, edition })
  const faults = useSchemeFaults(params, draft.value.scheme, draft.changed ? undefined : work.faults)
  const save = useSave({ work, params }, draft)
  const rootRef = useRef<HTMLDivElement>(null)
  useSaveKey(rootRef, save.run)
  const waiting = comments.filter(({ text, answer }) => text !== null && answer === null).length
  const part = tabs.find((each) => each === address.get('part')) ?? 'indicators'
  const links = tabs.map((key) => ({
    key,
    href: `/scheme?assessment=${assessment.id}&part=${key}`,
    name: `${t(`schemes.parts.${key}`)}${key === 'comments' && waiting > 0 ? ` (${waiting})` : ''}`,
    current: key === part,
  }))
  const reopen = (earlier: Partial<SchemeInput>) => {
    draft.change(earlier)
    address.set({ part: 'indicators' })
  }
  return (
    <div className="stack" ref={rootRef}>
      {draft.changed ? <UnsavedChanges work={work} draft={draft} save={save} /> : <NextStep work={work} params={params} />}
      <div className="apart">
        <TabLinks label={t('schemes.parts.label')} links={links} />
        <span className="quiet">{t('schemes.editions.number', { number: edition })}</span>
      </div>
      {part === 'indicators' && (
        <SchemeEditor
          scheme={draft.value.scheme}
          faults={faults}
          isLocked={isLocked}
          onChange={(typed) => draft.change({ scheme: typed })}
        />
      )}
      {part === 'units' && <UnitsTab detail={work} draft={draft} isLocked={isLocked} />}
      {part === 'simulation' && <SimulationResults work={work} params={params} />}
      {part === 'comments' && <CommentsTab detail={work} params={params} />}
      {part === 'editions' && <EditionsTab detail={work} params={params} onOpen={isLocked ? undefined : reopen} />}
      <DuplicateEntryMeter meter={work.meter} />
    </div>
  )
}

function SchemeLoader({ params }: SelectedAssessment) {
  // Poll, because comments may arrive or a colleague may save while the page is open.
  const request = useOperation(getScheme, { params }, { refetchInterval: 10_000 })
  return <QueryBoundary request={request}>{(work) => <SchemeTabs work={work} params={params} />}</QueryBoundary>
}

export function SchemePage() {
  return (
    <WithAssessment
      first={<NewAssessmentForm />}
      tools={
        <div className="toolbar-end">
          <NewAssessmentForm />
        </div>
      }
    >
      {(chosen) => <SchemeLoader {...chosen} />}
    </WithAssessment>
  )
}
