/**
 * Service complaints (办事投诉). While a complaint is open, the answering office may read the case it names, which must be the
 * complainant's own. Staff who handled that case cannot read the complaint.
 */
import { type StepHooks, accountHasPhone, grantReadAccess, resolveCaseNumber, readCaseUnrestricted } from '#modules/core/cases'
import { numberInParts } from '#contract/core/cases'
import { domainError, sql, validationError } from '#platform'
import { belongsTo, isChosen, getPersonAnswers } from '#procedures'

/** The same error is used for another person's case and for a case that does not exist. */
const unknownCaseError = () =>
  validationError(
    'INVALID',
    'body.answers.number',
    '您的办件中无此编号。请核对，或使用办理时预留的手机号登录；也可留空并在投诉内容中说明。',
    'Case number not found. Check it, sign in with the phone number you applied with, or leave it blank and describe the case.',
  )

export const serviceComplaintHooks: Partial<StepHooks> = {
  async opens(ctx, keys, { areaCode = '', atOffice }, { number: typed }) {
    if (typeof typed !== 'string') return {}
    const number = (await resolveCaseNumber(ctx, typed)).replaceAll(/[\s-]/g, '')
    const found = await ctx.find(sql<{ county: string; id: string; seen: boolean }>`
      select county, id, cases.sees(county, id) as seen from cases.case where county = ${number.slice(0, 6)} and number = ${number}`)
    if (found === undefined) throw unknownCaseError()
    const { defined, life, rows, id, county, receivedBy, applicantId } = await readCaseUnrestricted(ctx, keys, found)
    const phones = getPersonAnswers(life.answers).map(([, { phone }]) => accountHasPhone(ctx, keys, ctx.account.id, phone))
    const isOwnCase = (await Promise.all(phones)).includes(true) || (atOffice ? found.seen : applicantId === ctx.account.personId)
    const isService = belongsTo(defined) === 'place' && defined.sides[String(defined.opens.by)] === 'applicant'
    if (!isOwnCase || !isService || (defined.sealed ?? defined.voluntary) === true) throw unknownCaseError()
    if (county !== areaCode.slice(0, 6))
      throw validationError('INVALID', 'body.areaCode', '请选择办件所在县。', 'Select the county handling the case.')
    const handlers = [...new Set(rows.flatMap(({ nodeId, accountId }) => (nodeId === null ? [] : (accountId ?? []))))]
    return { handlers, about: { entryId: id, name: `${defined.words.zh}（${numberInParts(number)}）`, organisationId: receivedBy } }
  },
  async moved(ctx, _keys, { life, county, id, closedOn }, [taken]) {
    // Staff cannot withdraw a complaint, because it may be about the counter that recorded it.
    if (taken?.step === 'withdraw' && taken.nodeId !== null)
      throw domainError(
        'NOT_ALLOWED',
        '投诉仅限本人通过手机或凭回执查询码撤回。',
        'Only the complainant can withdraw, in the app or with the receipt code.',
      )
    const { about } = life.answers
    if (!isChosen(about)) return
    if (closedOn !== null) {
      await ctx.query(sql`
        delete from cases.turn where county = ${county} and case_id = ${about.entryId} and side = ''
          and node_id in (select node_id from cases.turn where county = ${county} and case_id = ${id} and stands is not null)
          and not exists (select from cases.case where about_id = ${about.entryId} and procedure = 'service-complaint' and closed_on is null)`)
      return
    }
    const assignedOffices = await ctx.query(sql<{ id: string; path: string }>`
      select node_id as id, path from cases.turn where county = ${county} and case_id = ${id} and done_on is null and node_id is not null`)
    for (const office of assignedOffices) await grantReadAccess(ctx, { county, id: about.entryId }, office)
  },
}
