/** A year of publications, training, community work and office work. All of it is invented. */
import { findPlaces } from '#modules/directory/agencies'
import { rosterOf } from '#modules/directory/members'
import { demoId } from '#modules/directory/organisations'
import { listDemoWorkplaces } from '#modules/directory/registers'
import type { Context, Node, Services } from '#platform'
import { dayOf } from '#rules'
import { branchScripts, partnerScripts, projectScripts, neighbourhoodScripts } from './community.ts'
import { dutyScripts, requestScripts } from './officeWork.ts'
import { articleScripts, disclosureScripts, filmScripts } from './publications.ts'
import { listDemoVillages } from './spread.ts'
import { partySchoolScript, talentScripts } from './talents.ts'
import { classScripts, branchTrainingScripts, learnerScripts, visitScripts } from './training.ts'
import { seedVoidedStep } from './voidedStep.ts'
import { writeScripts } from './write.ts'

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const today = dayOf(ctx.now)
  const { committees, branches, agencies, prefectures } = await listDemoWorkplaces(ctx)
  const villages = await listDemoVillages(ctx)
  const seats = villages.filter(({ code, isHome }, n) => isHome || code.slice(0, 4) !== villages[n - 1]?.code.slice(0, 4))
  const communities = await findPlaces(
    ctx,
    seats.map(({ code }) => demoId('village', code)),
  )
  const [province] = committees
  const home = communities.find(({ id }) => id === demoId('village', '532301102006'))
  if (province === undefined || home === undefined) return
  const nearestCommunity = ({ county }: Node) => communities.find((each) => each.county === county) ?? home
  const places = [...committees, ...branches, ...agencies]
  const superiors = await findPlaces(
    ctx,
    [...new Set(branches.flatMap(({ parentId }) => parentId ?? []))].filter((id) => !places.some((place) => place.id === id)),
  )
  const scripts = [
    // The media modules seed the films of the first three committees, and the articles of the first four and of the first branch.
    ...[...committees.slice(3), ...branches, ...prefectures].flatMap((at, n) => filmScripts(at, n, today)),
    ...[...committees.slice(4), ...branches.slice(1), ...prefectures].flatMap((at, n) => articleScripts(at, n, today)),
    ...[...committees, ...branches].flatMap((at, n) => disclosureScripts(at, n, today)),
    ...[...committees, ...prefectures].flatMap((at, n) => [...classScripts(at, n, today), ...visitScripts(at, n, today)]),
    ...[...agencies, ...committees, ...branches].flatMap((at, n) => dutyScripts(at, n, today)),
    ...seats.flatMap((village, n) => talentScripts(village, n, today)),
    // The first three committees are the province, 红河州 and 金平县.
    ...committees.slice(0, 3).map((committee, n) => partySchoolScript(committee, '532530', n, today)),
    ...(await requestScripts(ctx, services, [...places, ...superiors])),
    ...[...branches, ...agencies.filter(({ kind, county }) => kind === 'DEPARTMENT' && !county.endsWith('00'))].flatMap((unit, n) =>
      partnerScripts(unit, nearestCommunity(unit), n, today),
    ),
  ]
  for (const [n, village] of seats.entries()) {
    const at = communities.find(({ id }) => id === demoId('village', village.code))
    if (at === undefined) continue
    scripts.push(
      ...disclosureScripts(at, n, today, village.name),
      ...projectScripts(at, village, n, today),
      ...neighbourhoodScripts(at, village, n, today),
    )
  }
  for (const [n, branch] of branches.entries()) {
    const members = (await rosterOf(ctx, branch)).slice(0, 3).map(({ memberId, name }) => ({ memberId, name }))
    const superior = committees.findLastIndex(({ path }) => branch.path.startsWith(path))
    scripts.push(
      ...branchTrainingScripts(branch, members, committees[superior] ?? province, superior, today),
      ...branchScripts(branch, members, nearestCommunity(branch), n, today),
    )
  }
  for (const [n, holder] of [...committees, ...prefectures].entries()) scripts.push(...(await learnerScripts(ctx, holder, n, branches)))
  await writeScripts(ctx, services, scripts)
  if (branches[0] !== undefined) await seedVoidedStep(ctx, services, branches[0])
}
