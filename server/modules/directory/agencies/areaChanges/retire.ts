/** 撤并: retires a village, or a township without villages, into a successor. */
import type { Role } from '#contract/roles'
import { findByCode, retireArea } from '#modules/directory/areas'
import { applyCorrections, basicsOf, listSubtree } from '#modules/directory/organisations'
import { type Context, type LocalizedText, movePostsAt, type Node, notifyAll, sql, validationError } from '#platform'
import { handOverAgency, listClosingEffects } from '../close.ts'
import { findPlaces } from '../nodes.ts'
import { agencyId } from '../seed.ts'
import { type AreaChangeContext, type AreaChangePlan, areaWorkHook } from './plan.ts'

interface StaffPost {
  id: string
  accountId: string
  role: Role
  name: string
  /** The holder has the same role at the successor. */
  isDuplicate: boolean
}

const staffRoles: readonly Role[] = ['AGENCY_HEAD', 'CASE_OFFICER']

const listStaff = (ctx: Context, from: Node, to: Node) =>
  ctx.query(sql<StaffPost>`
    with held as (select * from platform.post where node_id in (${from.id}, ${to.id}) and coalesce(until_day >= platform.today(), true))
    select p.id, p.account_id, p.role, a.name,
      exists (select from held where node_id = ${to.id} and account_id = p.account_id and role = p.role) as is_duplicate
    from held p join platform.account a on a.id = p.account_id where p.node_id = ${from.id} and p.role = any(${staffRoles}::text[]) order by p.granted_at, p.id`)

/** Posts keep their IDs, so that sessions and unsent offline work stay valid. */
async function moveStaff({ ctx, services }: AreaChangeContext, staff: readonly StaffPost[], from: Node, to: Node): Promise<void> {
  for (const { id, isDuplicate } of staff) if (isDuplicate) await services.identity.endPost(ctx, id)
  for (const role of staffRoles) await movePostsAt(ctx, role, from.id, to.id)
  await notifyAll(ctx, staff, {
    kind: 'agencies.closed',
    title: { zh: `${from.name}已并入${to.name}`, en: `${from.name} has merged into ${to.name}` },
    body: { zh: '您的岗位和办件已一并转入。', en: 'Your role and cases have moved with it.' },
    because: { zh: `您曾在${from.name}任职。`, en: `You held a role at ${from.name}.` },
    href: '/me',
    once: `agencies.closed:${from.id}`,
  })
}

async function findBlockers({ ctx, area }: AreaChangeContext, from: Node, to: Node): Promise<LocalizedText[]> {
  const below = await ctx.query(sql<{ name: string }>`
    select short_name as name from areas.area where parent_code = ${area.code} and retired_on is null
    union all select name from agencies.agency where parent_id = ${from.id} and kind = 'DEPARTMENT' and closed_on is null`)
  const names = below.map(({ name }) => name).join('、')
  const blockers: LocalizedText[] = []
  if (below.length > 0) blockers.push({ zh: `请先撤并或撤销其下的${names}。`, en: `First retire or close these parts of it: ${names}.` })
  if (to.ended && !from.ended)
    blockers.push({
      zh: `${to.name}已撤销，无法接办。请另选并入地，或先由上级机构撤销${from.name}。`,
      en: `${to.name} is closed. Choose another successor, or first have the parent agency close ${from.name}.`,
    })
  return blockers
}

/** @returns undefined if the area is already retired into this successor @throws DomainError INVALID */
export async function planRetirement(request: AreaChangeContext, successorCode: string): Promise<AreaChangePlan | undefined> {
  const { ctx, services, top, area, areas } = request
  const successor = findByCode(areas, successorCode)
  const [from] = await findPlaces(ctx, [agencyId(area.code)])
  const [to] = await findPlaces(ctx, [agencyId(successor?.code ?? '')])
  if (successor?.level !== area.level || successor === area || successor.successorCode !== null || from === undefined || to === undefined)
    throw validationError(
      'INVALID',
      'body.change.successorCode',
      '请选择本县另一个未撤并的同级区划。',
      'Choose another current area of the same level in this county.',
    )
  if (area.successorCode === successor.code) return undefined
  const staff = await listStaff(ctx, from, to)
  const organisations = (await listSubtree(ctx, top.path)).filter(({ areaCode, kind }) => areaCode === area.code && kind !== 'GROUP')
  const work = await Promise.all(ctx.hooks.all(areaWorkHook).map((find) => find(ctx, { officeId: from.id })))
  const [staffNames, organisationNames] = [staff.map(({ name }) => name), organisations.map(({ shortName }) => shortName)].map((names) =>
    names.join('、'),
  )
  const effects = [
    !from.ended && {
      zh: `${from.name}撤销，由${to.name}接办；其对接密钥失效。`,
      en: `${from.name} closes and its partner keys end. ${to.name} takes over.`,
    },
    staff.length > 0 && { zh: `${staffNames}的岗位转入${to.name}。`, en: `The posts of ${staffNames} move to ${to.name}.` },
    ...(await listClosingEffects(ctx, from.id)),
    { zh: '同名网格加上原村名后转入。', en: 'A grid whose name is taken moves too, with its village’s name.' },
    ...work.flatMap((each) => each.effects),
    organisations.length > 0 && {
      zh: `${organisationNames}的所在地改为${successor.shortName}。党组织的合并或隶属调整，请在“党组织设置与调整”中另行办理。`,
      en: `${organisationNames} will be located in ${successor.shortName}. Merge or move party organisations under “Organisation changes”.`,
    },
    { zh: '历史记录和统计保留原地名，原二维码继续有效。', en: 'History and statistics keep the old name. Printed QR codes keep working.' },
  ].filter((effect) => effect !== false)
  return {
    summary: {
      zh: `${area.shortName}（${area.officialCode}）连同工作人员并入${successor.shortName}（${successor.officialCode}），不可恢复。`,
      en: `${area.shortName} (${area.officialCode}) and its staff merge permanently into ${successor.shortName} (${successor.officialCode}).`,
    },
    needs: 'agree:post',
    effects,
    blockers: [...(await findBlockers(request, from, to)), ...work.flatMap(({ blockers }) => blockers)],
    async apply({ documentNo }) {
      await retireArea(ctx, area, successor.code)
      await applyCorrections(
        ctx,
        organisations.map((before) => ({ before, after: { ...basicsOf(before), areaCode: successor.code } })),
      )
      if (from.ended) return
      await moveStaff(request, staff, from, to)
      await handOverAgency(ctx, services, from, to, { source: documentNo, areaName: area.shortName })
    },
  }
}
