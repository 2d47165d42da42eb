/** Form to plan a gathering: kinds, time, place and agenda. A new plan is prefilled. */
import { useEffect, useState } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { listGatherings, notifyGathering, putGathering, segmentKinds, startGathering } from '#contract/party-life/meetings'
import { listMembers } from '#contract/directory/members'
import { type Fields as Seen, same, merge } from '#contract/portal/merge'
import { getOrganisation } from '#contract/directory/organisations'
import { isCommittee } from '#contract/roles'
import { planned } from '#contract/portal/sync'
import { call, type Problem } from '../../../../shared/client.ts'
import { momentAt } from '../../../../shared/dates.ts'
import { useT } from '../../../../shared/i18n.ts'
import { withPlanDefaults } from '../../../../shared/offline/defaults.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import {
  type Kind,
  newPlan,
  type PlanValues,
  toPlanValues,
  segmentsOf,
  usePlanForm,
  withSuggestions,
} from '../../../../shared/party-life/meetings/plan.ts'
import { optionsFrom, errorPathsOf } from '../../../../shared/questions.ts'
import { useOperation, useAsyncAction } from '../../../../shared/query.ts'
import { newItem } from '../../../../shared/party-life/meetings/record.ts'
import { useSameMonth } from '../../../../shared/party-life/meetings/sameMonth.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Empty, Loading } from '../../../../shared/states.tsx'
import { useDraft } from '../meeting/draft.ts'
import { type Gathering, type GatheringPath, postHasPermission, gatheringHref, useLatestGathering } from '../meeting/gathering.ts'
import { WithGathering } from '../meeting/WithGathering.tsx'
import { Chips } from '../../../ui/Chips.tsx'
import { addDays, today } from '../../../ui/days.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { Page } from '../../../ui/Page.tsx'
import { type RejectedCommand, useRejectedCommand } from '../../../portal/sync/useRejectedCommand.ts'
import { useGuestsHint } from '../../../../shared/party-life/decisions/useGuestsHint.ts'
import { GuestFields } from './Guests.tsx'
import { type PlanDraft, type PrefillSources, usePrefilledPlan } from './usePrefilledPlan.ts'
import { PlanConflict } from '../../../../shared/party-life/meetings/GatheringConflict.tsx'
import { FormPage } from '../../../ui/form/Form.tsx'

/** The search range for the branch's previous gathering. */
const backDays = 400
const aheadDays = 60

const parseKinds = (texts: readonly string[]): Kind[] => segmentKinds.filter((kind) => texts.includes(kind))

/** Page to plan a gathering for the active post's organisation. `?again=` gives the ID of a rejected plan to correct. */
export function Plan() {
  const t = useT()
  const { post } = useSession()
  const { open } = useSync()
  const search = new URLSearchParams(useSearch())
  const rejected = useRejectedCommand(putGathering, { gatheringId: search.get('again') ?? '' })
  const organisationId = post?.organisationId ?? ''
  const canWrite = postHasPermission(post, 'write:gathering', organisationId)
  const query = { reach: 'own' as const, from: addDays(today(), -backDays), until: addDays(today(), aheadDays), limit: 100 }
  const last = useOperation(listGatherings, { params: { organisationId }, query }, { enabled: canWrite })
  if (!canWrite || !open || last.isPending) {
    return (
      <Page title={t('mobile.plan.title')} back="/meetings">
        {canWrite ? <Loading /> : <Empty text={t('mobile.plan.notYours')} />}
      </Page>
    )
  }
  const requestedKinds = parseKinds(search.getAll('kind'))
  const kinds = requestedKinds.length === 0 && post?.organisationKind === 'GROUP' ? ['GROUP_MEETING' as const] : requestedKinds
  const day = /^\d{4}-\d{2}-\d{2}$/.exec(search.get('day') ?? '')?.[0] ?? today()
  const fixed = [
    ...['from', 'until'].filter((name) => search.has(name)),
    ...(search.has('lecturer') || search.has('item') ? ['agenda'] : []),
  ]
  return (
    <PlanForm
      organisationId={organisationId}
      // Each entry point to this form has its own draft.
      draft={`plan.${rejected?.id ?? [...kinds, ...search.getAll('title')].join('.')}`}
      given={
        rejected === undefined
          ? withSuggestions(newPlan(day, kinds), search)
          : toPlanValues({ ...withPlanDefaults(rejected.body), id: rejected.params.gatheringId })
      }
      sources={rejected === undefined ? { history: last.data?.items ?? [], fixed } : undefined}
      refused={rejected?.problem}
    />
  )
}

/** Page to edit the plan of an upcoming gathering. Each `?kind=` parameter adds a segment. */
export function EditPlan(path: GatheringPath) {
  const t = useT()
  const more = parseKinds(new URLSearchParams(useSearch()).getAll('kind'))
  const rejected = useRejectedCommand(putGathering, { gatheringId: path.gatheringId })
  return (
    <WithGathering {...path} title={t('mobile.plan.edit')}>
      {(gathering) => {
        const initial = toPlanValues({ ...gathering, ...(rejected && getChangedFields(rejected)) })
        const added = segmentsOf(more.filter((kind) => !initial.segments.some((segment) => segment.kind === kind)))
        return (
          <PlanForm
            organisationId={gathering.organisationId}
            draft={null}
            before={gathering}
            given={{ ...initial, segments: [...initial.segments, ...added] }}
            refused={rejected?.problem}
          />
        )
      }}
    </WithGathering>
  )
}

/** Returns only the fields that the user changed in a rejected plan, so that other users' later changes are preserved. */
const getChangedFields = ({ body, base }: RejectedCommand<typeof putGathering>): Partial<ReturnType<typeof withPlanDefaults>> =>
  Object.fromEntries(Object.entries(withPlanDefaults(body)).filter(([field, value]) => !same(value, (base as Seen | undefined)?.[field])))

interface PlanFormProps {
  organisationId: string
  /** The draft's storage key, or null to store no draft. */
  draft: string | null
  /** The gathering to edit; undefined for a new one. */
  before?: Gathering
  /** Initial form values. */
  given: PlanValues
  sources?: PrefillSources | undefined
  /** The error of a rejected submission. */
  refused: Problem | undefined
}

function PlanForm({ organisationId, draft: name, before, given, sources, refused }: PlanFormProps) {
  const t = useT()
  const { post, me } = useSession()
  const [, navigate] = useLocation()
  const [first] = useState(given)
  // Keep the version from when the form opened, so that concurrent changes are merged instead of overwritten.
  const [opened, setOpened] = useState(before)
  const findLatest = useLatestGathering()
  const stored = useDraft<PlanDraft>(name, me.accountId, first)
  // Discard a draft whose date has passed.
  useEffect(() => {
    if (stored.changed && stored.value.day < today()) stored.clear()
    // oxlint-disable-next-line react/exhaustive-deps -- once, when it opens
  }, [])
  const isGroup = post?.organisationKind === 'GROUP'
  const aboveBranches = before?.aboveBranches ?? (post !== null && isCommittee({ kind: post.organisationKind }))
  const saving = useAsyncAction(save)
  const problem = saving.problem ?? refused ?? null
  const people = useOperation(listMembers, { params: { organisationId }, query: { limit: 200 } }, { enabled: !isGroup && !aboveBranches })
  const committee = useOperation(getOrganisation, { params: { organisationId }, query: {} }, { enabled: aboveBranches })
  const hosts = people.data?.items ?? committee.data?.term?.seats.map(({ memberId, name: host }) => ({ id: memberId, name: host })) ?? []
  const draft = usePrefilledPlan(
    stored,
    organisationId,
    hosts.map(({ id }) => id),
    sources,
  )
  const guestsHint = useGuestsHint()
  const planning = usePlanForm({ organisationId, aboveBranches, isGroup }, draft, problem)
  const { plan, kinds, agenda, fields, error } = planning
  const sameMonthGatherings = useSameMonth(organisationId, plan.day, kinds)
  // A past date means the meeting was already held. Send no invitations and go straight to the roll-call.
  const isAlreadyHeld = before === undefined && plan.day !== '' && plan.day < today()

  /** The server merges changes to different fields. */
  const hasConflict = (latest: Gathering | undefined) =>
    opened !== undefined && latest !== undefined && merge(planned(opened), planning.body(), planned(latest)).conflicts.length > 0

  async function save(next: 'tell' | 'begin' | undefined): Promise<void> {
    const params = { organisationId, gatheringId: plan.id }
    if (before !== undefined && hasConflict(await findLatest(before))) return
    await call(putGathering, { params, body: { ...planning.body(), version: opened?.version } })
    if (next === 'tell') await call(notifyGathering, { params })
    if (next === 'begin') await call(startGathering, { params, body: { at: momentAt(plan.day, plan.from) } })
    draft.clear()
    navigate(`${gatheringHref({ organisationId, id: plan.id })}${next === 'begin' ? '/roll' : ''}`, { replace: true })
  }

  return (
    <FormPage
      id="plan"
      title={t(before === undefined ? 'mobile.plan.title' : 'mobile.plan.edit')}
      back={before === undefined ? '/meetings' : gatheringHref(before)}
      action={{ busy: saving.busy, problem }}
      errorFields={['body.segments', ...errorPathsOf(fields)]}
      extra={
        before === undefined && (
          <button
            type="button"
            className="button outline"
            disabled={saving.busy}
            onClick={() => void saving.run(undefined).catch(() => {})}
          >
            {t('mobile.plan.save')}
          </button>
        )
      }
      submitLabel={t(
        before !== undefined ? 'mobile.plan.saveChange' : isAlreadyHeld ? 'mobile.plan.saveAndCall' : 'mobile.plan.saveAndTell',
      )}
      onSend={() => saving.run(before !== undefined ? undefined : isAlreadyHeld ? 'begin' : 'tell')}
    >
      {before && opened && hasConflict(before) && !saving.busy && (
        <PlanConflict
          planning={planning}
          upon={planned(opened)}
          gathering={before}
          onResolve={(part) => {
            draft.change(part)
            setOpened(before)
          }}
        />
      )}
      {guestsHint && <p className="wait">{guestsHint}</p>}
      <Chips
        label={t('mobile.plan.kinds')}
        hint={t('mobile.plan.kindsHint')}
        error={error('segments')}
        chosen={kinds}
        options={planning.offered.map((value) => ({ value, name: t(segmentKinds.words[value]) }))}
        onChange={planning.choose}
      />
      {planning.hasNone && postHasPermission(post, 'write:member') && (
        <p className="note">
          {t('shared.groups.before')}{' '}
          <Link href="/groups" className="text">
            {t('shared.groups.add')}
          </Link>
        </p>
      )}
      {before === undefined && sameMonthGatherings.length > 0 && (
        <ul className="note" aria-live="polite">
          {sameMonthGatherings.map((one) => (
            <li key={one.id}>
              {one.text}{' '}
              <Link
                href={one.takes ? `${gatheringHref(one)}/edit?${kinds.map((kind) => `kind=${kind}`).join('&')}` : gatheringHref(one)}
                className="text"
              >
                {t(one.takes ? 'shared.sameMonth.add' : 'mobile.duty.look')}
              </Link>
            </li>
          ))}
        </ul>
      )}
      <section className="card">
        <Fields
          value={plan}
          change={draft.change}
          error={error}
          fields={{
            ...fields,
            day: { ...fields.day, hint: isAlreadyHeld ? t('mobile.plan.held') : undefined },
            place: { ...fields.place, hint: draft.placeHint },
            hostId: {
              type: 'one of',
              label: t('mobile.plan.host'),
              none: t('mobile.plan.noHost'),
              ...optionsFrom(hosts.map((host) => [host.id, host.name])),
            },
          }}
        />
      </section>
      <h2>{t('mobile.meeting.agenda')}</h2>
      {draft.agendaHint !== undefined && <p className="quiet">{draft.agendaHint}</p>}
      {plan.agenda.length > 0 && (
        <ol className="card agenda-edit">
          {plan.agenda.map((item, n) => (
            <li key={item.id}>
              <input
                aria-label={t('mobile.record.item', { n: n + 1 })}
                aria-invalid={error(`agenda.${n}`) !== undefined}
                maxLength={120}
                value={item.title}
                placeholder={t('mobile.plan.itemPlaceholder')}
                onChange={(event) => agenda.set(item, { title: event.target.value })}
              />
              <button
                type="button"
                className="plain"
                disabled={n === 0}
                aria-label={t('mobile.plan.itemUp', { n: n + 1 })}
                onClick={() => agenda.move(item, n - 1)}
              >
                <Icon name="up" />
              </button>
              <button
                type="button"
                className="plain"
                aria-label={t('mobile.plan.itemRemove', { n: n + 1 })}
                onClick={() => agenda.remove(item)}
              >
                <Icon name="close" />
              </button>
            </li>
          ))}
        </ol>
      )}
      <button type="button" className="text more" onClick={() => agenda.add(newItem())}>
        <Icon name="plus" />
        {t('mobile.record.addItem')}
      </button>
      <GuestFields organisationId={organisationId} guests={plan.guests} onGuests={(guests) => draft.change({ guests })} />
    </FormPage>
  )
}
