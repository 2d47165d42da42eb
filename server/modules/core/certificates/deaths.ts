/** Cancels the personal certificates of a person who has died. */
import { addJobsAfterDeath, isDeathWithdrawn, isForDeceasedSql, readCaseDetail } from '#modules/core/cases'
import { consequenceHook, type Job, type PersonReference, personReference, recordConsequence, type Services, sql } from '#platform'
import { currentCertificateState, findCertificate } from './certificate.ts'
import { cancelAfterDeath } from './reissueAndRevoke.ts'

/** Only a case's own definition says whether its certificate is personal, so the job looks at each of the person's cases. */
export const holderReference: PersonReference = personReference({
  on: 'died',
  policy: 'end',
  pointsAt: isForDeceasedSql,
  run: (ctx, isAffected, death) => addJobsAfterDeath(ctx, 'certificates.applyDeath', isAffected, death),
})

const cancelledKind = 'certificates.edition'

/** Verifiers keep a revocation, so a cancelled certificate cannot become valid again. */
export const cancelledCertificatesHook = consequenceHook.implement(cancelledKind, {
  isPrivate: true,
  describe: (count) => ({
    zh: `因此注销的${count}份证照不能恢复，请重新申领。`,
    en: `Certificates that it cancelled (${count}) cannot be restored. Apply for new ones.`,
  }),
})

export const applyDeathJob = (services: Services): Job => ({
  name: 'certificates.applyDeath',
  async work(ctx, payload) {
    const { county, id, deathId = id } = payload as { county: string; id: string; deathId?: string }
    if (await isDeathWithdrawn(ctx, payload)) return
    const detail = await readCaseDetail(ctx, services, sql`k.county = ${county} and k.id = ${id}`, true)
    if (!Object.values(detail.defined.states).some(({ certificate }) => certificate?.personal === true)) return
    const certificate = await findCertificate(ctx, detail)
    if (certificate === undefined || currentCertificateState(ctx, certificate) !== 'VALID') return
    await cancelAfterDeath(ctx, services, certificate)
    await recordConsequence(ctx, { causeId: deathId, kind: cancelledKind })
  },
})
