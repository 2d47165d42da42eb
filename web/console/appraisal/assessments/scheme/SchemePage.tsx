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
import { Meter } from '../../../../shared/appraisal/assessments/assessed/Meter.tsx'
import { call } from '../../../../shared/client.ts'
import { newId } from '../../../../shared/device.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction, useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Choice } from '../../../ui/field/Choice.tsx'
import { type Draft, useDraft } from '../../../ui/field/draft.ts'
import { FormError } from '../../../ui/field/Field.tsx'
import { useSaveKey } from '../../../ui/field/first.ts'
import { useToday } from '../../../ui/field/today.ts'
import { useAddress } from '../../../ui/address.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Links } from '../../../ui/Links.tsx'
import { useUndo } from '../../../ui/undo.tsx'
import { type Chosen, WithAssessment } from '../Chosen.tsx'
import { type Typed, useFaults, type Work } from './edit.ts'
import { Editor } from './Editor.tsx'
import { Comments, Editions, Units } from './parts.tsx'
import { Simulated } from './Simulated.tsx'
import './scheme.css'

const parts = ['indicators', 'units', 'simulation', 'comments', 'editions'] as const

/** Creates a draft assessment. The form starts expanded if the current year has none. */
function Begin() {
  const [t, address] = [useT(), useAddress()]
  const organisationId = useSession().post?.organisationId ?? ''
  const items = useOperation(listAssessments, { params: { organisationId } }).data?.items ?? []
  const now = Number(useToday().slice(0, 4))
  const free = [now, now + 1, now - 1].filter((each) => items.every(({ year }) => year !== each))
  const [wanted, setWanted] = useState<number>()
  const { run, busy, problem } = useAction(draftAssessment)
  const year = free.find((each) => each === (wanted ?? now))
  if (free.length === 0) return null
  if (year === undefined) return <Button onClick={() => setWanted(free[0])}>{t('schemes.begin.another')}</Button>
  const hasFormer = items.some((each) => each.year < year && each.state !== 'DRAFT' && each.state !== 'CONSULTING')
  const begin = (from: 'FORMER' | 'STANDARD') =>
    void run({ params: { organisationId, assessmentId: newId() }, body: { year, from } }).then(
      ({ assessment }) => address.set({ assessment: assessment.id, part: undefined }),
      () => {},
    )
  return (
    <div className="buttons">
      <Choice
        aria-label={t('schemes.begin.which')}
        value={String(year)}
        options={free.map(String)}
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
  work: Work
  params: Chosen['params']
}

const steps = { SIMULATE: simulateScheme, CONSULT: consultOnScheme, PUBLISH: publishScheme }

function Next({ work: { next, edition, assessment }, params }: Props) {
  const [t, address] = [useT(), useAddress()]
  const { run, busy, problem } = useAsyncAction((step: keyof typeof steps) => call(steps[step], { params, body: { edition } }))
  const step = next?.step
  const show = (part: (typeof parts)[number]) => address.set({ part })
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
function Unsaved({ work, draft, save }: { work: Work; draft: Draft<Typed>; save: ReturnType<typeof useSave> }) {
  const [t, tell] = [useT(), useUndo()]
  const [{ value }, [newest]] = [draft, work.editions]
  const said = work.assessment.state === 'DRAFT' ? 'draft' : work.assessment.state === 'PUBLISHED' ? 'published' : 'seen'
  return (
    <div className="card scheme-next wait-edge">
      <div className="apart">
        <p role="status">{value.edition === work.edition ? t(`schemes.unsaved.${said}`) : t('schemes.unsaved.newer', { ...newest })}</p>
        <div className="buttons">
          <Button type="primary" loading={save.busy} onClick={save.run}>
            {t('schemes.unsaved.save', { number: work.edition + 1 })}
          </Button>
          <Button
            onClick={() => {
              draft.clear()
              tell(t('console.draft.dropped'), () => draft.set(value))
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

function useSave({ work, params }: Props, draft: Draft<Typed>) {
  const { run, busy, problem } = useAction(putScheme)
  const sent = draft.value
  const save = () =>
    void run({ params, body: { ...sent, edition: work.edition } }).then(
      () => draft.clear(sent),
      () => {},
    )
  return { run: save, busy, problem }
}

function Scheme({ work, params }: Props) {
  const [t, address] = [useT(), useAddress()]
  const { assessment, edition, units, comments } = work
  const { title, scheme, state } = assessment
  const isLocked = state === 'BEGUN' || state === 'CLOSED'
  const unitIds = units.filter(({ isChosen }) => isChosen).map(({ id }) => id)
  const draft = useDraft<Typed>(`scheme.${assessment.id}`, { title, scheme, unitIds, edition })
  const faults = useFaults(params, draft.value.scheme, draft.changed ? undefined : work.faults)
  const save = useSave({ work, params }, draft)
  const whole = useRef<HTMLDivElement>(null)
  useSaveKey(whole, save.run)
  const waiting = comments.filter(({ text, answer }) => text !== null && answer === null).length
  const part = parts.find((each) => each === address.get('part')) ?? 'indicators'
  const links = parts.map((key) => ({
    key,
    href: `/scheme?assessment=${assessment.id}&part=${key}`,
    name: `${t(`schemes.parts.${key}`)}${key === 'comments' && waiting > 0 ? ` (${waiting})` : ''}`,
    current: key === part,
  }))
  const reopen = (was: Partial<Typed>) => {
    draft.change(was)
    address.set({ part: 'indicators' })
  }
  return (
    <div className="stack" ref={whole}>
      {draft.changed ? <Unsaved work={work} draft={draft} save={save} /> : <Next work={work} params={params} />}
      <div className="apart">
        <Links className="views" label={t('schemes.parts.label')} links={links} />
        <span className="quiet">{t('schemes.editions.number', { number: edition })}</span>
      </div>
      {part === 'indicators' && (
        <Editor scheme={draft.value.scheme} faults={faults} isLocked={isLocked} onChange={(typed) => draft.change({ scheme: typed })} />
      )}
      {part === 'units' && <Units work={work} draft={draft} isLocked={isLocked} />}
      {part === 'simulation' && <Simulated work={work} params={params} />}
      {part === 'comments' && <Comments work={work} params={params} />}
      {part === 'editions' && <Editions work={work} params={params} onOpen={isLocked ? undefined : reopen} />}
      <Meter meter={work.meter} />
    </div>
  )
}

function Loaded({ params }: Chosen) {
  // Poll, because comments may arrive or a colleague may save while the page is open.
  const request = useOperation(getScheme, { params }, { refetchInterval: 10_000 })
  return <QueryBoundary asked={request}>{(work) => <Scheme work={work} params={params} />}</QueryBoundary>
}

export function SchemePage() {
  return (
    <WithAssessment
      first={<Begin />}
      tools={
        <div className="toolbar-end">
          <Begin />
        </div>
      }
    >
      {(chosen) => <Loaded {...chosen} />}
    </WithAssessment>
  )
}
