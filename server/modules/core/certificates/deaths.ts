/** Cancels the personal certificates of a person who has died. */
import { addJobsAfterDeath, isForDeceasedSql, readCaseDetail } from '#modules/core/cases'
import { type Job, type PersonReference, personReference, type Services, sql } from '#platform'
import { currentCertificateState, findCertificate } from './certificate.ts'
import { cancelAfterDeath } from './reissueAndRevoke.ts'

/** Only a case's own definition says whether its certificate is personal, so the job looks at each of the person's cases. */
export const holderReference: PersonReference = personReference({
  on: 'died',
  policy: 'end',
  pointsAt: isForDeceasedSql,
  run: (ctx, isAffected, death) => addJobsAfterDeath(ctx, 'certificates.applyDeath', isAffected, death),
})

export const applyDeathJob = (services: Services): Job => ({
  name: 'certificates.applyDeath',
  async work(ctx, payload) {
    const { county, id } = payload as { county: string; id: string }
    const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
    if (!Object.values(detail.defined.states).some(({ certificate }) => certificate?.personal === true)) return
    const certificate = await findCertificate(ctx, detail)
    if (certificate !== undefined && currentCertificateState(ctx, certificate) === 'VALID')
      await cancelAfterDeath(ctx, services, certificate)
  },
})
