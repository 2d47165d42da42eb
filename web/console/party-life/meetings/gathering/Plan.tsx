/** Form for planning (安排) a gathering: kinds, place, time and agenda. Input is stored as a draft until Ctrl-Enter saves it. */
import { Button } from 'antd'
import { useEffect, useRef, useState } from 'react'
import { useLocation } from 'wouter'
import { gatheringModes, putGathering, segmentKinds } from '#contract/party-life/meetings'
import { same } from '#contract/portal/merge'
import { getOrganisation } from '#contract/directory/organisations'
import { isCommittee } from '#contract/roles'
import { planned } from '#contract/portal/sync'
import { dayOf } from '../../../../shared/dates.ts'
import { type Gathering, useReadAgain, useStep } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT, translate } from '../../../../shared/i18n.ts'
import { type Kind, newPlan, type Planned, type Planning, planOf, usePlanning } from '../../../../shared/party-life/meetings/plan.ts'
import { nameIn } from '../../../../shared/questions.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useDraft } from '../../../ui/field/draft.ts'
import { FormError } from '../../../ui/field/Field.tsx'
import { useSaveKey } from '../../../ui/field/first.ts'
import { pathToGathering } from '../../../ui/address.ts'
import { useUndo } from '../../../ui/undo.tsx'
import { AgendaFields } from './AgendaFields.tsx'
import { PlanFields } from './PlanFields.tsx'
import { SameMonth } from './SameMonth.tsx'
import { type Lines, Stale } from './Stale.tsx'

interface NewPlanProps {
  selectedId: string
  branchId: string
  /** Initial values suggested by the previous page. */
  day: string | undefined
  kind: Kind | undefined
  title: string | undefined
}

export function NewPlan({ selectedId, branchId, day, kind, title }: NewPlanProps) {
  const t = useT()
  const [, go] = useLocation()
  const [blank] = useState(() => ({ ...newPlan(day ?? dayOf(new Date()), kind === undefined ? [] : [kind]), title: title ?? null }))
  return (
    <>
      <header className="gathering-head">
        <h2>{t('console.plan.new')}</h2>
      </header>
      <PlanForm branchId={branchId} saved={blank} onSaved={(gathering) => go(pathToGathering(selectedId, gathering), { replace: true })} />
    </>
  )
}

export function Plan({ gathering }: { gathering: Gathering }) {
  return <PlanForm branchId={gathering.organisationId} before={gathering} saved={planOf(gathering)} onSaved={() => {}} />
}

interface PlanFormProps {
  branchId: string
  /** Undefined for a new gathering. */
  before?: Gathering
  saved: Planned
  onSaved: (gathering: Gathering) => void
}

function PlanForm({ branchId: organisationId, before, saved, onSaved }: PlanFormProps) {
  const t = useT()
  const toast = useUndo()
  const form = useRef<HTMLFormElement>(null)
  const upon = before && planned(before)
  const draft = useDraft<Planned & { upon: typeof upon }>(`plan.${before?.id ?? `new.${organisationId}`}`, { ...saved, upon })
  const putting = useStep({ organisationId, id: draft.value.id })
  const readAgain = useReadAgain()
  const organisation = useOperation(getOrganisation, { params: { organisationId }, query: {} }).data
  const aboveBranches = organisation !== undefined && isCommittee(organisation)
  const planning = usePlanning({ organisationId, aboveBranches }, draft, putting.problem)
  const { plan, kinds } = planning
  /** True if another user has changed the plan. Saving is blocked until the user resolves the conflict. */
  const isOvertaken = before !== undefined && draft.changed && !same(draft.value.upon, upon)
  useEffect(() => {
    if (putting.problem) form.current?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
  }, [putting.problem])

  // For a new plan, focus the first field (the kinds).
  useEffect(() => {
    if (before === undefined) form.current?.querySelector('input')?.focus()
    // oxlint-disable-next-line react/exhaustive-deps -- only on mount
  }, [])

  async function save() {
    if (form.current?.reportValidity() === false) return
    const now = before && (await readAgain(before))
    if (now && !same(draft.value.upon, planned(now))) return
    const gathering = await putting.run(putGathering, { body: { ...planning.body(), version: now?.version } })
    draft.clear()
    toast(t('console.plan.saved'))
    onSaved(gathering)
  }

  useSaveKey(form, () => void save().catch(() => {}))

  function drop() {
    const typed = draft.value
    draft.clear()
    toast(t('console.draft.dropped'), () => draft.set(typed))
  }

  return (
    <form ref={form} className="plan" noValidate onSubmit={(event) => event.preventDefault()} aria-label={t('console.plan.title')}>
      {isOvertaken && (
        <Stale
          mine={linesOf(plan, planning)}
          theirs={linesOf(saved, planning)}
          onKeepMine={() => draft.change({ upon })}
          onTake={() => draft.clear()}
        />
      )}
      <PlanFields branchId={organisationId} planning={planning} change={draft.change} />
      {before === undefined && (
        <SameMonth
          branchId={organisationId}
          plan={plan}
          onAdded={(gathering) => {
            draft.clear()
            toast(t('console.plan.added'))
            onSaved(gathering)
          }}
        />
      )}
      <AgendaFields planning={planning} />
      <FormError problem={putting.problem} except={['body.']} />
      <div className="buttons sticky">
        <Button
          type={before === undefined || draft.changed ? 'primary' : 'default'}
          loading={putting.busy}
          disabled={isOvertaken || kinds.length === 0}
          onClick={() => void save().catch(() => {})}
        >
          {t('console.plan.save')} <kbd>Ctrl ⏎</kbd>
        </Button>
        {draft.changed && (
          <>
            <span className="quiet">{t('console.draft.kept')}</span>
            <button type="button" className="link" onClick={drop}>
              {t('console.draft.drop')}
            </button>
          </>
        )}
      </div>
    </form>
  )
}

/** Formats each field as text for the conflict view. */
function linesOf(plan: Planned, { asks }: Planning): Lines<ReturnType<typeof planned>> {
  const { title, segments, groupId, mode, place, day, from, until, hostName, agenda, guests } = plan
  return {
    title: title ?? '',
    segments: segments.map(({ kind }) => translate(segmentKinds.words[kind])).join('\n'),
    groupId: asks.groupId ? nameIn(asks.groupId, groupId) : '',
    mode: translate(gatheringModes.words[mode]),
    place,
    plannedStart: `${day} ${from}`,
    plannedEnd: until,
    hostId: hostName,
    agenda: agenda.map((item) => item.title).join('\n'),
    guests: guests.map(({ name }) => name).join('\n'),
  }
}
