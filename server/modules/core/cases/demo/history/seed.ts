/** A year of publications, training, community work, emergencies and office work. All of it is invented. */
import { findPlaces } from '#modules/directory/agencies'
import { rosterOf } from '#modules/directory/members'
import { demoId } from '#modules/directory/organisations'
import { listDemoWorkplaces } from '#modules/directory/registers'
import type { Context, Services } from '#platform'
import { dayOf } from '#rules'
import { branchScripts, projectScripts, neighbourhoodScripts } from './community.ts'
import { eventScripts } from './events.ts'
import { dutyScripts, requestScripts } from './officeWork.ts'
import { disclosureScripts, localPublicationScripts, provincialPublicationScripts } from './publications.ts'
import { listDemoVillages } from './spread.ts'
import { talentScripts } from './talents.ts'
import { classScripts, branchTrainingScripts, visitScripts } from './training.ts'
import { writeClosedScripts, writeScripts } from './write.ts'

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  const today = dayOf(ctx.now)
  const { committees, branches, agencies, prefectures } = await listDemoWorkplaces(ctx)
  const villages = await listDemoVillages(ctx)
  const seats = villages.filter(({ code, isHome }, n) => isHome || code.slice(0, 4) !== villages[n - 1]?.code.slice(0, 4))
  const communities = await findPlaces(
    ctx,
    seats.map(({ code }) => demoId('village', code)),
  )
  const [province, ...lower] = committees
  const home = communities.find(({ id }) => id === demoId('village', '532301102006'))
  if (province === undefined || home === undefined) return
  const scripts = [
    ...provincialPublicationScripts(province, today),
    ...[...lower, ...branches, ...prefectures].flatMap((at, n) => localPublicationScripts(at, n, today)),
    ...[...committees, ...branches].flatMap((at, n) => disclosureScripts(at, n, today)),
    ...[...committees, ...prefectures].flatMap((at, n) => [...classScripts(at, n, today), ...visitScripts(at, n, today)]),
    ...[...agencies, ...committees, ...branches].flatMap((at, n) => dutyScripts(at, n, today)),
    ...seats.flatMap((village, n) => talentScripts(village, n, today)),
    ...(await requestScripts(ctx, services, [...committees, ...branches, ...agencies])),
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
    const community = communities.find(({ county }) => county === branch.county) ?? home
    scripts.push(
      ...branchTrainingScripts(branch, members, committees[superior] ?? province, superior, today),
      ...branchScripts(branch, members, community, n, today),
    )
  }
  await writeScripts(ctx, services, scripts)
  await writeClosedScripts(ctx, services, eventScripts(villages, agencies, today))
}
