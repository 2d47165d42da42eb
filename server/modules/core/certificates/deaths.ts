/** Cancels the personal certificates of a person who has died. */
import { isForDeceasedSql, readCaseDetail } from '#modules/core/cases'
import { type PersonReference, personReference, sql } from '#platform'
import { currentCertificateState, findCertificate } from './certificate.ts'
import { cancelAfterDeath } from './reissueAndRevoke.ts'

/** A certificate from a case that was opened after the death was recorded stays: its office has given a reason for issuing it. */
export const holderReference: PersonReference = personReference({
  on: 'died',
  policy: 'end',
  pointsAt: isForDeceasedSql,
  async run(ctx, services, isAffected, { recordedOn }) {
    const cases = await ctx.query(sql<{ county: string; id: string }>`
      select county, id from cases.case t where ${isAffected} and opened_on <= ${recordedOn} order by 1, 2`)
    for (const { county, id } of cases) {
      const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
      if (!Object.values(detail.defined.states).some(({ certificate }) => certificate?.personal === true)) continue
      const certificate = await findCertificate(ctx, detail)
      if (certificate !== undefined && currentCertificateState(ctx, certificate) === 'VALID')
        await cancelAfterDeath(ctx, services, certificate)
    }
  },
})
