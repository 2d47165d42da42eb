/** Plans mergers and splits. The members module moves the members when it receives the events. */
import { formatDayWithYear } from '#rules'
import type { Context, LocalizedText } from '#platform'
import { addOrganisations } from './add.ts'
import { adjustAncestorCounts, endOrganisation, latestAffiliationStart } from './affiliations.ts'
import { countMembers, memberNamesHook } from './hooks.ts'
import { kindRules } from './kinds.ts'
import { pathUnder } from './paths.ts'
import {
  type ChangeContext,
  type ChangeOf,
  alreadyDissolvedMessage,
  getOtherOrganisation,
  type ChangePlan,
  compactMessages,
  findSiblingNameBlocker,
  assertOrganisationIdFree,
  emitOrganisationEvent,
} from './plan.ts'
import type { StoredOrganisation } from './rows.ts'
import { fullName, findChildrenBlocker, findTooEarlyBlocker } from './structure.ts'
import { seatsOf } from './terms.ts'

const noMembersBlocker = (name: string) => ({
  zh: `${name}不直接管理党员，无法合并或拆分，请办理隶属调整或撤销。`,
  en: `${name} does not manage members directly. Change its affiliation or dissolve it instead.`,
})

/** Plans a merger (合并): the members move to another organisation, and this one is dissolved. */
export async function planMerge({ ctx, organisation, document }: ChangeContext, change: ChangeOf<'MERGE'>): Promise<ChangePlan> {
  const into = await getOtherOrganisation(ctx, change.into)
  const members = await countMembers(ctx, organisation)
  return {
    effects: [
      {
        zh: `${organisation.shortName}的${members.all}名党员自${formatDayWithYear(document.effectiveOn).zh}起编入${into.shortName}。`,
        en: `The ${members.all} members of ${organisation.shortName} belong to ${into.shortName} from ${document.effectiveOn}.`,
      },
      {
        zh: `${organisation.shortName}同日撤销，历史记录保留备查。`,
        en: `${organisation.shortName} is dissolved on the same date. Its records remain available.`,
      },
    ],
    blockers: compactMessages(
      into.id === organisation.id && {
        zh: '不能与本组织合并，请选择其他党组织。',
        en: 'An organisation cannot be merged into itself; choose another.',
      },
      into.dissolvedOn !== null && alreadyDissolvedMessage(into.shortName),
      !kindRules[organisation.kind].holdsMembers && noMembersBlocker(organisation.shortName),
      !kindRules[into.kind].holdsMembers && noMembersBlocker(into.shortName),
      into.kind === 'TEMP_BRANCH' &&
        organisation.kind !== 'TEMP_BRANCH' && {
          zh: `${into.shortName}为临时党支部，不收缴党费，无法接收其他支部的党员和党费台账，请选择正式党支部。`,
          en: `${into.shortName} is temporary and cannot take over members or a dues ledger. Select a permanent branch.`,
        },
      into.county !== organisation.county && {
        zh: '两个党组织不在同一县（市、区），无法合并，请办理“整建制转接”或逐一转接党员。',
        en: 'The two are in different counties and cannot be merged: transfer the whole organisation, or its members one by one.',
      },
      findChildrenBlocker(organisation),
      findTooEarlyBlocker(document.effectiveOn, await latestAffiliationStart(ctx, organisation.path)),
    ),
    organisationsAffected: 2,
    membersAffected: members.all,
    otherId: into.id,
    async apply() {
      const { effectiveOn } = document
      await endOrganisation(ctx, organisation.id, organisation.path, effectiveOn)
      emitOrganisationEvent(ctx, 'merged', organisation, { into: into.id, intoPath: into.path, oldPath: organisation.path, effectiveOn })
    },
  }
}

/** Describes the committee seats that end because their holders leave. A branch that loses its secretary must elect another. */
async function describeEndingSeats(
  ctx: Context,
  { id, shortName }: StoredOrganisation,
  memberIds: readonly string[],
): Promise<LocalizedText[]> {
  const seats = (await seatsOf(ctx, [id])).filter(({ memberId }) => memberIds.includes(memberId))
  if (seats.length === 0) return []
  const mustElect = seats.some(({ role }) => role === '书记')
  return [
    {
      zh: `其中${seats.map(({ name, role }) => `${name}任${role}`).join('、')}，职务同时终止${mustElect ? `，${shortName}须另选书记` : ''}。`,
      en: `Committee positions end for ${seats.map(({ name }) => name).join(', ')}${mustElect ? `; ${shortName} must elect a new secretary` : ''}.`,
    },
  ]
}

/** Plans a split (拆分): the listed members move to a new organisation of the same kind under the same parent. */
export async function planSplit({ ctx, organisation, document }: ChangeContext, change: ChangeOf<'SPLIT'>): Promise<ChangePlan> {
  const superiorPath = organisation.path.slice(0, organisation.path.slice(0, -1).lastIndexOf('/') + 1)
  const path = pathUnder(superiorPath, change.newId)
  const members = await countMembers(ctx, organisation)
  const ids = [...new Set(change.memberIds)]
  const leaving = ids.length
  const namesById = await ctx.hooks.find(memberNamesHook)?.(ctx, ids)
  const names = ids.flatMap((id) => namesById?.get(id) ?? [])
  return {
    effects: [
      {
        zh: `自${formatDayWithYear(document.effectiveOn).zh}起，从${organisation.shortName}分设${change.shortName}，${leaving}名党员编入新组织，${members.all - leaving}名留在原组织。`,
        en: `From ${document.effectiveOn}, ${change.shortName} is split from ${organisation.shortName}: ${leaving} members transfer and ${members.all - leaving} remain.`,
      },
      ...(names.length === 0 ? [] : [{ zh: `编入新组织的党员：${names.join('、')}。`, en: `Members transferring: ${names.join(', ')}.` }]),
      ...(await describeEndingSeats(ctx, organisation, ids)),
    ],
    blockers: compactMessages(
      !kindRules[organisation.kind].holdsMembers && noMembersBlocker(organisation.shortName),
      leaving > members.all && {
        zh: `名单有${leaving}人，而${organisation.shortName}只有${members.all}名党员，请核对名单。`,
        en: `The list names ${leaving} people, ${organisation.shortName} has ${members.all} members; check the list.`,
      },
      findTooEarlyBlocker(document.effectiveOn, await latestAffiliationStart(ctx, organisation.path)),
      await findSiblingNameBlocker(ctx, organisation.parentId, change.newId, change.shortName),
    ),
    organisationsAffected: 2,
    membersAffected: leaving,
    otherId: change.newId,
    async apply() {
      await assertOrganisationIdFree(ctx, change.newId, path)
      const { kind, sector, unitSituation, units, parentId, county, areaCode, particulars } = organisation
      const { newId: id, name, shortName } = change
      const { effectiveOn } = document
      const named = { id, name, nameFull: fullName(name), shortName, path, establishedOn: effectiveOn }
      await addOrganisations(ctx, [{ ...named, kind, sector, unitSituation, units, parentId, county, areaCode, particulars }])
      await adjustAncestorCounts(ctx, path, 1, 1)
      emitOrganisationEvent(
        ctx,
        'created',
        { id, county, path },
        { newPath: path, parentId, kind, sector, effectiveOn, from: organisation.id },
      )
      emitOrganisationEvent(ctx, 'split', organisation, { newId: id, newPath: path, memberIds: ids, effectiveOn })
    },
  }
}
