/** Fills the fields of a new plan that the user has not edited. They follow the chosen kinds and the date. */
import { useMemo } from 'react'
import { getOrganisation, seatRoles } from '#contract/directory/organisations'
import { getGathering } from '#contract/party-life/meetings'
import { getPlanBasis } from '#contract/party-life/plans'
import { isCommittee } from '#contract/roles'
import { gatheringKinds } from '#rules'
import { timeOf } from '../../../../shared/dates.ts'
import { newId } from '../../../../shared/device.ts'
import { useT } from '../../../../shared/i18n.ts'
import type { PlanValues } from '../../../../shared/party-life/meetings/plan.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import type { Draft } from '../meeting/draft.ts'
import { type GatheringRow, postHasPermission } from '../meeting/gathering.ts'
import { findPrecedent, suggestEnd } from './precedent.ts'

export interface PlanDraft extends PlanValues {
  /** The fields that the user has changed. Drafts of earlier releases lack it, and stay as they are. */
  edited?: string[]
}

export interface PrefillSources {
  /** The organisation's gatherings, newest first. */
  history: readonly GatheringRow[]
  /** The fields that the link to the form has set. */
  fixed: readonly string[]
}

interface PrefilledPlan extends Draft<PlanDraft> {
  placeHint?: string | undefined
  agendaHint?: string | undefined
}

const [secretaryRole] = seatRoles

/** Makes an agenda item of each line. The IDs last while the text is the same. */
function useAgendaItems(titles: string): PlanValues['agenda'] {
  return useMemo(() => (titles === '' ? [] : titles.split('\n').map((title) => ({ id: newId(), title, note: '' }))), [titles])
}

/** Suggests the chair of the last such gathering, or else the secretary. Only the given members can chair. */
function useSuggestedChair(organisationId: string, last: GatheringRow | undefined, memberIds: readonly string[], day: string): string {
  const { me, post } = useSession()
  const previous = useOperation(getGathering, { params: { organisationId, gatheringId: last?.id ?? '' } }, { enabled: last !== undefined })
  const organisation = useOperation(
    getOrganisation,
    { params: { organisationId }, query: {} },
    { enabled: postHasPermission(post, 'read:organisation') },
  )
  const secretary = organisation.data?.term?.seats.find(
    ({ role, from, until }) => role === secretaryRole && from <= day && (until === null || until > day),
  )
  const candidates = [previous.data?.hostId, secretary?.memberId, post?.role === 'BRANCH_SECRETARY' ? me.member?.memberId : undefined]
  return candidates.find((id) => memberIds.includes(id ?? '')) ?? ''
}

/** @param sources undefined for a saved or rejected plan, which is not filled */
export function usePrefilledPlan(
  draft: Draft<PlanDraft>,
  organisationId: string,
  chairIds: readonly string[],
  sources: PrefillSources | undefined,
): PrefilledPlan {
  const t = useT()
  const { post } = useSession()
  const { value } = draft
  const edited = value.edited ?? (draft.changed ? Object.keys(value) : (sources?.fixed ?? []))
  const kinds = value.segments.map(({ kind }) => kind)
  const sameKind = findPrecedent(sources?.history ?? [], kinds)
  const last = sameKind ?? findPrecedent(sources?.history ?? [])
  const chairId = useSuggestedChair(organisationId, sameKind, chairIds, value.day)
  const month = value.day.slice(0, 7)
  const usesKit = sources !== undefined && kinds.includes('THEME_DAY') && month !== '' && postHasPermission(post, 'read:plan')
  const basis = useOperation(getPlanBasis, { params: { organisationId }, query: { from: month, until: month } }, { enabled: usesKit })
  const kit = usesKit ? basis.data?.kits.find((each) => each.agenda.length > 0) : undefined
  // The template of a committee meeting is written for a branch.
  const isAboveBranches = post !== null && isCommittee({ kind: post.organisationKind })
  const titles = kinds
    .filter((kind) => kind !== 'COMMITTEE_MEETING' || !isAboveBranches)
    .flatMap((kind) =>
      kind === 'THEME_DAY' && kit ? kit.agenda.map(({ title }) => title) : gatheringKinds[kind].agenda.map((words) => t(words)),
    )
    .join('\n')
  const agenda = useAgendaItems(titles)
  if (sources === undefined) return draft

  const pick = <Name extends keyof PlanValues>(name: Name, suggested: PlanValues[Name] | undefined): PlanValues[Name] =>
    edited.includes(name) || suggested === undefined ? value[name] : suggested
  const from = pick('from', last && timeOf(last.plannedStart))
  const mode = pick('mode', last?.mode)
  const place = pick('place', last?.place ?? (mode === 'ONLINE' ? '' : t('mobile.plan.usualPlace')))
  // The secretary, or the last chair, may not belong to the group that meets.
  const hostId = pick('hostId', kinds.includes('GROUP_MEETING') ? '' : chairId)
  const origin = kit ? t('mobile.plan.fromKit', { name: kit.organisationName }) : t('mobile.plan.fromTemplate')
  return {
    ...draft,
    value: { ...value, from, mode, place, hostId, until: pick('until', suggestEnd(from, sameKind)), agenda: pick('agenda', agenda) },
    change: (part) => draft.change({ ...part, edited: [...new Set([...edited, ...Object.keys(part)])] }),
    placeHint: place !== '' && place === last?.place ? t('mobile.plan.placeHint') : undefined,
    agendaHint: agenda.length > 0 && !edited.includes('agenda') ? origin : undefined,
  }
}
