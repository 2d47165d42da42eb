/** Form for planning (安排) a gathering: kinds, place, time and agenda. Input is stored as a draft until Ctrl-Enter saves it. */
import { Button } from 'antd'
import { useEffect, useRef, useState } from 'react'
import { useLocation, useSearchParams } from 'wouter'
import { putGathering } from '#contract/party-life/meetings'
import { same } from '#contract/portal/merge'
import { getOrganisation } from '#contract/directory/organisations'
import { isCommittee } from '#contract/roles'
import { planned } from '#contract/portal/sync'
import { dayOf } from '../../../../shared/dates.ts'
import { type Gathering, useRefetchGathering, useGatheringMutation } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import {
  type Kind,
  newPlan,
  type PlanValues,
  toPlanValues,
  usePlanForm,
  withSuggestions,
} from '../../../../shared/party-life/meetings/plan.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useDraft } from '../../../../shared/form/draft.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { pathToGathering } from '../../../ui/urls.ts'
import { useToast } from '../../../ui/toast.tsx'
import { AgendaFields } from './AgendaFields.tsx'
import { PlanFields } from './PlanFields.tsx'
import { SameMonth } from './SameMonth.tsx'
import { PlanConflict } from '../../../../shared/party-life/meetings/GatheringConflict.tsx'
import { focusConflict } from '../../../../shared/form/ConflictTable.tsx'
import { BaseForm } from '../../../../shared/form/BaseForm.tsx'

interface NewPlanProps {
  selectedId: string
  branchId: string
  /** Initial values suggested by the previous page. */
  day: string | undefined
  kind: Kind | undefined
}

export function NewPlan({ selectedId, branchId, day, kind }: NewPlanProps) {
  const t = useT()
  const [, navigate] = useLocation()
  const [search] = useSearchParams()
  const [blank] = useState(() => withSuggestions(newPlan(day ?? dayOf(new Date()), kind === undefined ? [] : [kind]), search))
  return (
    <>
      <header className="gathering-head">
        <h2>{t('console.plan.new')}</h2>
      </header>
      <PlanForm
        branchId={branchId}
        saved={blank}
        onSaved={(gathering) => navigate(pathToGathering(selectedId, gathering), { replace: true })}
      />
    </>
  )
}

export function Plan({ gathering }: { gathering: Gathering }) {
  return <PlanForm branchId={gathering.organisationId} before={gathering} saved={toPlanValues(gathering)} onSaved={() => {}} />
}

interface PlanFormProps {
  branchId: string
  /** Undefined for a new gathering. */
  before?: Gathering
  saved: PlanValues
  onSaved: (gathering: Gathering) => void
}

function PlanForm({ branchId: organisationId, before, saved, onSaved }: PlanFormProps) {
  const t = useT()
  const toast = useToast()
  const form = useRef<HTMLFormElement>(null)
  const baseline = before && planned(before)
  const draft = useDraft<PlanValues & { upon: typeof baseline }>(`plan.${before?.id ?? `new.${organisationId}`}`, {
    ...saved,
    upon: baseline,
  })
  const putting = useGatheringMutation({ organisationId, id: draft.value.id })
  const readAgain = useRefetchGathering()
  const organisation = useOperation(getOrganisation, { params: { organisationId }, query: {} }).data
  const aboveBranches = organisation !== undefined && isCommittee(organisation)
  const planning = usePlanForm({ organisationId, aboveBranches }, draft, putting.problem)
  const { plan, kinds } = planning
  /** True if another user has changed the plan. Saving is blocked until the user resolves the conflict. */
  const hasConflict = before !== undefined && draft.changed && !same(draft.value.upon, baseline)

  // For a new plan, focus the first field (the kinds).
  useEffect(() => {
    if (before === undefined) form.current?.querySelector('input')?.focus()
    // oxlint-disable-next-line react/exhaustive-deps -- only on mount
  }, [])

  async function save() {
    if (form.current?.reportValidity() === false) return
    const latest = before && (await readAgain(before))
    if (latest && !same(draft.value.upon, planned(latest))) return focusConflict()
    const gathering = await putting.run(putGathering, { body: { ...planning.body(), version: latest?.version } })
    draft.clear()
    toast(t('console.plan.saved'))
    onSaved(gathering)
  }

  function drop() {
    const typed = draft.value
    draft.clear()
    toast(t('console.draft.dropped'), () => draft.set(typed))
  }

  return (
    <BaseForm ref={form} className="plan" noValidate action={putting} onSend={save} aria-label={t('console.plan.title')}>
      {hasConflict && (
        <PlanConflict
          planning={planning}
          upon={draft.value.upon ?? {}}
          gathering={before}
          onResolve={(part) => draft.change({ ...part, upon: baseline })}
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
          disabled={kinds.length === 0}
          onClick={() => form.current?.requestSubmit()}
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
    </BaseForm>
  )
}
