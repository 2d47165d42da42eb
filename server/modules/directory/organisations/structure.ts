/** Changes of the tree: founding, moving and dissolving an organisation. */
import { type Context, countPendingApprovals, type LocalizedText, sql } from '#platform'
import { formatDayWithYear, cite } from '#rules'
import { areaNames, resolveAreaCode } from '#modules/directory/areas'
import { addOrganisations } from './add.ts'
import { adjustAncestorCounts, endOrganisation, latestAffiliationStart, moveSubtree, currentPathSince } from './affiliations.ts'
import { findAreaProblem } from './area.ts'
import { countMembers, countMembersWithin } from './hooks.ts'
import { toFounding } from './founding.ts'
import { findParentKindProblem } from './kinds.ts'
import { omitEmptyParticulars } from './particulars.ts'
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

/** Plans a founding (成立): a new organisation under a parent in the caller's scope. */
export async function planCreate({ ctx, document }: ChangeContext, change: ChangeOf<'CREATE'>): Promise<ChangePlan> {
  const superior = await getOtherOrganisation(ctx, change.parentId)
  const path = pathUnder(superior.path, change.newId)
  const affected = {
    zh: `自${formatDayWithYear(document.effectiveOn).zh}起成立${change.shortName}，隶属于${superior.shortName}。`,
    en: `${change.shortName} is founded under ${superior.shortName} from ${document.effectiveOn}.`,
  }
  const isGroup = change.organisationKind === 'GROUP'
  const areaCode = isGroup || change.areaCode === undefined ? superior.areaCode : await resolveAreaCode(ctx, change.areaCode)
  const hasOwnArea = areaCode !== superior.areaCode
  const areaName = hasOwnArea ? (await areaNames(ctx, [areaCode])).get(areaCode) : undefined
  // The members of a group are stored with those of its branch.
  const county = isGroup ? superior.county : areaCode.slice(0, 6)
  const isNew = change.establishedOn === undefined
  const founding = toFounding(change.establishedOn === undefined ? document.effectiveOn : change.establishedOn)
  const registered = {
    zh: `在${superior.shortName}之下补录${change.shortName}，成立日期：${change.establishedOn ?? '不详'}。`,
    en: `${change.shortName} is entered under ${superior.shortName}; founded: ${change.establishedOn ?? 'unknown'}.`,
  }
  return {
    effects: compactMessages(
      isNew ? affected : registered,
      areaName !== undefined && { zh: `所在行政区划：${areaName}。`, en: `Area: ${areaName}.` },
    ),
    blockers: compactMessages(
      superior.dissolvedOn !== null && alreadyDissolvedMessage(superior.shortName),
      findParentKindProblem(change.organisationKind, superior.kind),
      change.organisationKind === 'FLOATING_ORG' && !approvesFloating(ctx) && needsCountyBlocker(),
      hasOwnArea && (await findAreaProblem(ctx, areaCode)),
      founding.establishedOn > document.effectiveOn && {
        zh: '成立日期晚于生效日期，请核对。',
        en: 'The founding date is after the effective date; check the dates.',
      },
      await findSiblingNameBlocker(ctx, superior.id, change.newId, change.shortName),
    ),
    otherId: change.newId,
    async apply() {
      await assertOrganisationIdFree(ctx, change.newId, path)
      const { kind: _change, parentId: _superior, newId, organisationKind: kind, contactName, contactPhone, ...input } = change
      const { sector, units } = input
      await addOrganisations(ctx, [
        {
          id: newId,
          nameFull: fullName(input.name),
          ...input,
          particulars: omitEmptyParticulars({ contactName, contactPhone }),
          kind,
          path,
          unitSituation: units.length > 1 ? 'JOINT' : units.length === 1 ? 'LEGAL_UNIT' : 'SAME_AS_SUPERIOR',
          parentId: superior.id,
          county,
          areaCode,
          ...founding,
        },
      ])
      await adjustAncestorCounts(ctx, path, 1, 1)
      const { effectiveOn } = document
      const created = { id: newId, county, path }
      emitOrganisationEvent(ctx, isNew ? 'created' : 'registered', created, {
        newPath: path,
        parentId: superior.id,
        kind,
        sector,
        effectiveOn,
      })
    },
  }
}

/**
 * An organisation of floating members (流动党员党组织) needs approval from a county committee or above, whose organisation department
 * enters the document. Source: ORG-FLOAT-ORG.
 */
const approvesFloating = ({ caller }: Context): boolean => caller.post?.role === 'ORG_DEPARTMENT'
const needsCountyBlocker = (): LocalizedText => {
  const { zh, en } = cite('ORG-FLOAT-ORG')
  return {
    zh: `流动党员党组织须经县级以上党委批准，请县委组织部办理。${zh}`,
    en: `An organisation of floating members is approved by a county committee or above; ask the county's department. ${en}`,
  }
}

const findBeforeParentBlocker = (day: string, superior: { shortName: string; establishedOn: string }): LocalizedText | undefined =>
  day >= superior.establishedOn
    ? undefined
    : {
        zh: `${superior.shortName}于${formatDayWithYear(superior.establishedOn).zh}成立，生效日期不得早于该日。`,
        en: `${superior.shortName} was founded on ${superior.establishedOn}; the change cannot take effect earlier.`,
      }

/** Everyday endings and their official forms. The first match wins. 党组, 党小组 and 组织部 are not committees. */
const officialEndings: readonly (readonly [RegExp, string])[] = [
  [/党?总支部?$/, '总支部委员会'],
  [/党?支部$/, '支部委员会'],
  [/党?工委$/, '工作委员会'],
  [/(党|(?<=[省州市县区旗盟乡镇]))委$/, '委员会'],
]

/** Returns the official name, as on the stamp: 铜厂村党支部 gives 中共铜厂村支部委员会. A closing remark in brackets stays last. */
export function fullName(name: string): string {
  const remark = /[(（][^()（）]*[)）]$/.exec(name)?.[0] ?? ''
  const stem = name.slice(0, name.length - remark.length)
  const ending = officialEndings.find(([pattern]) => pattern.test(stem))
  return `${/^(中共|中国共产党)/.test(name) ? '' : '中共'}${ending === undefined ? stem : stem.replace(...ending)}${remark}`
}

/** Plans a move (隶属关系调整): the organisation and its descendants get another parent. */
export async function planMove({ ctx, organisation, document }: ChangeContext, change: ChangeOf<'MOVE'>): Promise<ChangePlan> {
  const superior = await getOtherOrganisation(ctx, change.newParentId)
  const newPath = pathUnder(superior.path, organisation.id)
  const latest = await latestAffiliationStart(ctx, organisation.path)
  const parentPathSince = await currentPathSince(ctx, superior.id)
  const collision = await ctx.find(sql`select from organisations.organisation where path = ${newPath} and id <> ${organisation.id}`)
  const moved = organisation.below + 1
  const members = await countMembersWithin(ctx, organisation.path)
  const approvals = await countPendingApprovals(ctx, organisation.path)
  return {
    effects: compactMessages(
      {
        zh: `自${formatDayWithYear(document.effectiveOn).zh}起，${organisation.shortName}及其下级共${moved}个党组织改隶${superior.shortName}，历史统计不变。`,
        en: `${organisation.shortName} and its subordinates (${moved} in total) report to ${superior.shortName} from ${document.effectiveOn}. Past statistics are unchanged.`,
      },
      {
        zh: `${members.all}名党员的组织关系随所在支部一并调整，无需本人办理。`,
        en: `${members.all} members transfer automatically with their branches.`,
      },
      {
        zh: '未办结的请示等事项，须上级办理的环节改由新的上级办理。',
        en: 'In open cases, the steps of the superior go to the new superior.',
      },
      approvals > 0 && {
        zh: `${approvals}项待复核的申请随之移交，改隶后按新的隶属关系复核。`,
        en: `Requests that await approval (${approvals}) move along, and are decided under the new superior.`,
      },
    ),
    blockers: compactMessages(
      superior.dissolvedOn !== null && alreadyDissolvedMessage(superior.shortName),
      findParentKindProblem(organisation.kind, superior.kind),
      superior.path.startsWith(organisation.path) && {
        zh: `${superior.shortName}属于${organisation.shortName}，不能设为其上级。`,
        en: `${superior.shortName} is part of ${organisation.shortName} and cannot be its superior.`,
      },
      collision !== undefined && {
        zh: `${superior.shortName}之下已有路径相同的党组织，不能移入；请联系系统管理员。`,
        en: `An organisation with the same path exists under ${superior.shortName}; ask the system administrator.`,
      },
      superior.id === organisation.parentId && {
        zh: `${organisation.shortName}已隶属于${superior.shortName}。`,
        en: `${organisation.shortName} already reports to ${superior.shortName}.`,
      },
      organisation.parentId === null && {
        zh: '最高一级党组织没有上级，不能改隶。',
        en: 'The highest organisation has no superior and cannot be moved.',
      },
      // A date before the new parent's own last move would rewrite its history, or create a cycle in the past.
      findTooEarlyBlocker(document.effectiveOn, parentPathSince > latest ? parentPathSince : latest),
      findBeforeParentBlocker(document.effectiveOn, superior),
    ),
    organisationsAffected: moved,
    membersAffected: members.all,
    otherId: superior.id,
    async apply() {
      const oldPath = organisation.path
      await adjustAncestorCounts(ctx, oldPath, -moved, -1)
      await ctx.query(
        sql`update organisations.organisation set parent_id = ${superior.id}, version = version + 1 where id = ${organisation.id}`,
      )
      await moveSubtree(ctx, oldPath, newPath, document.effectiveOn)
      await adjustAncestorCounts(ctx, newPath, moved, 1)
      const [oldParentId, newParentId] = [organisation.parentId, superior.id]
      const { effectiveOn } = document
      emitOrganisationEvent(ctx, 'moved', { ...organisation, path: newPath }, { oldPath, newPath, oldParentId, newParentId, effectiveOn })
      return { parentId: oldParentId }
    },
  }
}

/** Returns a blocker if the effective day is before the latest recorded change. */
export const findTooEarlyBlocker = (day: string, latest: string): LocalizedText | undefined =>
  day >= latest
    ? undefined
    : {
        zh: `已有自${formatDayWithYear(latest).zh}起生效的记录，生效日期不得早于该日。`,
        en: `There are records in effect from ${latest}; the change cannot take effect earlier.`,
      }

export const findChildrenBlocker = (organisation: { shortName: string; children: number }): LocalizedText | undefined =>
  organisation.children === 0
    ? undefined
    : {
        zh: `${organisation.shortName}仍有${organisation.children}个直接下级党组织，请先调整其隶属关系。`,
        en: `${organisation.shortName} still has ${organisation.children} organisations directly below; move them first.`,
      }

/** Plans a dissolution (撤销). The organisation must have no children and no members. */
export async function planDissolve({ ctx, organisation, document }: ChangeContext): Promise<ChangePlan> {
  const members = await countMembers(ctx, organisation)
  return {
    effects: [
      {
        zh: `${organisation.shortName}自${formatDayWithYear(document.effectiveOn).zh}起撤销，历史记录保留备查。`,
        en: `${organisation.shortName} is dissolved from ${document.effectiveOn}. Its records remain available.`,
      },
    ],
    blockers: compactMessages(
      findChildrenBlocker(organisation),
      members.all > 0 && {
        zh: `${organisation.shortName}仍有${members.all}名党员，请先转接组织关系或办理合并。`,
        en: `${organisation.shortName} still has ${members.all} members; transfer them first, or merge it.`,
      },
      organisation.parentId === null && { zh: '最高一级党组织不能撤销。', en: 'The highest organisation cannot be dissolved.' },
      findTooEarlyBlocker(document.effectiveOn, await latestAffiliationStart(ctx, organisation.path)),
    ),
    membersAffected: members.all,
    async apply() {
      await endOrganisation(ctx, organisation.id, organisation.path, document.effectiveOn)
      emitOrganisationEvent(ctx, 'dissolved', organisation, { oldPath: organisation.path, effectiveOn: document.effectiveOn })
    },
  }
}
