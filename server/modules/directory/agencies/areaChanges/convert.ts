/** 改设: gives an area a new name and official code, and renames the agencies and party organisations named after it. */
import { randomUUID } from 'node:crypto'
import { areaCodePrefix, findCodeProblem, findNameProblem, recodeArea, renameArea, shortName } from '#modules/directory/areas'
import { carryOutChange, findNodes, previewChange } from '#modules/directory/organisations'
import { type LocalizedText, type Node, sql, validationError } from '#platform'
import { dayOf } from '#rules'
import { listAgencyRenames, renameAgencies, replaceAreaName } from '../editAreas.ts'
import type { AreaChangeContext, AreaChangePlan } from './plan.ts'

type Rename = Extract<Parameters<typeof previewChange>[2]['change'], { kind: 'RENAME' }>

/** Also looks for former names, because an import of areas renames no party organisation. */
async function listPartyRenames({ ctx, area }: AreaChangeContext, after: string): Promise<{ node: Node; change: Rename }[]> {
  const formerNames = [area.name, area.shortName, ...area.formerNames]
    .filter((name) => name !== after)
    .toSorted((a, b) => b.length - a.length)
  // A township's committee may have been entered with the area of its county.
  const located = await ctx.query(sql<{ id: string; kind: string; name: string; shortName: string }>`
    select id, kind, name, short_name from organisations.organisation where dissolved_on is null
      and (starts_with(area_code, ${areaCodePrefix(area.code)}) or (${area.level} = 'TOWNSHIP' and area_code = ${area.parentCode})) order by path`)
  const nodes = await findNodes(
    ctx,
    located.map(({ id }) => id),
  )
  const [kind, ending] = after.endsWith('街道') ? (['WORK_COMMITTEE', '党工委'] as const) : (['GRASSROOTS_COMMITTEE', '党委'] as const)
  const committeeEnding = /(?<=街道|[镇乡]|苏木)党?(工作?)?委(员会)?$/
  const withNewArea = (name: string) => replaceAreaName(name, formerNames.find((former) => name.includes(former)) ?? after, after)
  return located.flatMap((stored) => {
    const replaced = [stored.name, stored.shortName].map(withNewArea)
    const changesKind =
      area.level === 'TOWNSHIP' &&
      stored.kind !== kind &&
      replaced.some((name) => committeeEnding.test(name) && name.replace(committeeEnding, '').endsWith(after))
    const [name = '', short = ''] = changesKind ? replaced.map((each) => each.replace(committeeEnding, ending)) : replaced
    const node = nodes.find(({ id }) => id === stored.id)
    if (node === undefined || (!changesKind && name === stored.name && short === stored.shortName)) return []
    const change: Rename = {
      kind: 'RENAME',
      name: name.slice(-80),
      shortName: short.slice(-40),
      ...(changesKind ? { organisationKind: kind } : {}),
    }
    return [{ node, change }]
  })
}

const renamedEffect = (name: string, newName: string): LocalizedText => ({
  zh: `${name}更名为${newName}。`,
  en: `${name} is renamed ${newName}.`,
})

/** A rural community (农村社区) stays rural in the statistics, so the office decides the sector. */
async function describeRuralOrganisations({ ctx, area }: AreaChangeContext): Promise<LocalizedText[]> {
  const rural = await ctx.query(sql<{ name: string }>`
    select short_name as name from organisations.organisation
    where area_code = ${area.code} and sector = 'RURAL' and kind <> 'GROUP' and dissolved_on is null order by path`)
  if (rural.length === 0) return []
  const names = rural.map(({ name }) => name).join('、')
  return [
    {
      zh: `${names}的所属领域仍为“农村”。应按社区统计的，请在党组织的基本信息中更正。`,
      en: `The sector of ${names} stays rural. To count them as urban, correct their details.`,
    },
  ]
}

/** @returns undefined if nothing is left to change @throws DomainError INVALID */
export async function planConversion(
  request: AreaChangeContext,
  { name, newCode }: { name: string; newCode: string },
): Promise<AreaChangePlan | undefined> {
  const { ctx, area, areas } = request
  const after = shortName(name)
  for (const [field, problem] of Object.entries({
    newCode: findCodeProblem(areas, area, newCode),
    name: findNameProblem(areas, area, name),
  }))
    if (problem !== undefined) throw validationError('INVALID', `body.change.${field}`, problem.zh, problem.en)
  const renames = await listPartyRenames(request, after)
  const isConverted = after === area.shortName && newCode === area.officialCode
  if (isConverted && renames.length === 0) return undefined

  const today = dayOf(ctx.now)
  const effects = (await listAgencyRenames(ctx, area.code, area.shortName, after)).map((agency) =>
    renamedEffect(agency.name, agency.newName),
  )
  const blockers: LocalizedText[] = []
  const villages = areas.filter(({ parentCode, successorCode }) => parentCode === area.code && successorCode === null).length
  if (villages > 0 && newCode !== area.officialCode)
    effects.unshift({
      zh: `所辖${villages}个村（社区）的代码前9位改为 ${newCode.slice(0, 9)}；原代码和二维码继续有效。`,
      en: `The codes of its ${villages} villages will start with ${newCode.slice(0, 9)}. Old codes and QR codes keep working.`,
    })
  for (const { node, change } of renames) {
    const preview = await previewChange(ctx, node, { documentNo: '', decidedOn: today, effectiveOn: today, note: '', change })
    effects.push(...(change.organisationKind === undefined ? [renamedEffect(node.name, change.name)] : preview.effects))
    blockers.push(...preview.blockers)
  }
  if (after.endsWith('社区')) effects.push(...(await describeRuralOrganisations(request)))
  return {
    summary: isConverted
      ? {
          zh: `${after}（${newCode}）的区划已更新，现变更仍用原地名的党组织。`,
          en: `${after} (${newCode}) is already up to date. The party organisations that still have its former name change now.`,
        }
      : {
          zh: `${area.shortName}（${area.officialCode}）改设为${after}（${newCode}），以其命名的机构和党组织随之变更。`,
          en: `${area.shortName} (${area.officialCode}) becomes ${after} (${newCode}), with the agencies and party organisations named after it.`,
        },
    needs: renames.length > 0 ? 'agree:change' : 'agree:post',
    effects,
    blockers,
    async apply(document) {
      await recodeArea(ctx, area.code, newCode)
      await renameArea(ctx, area.code, name)
      await renameAgencies(ctx, area.code, area.shortName, after)
      for (const { node, change } of renames)
        await carryOutChange(ctx, node, randomUUID(), { ...document, effectiveOn: today, note: '', change })
    },
  }
}
