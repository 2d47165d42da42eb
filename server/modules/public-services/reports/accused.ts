/** Detects the people that a report mentions, so that officials cannot read accusations against themselves. Source: 信访工作条例 30. */
import { agencyId, isStaffed, type Office, officesFor } from '#modules/directory/agencies'
import { leadsLocalArea, answersMentionName } from '#modules/core/cases'
import { type Context, sql, validationError } from '#platform'
import type { Answers } from '#procedures'
import { mentionsMisconduct, allegesCorruption, mayBeAboutPerson } from '#procedures/reports'
import { toOfficeAnswer, isCurrentPost, townshipOf } from './places.ts'

/** The number of leading digits of an area code that identify the county, the prefecture and the province. */
const areaPrefixLengths = [6, 4, 2]

interface ScreeningResult {
  /** The text is clearly an accusation, or names a person who can read all reports. Only the discipline office may receive it. */
  isComplaint: boolean
  /** The text names a person at an office that could be assigned the report. */
  namesOfficial: boolean
  /** The text may be an accusation. Staff at the centre must review it before any unit reads it. */
  needsReview: boolean
}

/**
 * Screens a text for accusations and officials' names.
 * @param area the code of a village, community or township
 * @param reporterName the reporter's own name, which is ignored
 */
export async function screenForAccusation(ctx: Context, area: string, words: string, reporterName = ''): Promise<ScreeningResult> {
  const [centre] = await officesFor(ctx, area, [{ matter: 'ANY', level: 'COUNTY' }])
  const areaCodes = [area, townshipOf(area), ...areaPrefixLengths.map((digits) => area.slice(0, digits).padEnd(12, '0'))]
  const people = await ctx.query(sql<{ name: string; readsAll: boolean }>`
    select a.name, n.reads_all from (
      select id, starts_with(${centre?.path ?? ''}, path) as reads_all from agencies.agency where area_code = any(${areaCodes}::text[])
      union all select id, false from organisations.organisation o where area_code = any(${areaCodes.slice(0, 2)}::text[]) and ${leadsLocalArea}
    ) n join platform.post p on p.node_id = n.id and p.role <> 'MEMBER' and ${isCurrentPost} join platform.account a on a.id = p.account_id`)
  const mentioned = people.filter(({ name }) => name !== reporterName && answersMentionName({ words }, name))
  // Names of two characters are often ordinary words.
  const named = mentioned.filter(({ name }) => name.length > 2 || mentionsMisconduct(words))
  return {
    isComplaint: allegesCorruption(words) || named.some(({ readsAll }) => readsAll),
    namesOfficial: named.length > 0,
    needsReview: mentioned.length > 0 || mayBeAboutPerson(words),
  }
}

/** Joins the free-text answers of a report. */
export const freeTextOf = ({ what, address, called: pseudonym }: Answers): string =>
  [what, address, pseudonym].filter((part) => typeof part === 'string').join(' ')

/**
 * Chooses the nearest discipline office whose staff the complaint does not name, and the next such office above it. Staffed offices are
 * preferred. Local rules cannot override the choice. If the complaint is about every office, the provincial office receives it.
 * If no higher office qualifies, `above` is the chosen office itself.
 * @throws DomainError NO_OFFICE when the complaint is about every discipline office of an installation below the province
 */
export async function chooseDisciplineOffices(ctx: Context, area: string, answers: Answers): Promise<Answers> {
  const ids = areaPrefixLengths.map((digits) => agencyId(area.slice(0, digits).padEnd(12, '0'), 'DISCIPLINE'))
  const offices = await ctx.query(sql<Office & { people: string[]; staffed: boolean }>`
    select g.id, g.name, ${isStaffed(sql`g.id`)} as staffed, array(select a.name from platform.post p join platform.account a on a.id = p.account_id
      where p.node_id = g.id and ${isCurrentPost}) as people
    from agencies.agency g where g.id = any(${ids}::uuid[]) order by length(g.path) desc`)
  const isAboutThem = ({ people }: (typeof offices)[number], level: number) =>
    [...people, ...(level === 0 ? ['纪委', '监委', '纪检', '监察'] : [])].some((name) => answersMentionName(answers, name))
  const impartial = offices.filter((each, level) => !isAboutThem(each, level))
  if (impartial.length === 0 && !offices.some(({ id }) => id === ids.at(-1)))
    throw validationError(
      'NO_OFFICE',
      'body.what',
      '本平台暂无可受理该问题的纪检监察机关，请拨打12388向上级纪委监委反映。',
      'No discipline office on this platform can accept this complaint. Call 12388 to reach a higher-level office.',
    )
  const firstStaffed = impartial.findIndex(({ staffed }) => staffed)
  const [office = offices.at(-1), above = office] = impartial.slice(Math.max(0, firstStaffed))
  return office === undefined || above === undefined ? {} : { office: toOfficeAnswer(office), above: toOfficeAnswer(above) }
}
