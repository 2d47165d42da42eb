/** Confirmation of a record by a second person, and archiving. */
import { domainError, type Context, relation, DomainError, sql } from '#platform'
import { decidersAt, type Heads, headsOf, verdictOn } from '#rules'
import { digest, digestInWords, mustBeAsConfirmed } from './digest.ts'
import type { MeetingScope } from './scope.ts'
import { askNobody, isGivenBack } from './contributors.ts'
import { rosterRows, type Stored, stored } from './read.ts'
import { mustSaySomething, putSignature } from './sign.ts'
import { assertMay } from './states.ts'
import { set } from './steps.ts'

/** Stores each segment's verdict and the attendance counts. After this, only an amendment changes them. */
export async function fixVerdicts(ctx: Context, gathering: Stored, counted: Heads) {
  const { county, id, segments } = gathering
  const deciders = decidersAt(gathering)
  const verdicts = segments.map((segment) => verdictOn(segment, counted, deciders))
  const rows = verdicts.map(({ segmentId, ...verdict }) => ({ id: segmentId, ...verdict }))
  await ctx.query(sql`
    update meetings.segment s set valid = v.valid, eligible = v.eligible, present = v.present, need = v.need, sentence = v.sentence,
      rule_id = v.rule_id, rule_version = v.rule_version
    from ${relation('meetings.segment', rows)} v where s.county = ${county} and s.id = v.id`)
  await ctx.query(sql`
    update meetings.gathering set expected = ${counted.expected}, present = ${counted.present} where county = ${county} and id = ${id}`)
  return verdicts
}

const givenBack = () =>
  domainError(
    'WRONG_STATE',
    '这份记录已退回修改，重新写好后才能确认。',
    'This record was given back to be corrected; it can be confirmed once it is written again.',
  )

/**
 * Confirms the record and stores its verdicts, counts and digest. The caller must not have contributed to it (`contributors.ts`). If the
 * caller chaired the gathering, this also signs it.
 */
export async function confirm(ctx: Context, organisation: MeetingScope, id: string, version: number): Promise<void> {
  const { county } = organisation
  const gathering = await stored(ctx, organisation, id, true)
  const again = (gathering.state === 'CONFIRMED' || gathering.state === 'ARCHIVED') && version < gathering.version
  if (again) return
  assertMay('confirm', gathering.state)
  if (version !== gathering.version) throw new DomainError('STALE_VERSION')
  if (isGivenBack(organisation, gathering)) throw givenBack()
  mustSaySomething(gathering)
  const roster = await rosterRows(ctx, county, id)
  const counted = headsOf(roster)
  const verdicts = await fixVerdicts(ctx, gathering, counted)
  if (gathering.hostId !== null && gathering.hostId === ctx.account.subjectId) await putSignature(ctx, gathering, 'HOST')
  await ctx.query(sql`
    update meetings.gathering g set state = 'CONFIRMED', confirmed_account_id = ${ctx.account.id}, confirmed_name = ${ctx.account.name},
      confirmed_at = platform.now(), digest = ${digest}, version = version + 1
    where county = ${county} and id = ${id}`)
  await askNobody(ctx, id)
  const about = {
    heldOn: gathering.heldOn,
    title: gathering.title,
    kinds: verdicts.filter((v) => v.valid).map((v) => v.kind),
    expected: counted.expected,
    present: counted.present,
    lateEntry: gathering.lateEntry,
  }
  ctx.happened('meetings.gathering.confirmed', organisation, id, {
    data: about,
    by: { ...ctx.caller, purpose: await digestInWords(ctx, gathering) },
  })
}

export async function archive(ctx: Context, organisation: MeetingScope, id: string): Promise<void> {
  const gathering = await stored(ctx, organisation, id, true)
  if (gathering.state === 'ARCHIVED') return
  assertMay('archive', gathering.state)
  await mustBeAsConfirmed(ctx, gathering)
  await set(ctx, gathering, { state: 'ARCHIVED' })
  ctx.happened('meetings.gathering.archived', organisation, id)
}
